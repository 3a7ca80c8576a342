#include "app/gui/tabs/debug/incidents/report_view.h"

#include <QGridLayout>
#include <QScrollBar>

#include "app/gui/tabs/debug/incidents/evidence_list.h"
#include "app/gui/tabs/debug/incidents/report_page.h"
#include "app/gui/tabs/debug/incidents/waterfall_view.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/page_header.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/gui/views/charts/time_chart.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int MinWidthForTwoCharts = 840;
constexpr int MinChartHeight = 170;
constexpr int MaxChartHeight = 440;

}  // namespace

ReportView::ReportView(const model::ViewContext& context)
    : m_context(context),
      m_header(new ui::PageHeader(u"report"_s)),
      m_replay(m_header->addButton(u"reportReplay"_s, ui::Icon::Resume, tr("Replay"))),
      m_export(m_header->addButton(u"reportExport"_s, ui::Icon::File, tr("Export"))),
      m_text(new QVBoxLayout),
      m_lanes(ui::named(new ui::Lanes, u"roleLanes"_s)),
      m_evidence(new EvidenceList),
      m_waterfallTitle(
          ui::withFont(ui::named(new ui::WrappedLabel, u"waterfallTitle"_s), ui::FontSize::Body, QFont::Bold)),
      m_waterfall(new WaterfallView),
      m_chartGrid(new QGridLayout) {
    setAccessibleName(tr("Explanation"));
    setFrameShape(QFrame::NoFrame);
    setBackgroundRole(QPalette::Base);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    m_replay->setToolTip(tr("Replay this in slow motion on the Explore tab"));
    m_export->setToolTip(tr("Save this explanation as a web page for a bug report"));

    auto* content = new QWidget;
    m_text->setSpacing(6);
    m_chartGrid->setHorizontalSpacing(24);
    m_lanes->setAccessibleName(tr("Roles of the servers"));
    m_waterfallTitle->setContentsMargins(0, 8, 0, 0);
    ui::vbox(content, ui::PageMargins,
             {m_header, m_text, m_lanes, m_evidence, m_waterfallTitle, m_waterfall, {m_chartGrid, 100}, ui::Stretch{1}})
        ->setSpacing(10);
    setWidget(content);

    connect(m_replay, &QPushButton::clicked, this, &ReportView::replay);
    connect(m_export, &QPushButton::clicked, this, [this] {
        const auto notify = [this](const QString& notice) { emit m_context.live.noticePosted(notice); };
        ReportPage{{m_report}, m_history}.saveWithDialog(this, m_report.fileName, notify);
    });
    showMessage({});
}

void ReportView::setReport(const Report& report, const HistorySummaryPtr& history) {
    if (report.fileName != m_report.fileName) verticalScrollBar()->setValue(0);
    m_report = report;
    m_history = history;

    m_header->setTexts(report.title);
    m_header->setVisible(!report.title.isEmpty());
    const bool isOfShownRun = history && !history->open;
    m_replay->setVisible(isOfShownRun && (report.replayCallSeq != 0 || report.replayTime));
    m_export->setVisible(!report.fileName.isEmpty());
    showParagraphs();
    m_lanes->setContent(report.lanes);
    m_lanes->setVisible(!report.lanes.lanes.isEmpty());
    m_evidence->setCitations(report.citations, history ? history->run : model::RunContext());

    m_waterfallTitle->setWrappedText(report.waterfallTitle);
    m_waterfallTitle->setVisible(!report.waterfallTitle.isEmpty());
    m_waterfall->setRows(report.waterfall);
    m_waterfall->setVisible(!report.waterfall.empty());
    showCharts();
}

void ReportView::showParagraphs() {
    while (m_paragraphs.size() < m_report.paragraphs.size()) {
        auto* paragraph = ui::named(new ui::WrappedLabel, u"reportParagraph%1"_s.arg(m_paragraphs.size()));
        paragraph->setTextInteractionFlags(Qt::TextSelectableByMouse);
        m_text->addWidget(ui::withFont(paragraph, ui::FontSize::Body));
        m_paragraphs << paragraph;
    }

    for (qsizetype i = 0; i < m_paragraphs.size(); ++i) {
        m_paragraphs[i]->setWrappedText(m_report.paragraphs.value(i));
        m_paragraphs[i]->setVisible(i < m_report.paragraphs.size());
    }
    setAccessibleDescription((QStringList{m_report.title} + m_report.paragraphs).join(u'\n'));
}

void ReportView::showCharts() {
    while (m_charts.size() < m_report.charts.size())
        m_charts << new views::TimeChart(widget());

    const bool hasTwoColumns = m_report.charts.size() > 2 && width() >= ui::scaled(MinWidthForTwoCharts);
    const int columns = hasTwoColumns ? 2 : 1;
    m_chartGrid->setColumnStretch(0, 1);
    m_chartGrid->setColumnStretch(1, columns - 1);

    for (int i = 0; i < m_charts.size(); ++i) {
        views::TimeChart* chart = m_charts[i];
        m_chartGrid->removeWidget(chart);
        chart->setVisible(i < m_report.charts.size());
        if (i >= m_report.charts.size()) continue;

        m_chartGrid->addWidget(chart, i / columns, i % columns);
        chart->setMinimumHeight(ui::scaled(MinChartHeight));
        chart->setMaximumHeight(ui::scaled(MaxChartHeight));
        chart->setContent(m_report.charts[i], m_history->run.clock);
    }
    widget()->layout()->activate();  // Otherwise, a new chart would cover the title for a moment.
}

void ReportView::resizeEvent(QResizeEvent* event) {
    QScrollArea::resizeEvent(event);
    showCharts();
}

void ReportView::replay() {
    if (m_report.replayCallSeq != 0) {
        emit m_context.run.viewState.replayRequested(m_report.replayCallSeq);
    } else {
        emit replayRequested(*m_report.replayTime);
    }
}

}  // namespace qs::tabs

#include "moc_report_view.cpp"
