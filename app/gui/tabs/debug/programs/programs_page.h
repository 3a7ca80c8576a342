// The Programs page of the Debug tab. It has one lane for each process, the latest incident, and a table of the
// requests, the znodes or the watches.
#pragma once

#include <QDeadlineTimer>
#include <QWidget>

#include "app/gui/tabs/debug/incidents/history_summary.h"
#include "app/gui/tabs/debug/programs/program.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/index/caption_causes.h"
#include "app/model/run/view_context.h"

class QLabel;
class QScrollArea;
class QTableView;
class QTabWidget;

namespace qs::ui {
class Lanes;
class Notice;
}  // namespace qs::ui

namespace qs::views {
class WatchModel;
}

namespace qs::tabs {

class FaultMenu;
class RequestView;

/// Services that the main window provides to the page.
struct ProgramsHooks {
    std::function<QWidget*()> takeZnodePanel;           ///< Returns the Znodes panel, which the page then reparents.
    std::function<void(const std::string&)> goToZnode;  ///< Selects a znode in the Znodes panel.
};

class ProgramsPage : public QWidget {
    Q_OBJECT
public:
    /// The page keeps `faults` up to date. It must outlive the page.
    ProgramsPage(const model::ViewContext& context, ProgramsHooks hooks, FaultMenu& faults);

    /// Shows only the requests that match `text`, which RequestModel::setFilter() describes. If the text names
    /// programs, only their lanes are shown.
    void setFilter(const QString& text);
    /// `history` has the incidents, and may be null.
    void setHistory(HistorySummaryPtr history);

signals:
    void explanationRequested(const qs::model::CaptionSubject& subject);
    void incidentRequested(const std::string& id);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    enum Table { Requests, Znodes, Watches };

    QWidget* createLanes();
    QWidget* createTables();
    QTableView* createWatchTable();
    void refreshLater();
    void refresh();
    void updatePeriod();
    void updateCommonParent();
    void followPrograms(const std::vector<Program>& programs);
    void refreshLanes(const std::vector<Program>& programs, const Program* selected);
    QString noProgramText() const;
    void refreshIncident();
    void refreshTable();

    const model::ViewContext m_context;
    const ProgramsHooks m_hooks;
    FaultMenu& m_faults;
    ui::Lanes* m_ensembleLane;
    ui::Lanes* m_lanes;
    QScrollArea* m_laneArea;
    QLabel* m_laneNote;
    ui::Notice* m_incident;
    QTabWidget* m_tables;
    QLabel* m_parentNote;
    RequestView* m_requests;
    views::WatchModel* m_watches;

    QString m_filter;
    HistorySummaryPtr m_history;
    std::string m_incidentId;
    analysis::Period m_period;
    std::string m_commonParent;
    std::optional<std::size_t> m_seenCallCount;  ///< The length of the CallList at the last refresh.
    ui::SingleShotTimer m_refreshTimer{this, &ProgramsPage::refresh};
    QDeadlineTimer m_earliestRefresh;
};

}  // namespace qs::tabs
