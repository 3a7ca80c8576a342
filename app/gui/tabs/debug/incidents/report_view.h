// Shows a report, with the buttons that replay and export it.
#pragma once

#include <QScrollArea>

#include "app/gui/tabs/debug/incidents/report.h"
#include "app/model/run/view_context.h"

class QBoxLayout;
class QGridLayout;

namespace qs::ui {
class PageButton;
class PageHeader;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::views {
class TimeChart;
}

namespace qs::tabs {

class EvidenceList;
class WaterfallView;

class ReportView : public QScrollArea {
    Q_OBJECT
public:
    explicit ReportView(const model::ViewContext& context);

    /// Keeps the scroll position if the report is about the same thing as the previous one.
    void setReport(const Report& report, const HistorySummaryPtr& history);
    void showMessage(const QString& message) { setReport({{}, {message}}, nullptr); }

signals:
    /// Requests a replay of the history from this time on.
    void replayRequested(qs::VirtualTime time);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showParagraphs();
    void showCharts();
    void replay();

    const model::ViewContext m_context;
    Report m_report;
    HistorySummaryPtr m_history;
    ui::PageHeader* m_header;
    ui::PageButton* m_replay;
    ui::PageButton* m_export;
    QBoxLayout* m_text;
    QList<ui::WrappedLabel*> m_paragraphs;  ///< Those that the report does not need are hidden.
    ui::Lanes* m_lanes;
    EvidenceList* m_evidence;
    ui::WrappedLabel* m_waterfallTitle;
    WaterfallView* m_waterfall;
    QGridLayout* m_chartGrid;
    QList<views::TimeChart*> m_charts;  ///< Those that the report does not need are hidden.
};

}  // namespace qs::tabs
