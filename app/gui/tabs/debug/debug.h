// The Debug tab. It explains what went wrong in the ensemble, shows the user's programs, and injects faults into them.
#pragma once

#include <QWidget>

#include "app/gui/tabs/debug/incidents/history_query.h"
#include "app/gui/tabs/debug/incidents/history_task.h"
#include "app/gui/tabs/debug/programs/programs_page.h"
#include "app/gui/tabs/debug/simulator_notice.h"
#include "app/gui/ui/frame/tab.h"
#include "app/gui/ui/widgets/searchable.h"
#include "app/model/index/caption_causes.h"

class QComboBox;
class QLineEdit;

namespace qs::ui {
class SegmentedControl;
}

namespace qs::tabs {

class ConnectStringBar;
class FaultMenu;
class FaultTestSession;
class IncidentFeed;
class VerdictBar;
struct DebugTabState;

/// Services that the main window provides to the tab.
struct DebugTabHooks {
    ProgramsHooks programs;
    ClusterHooks clusters;
    QString host;  ///< The ensemble's listen address for external clients.
    EarlierRuns earlierRuns;
    backend::HistoryCopier history;
    std::shared_ptr<const analysis::LogHistory> logs;  ///< Set if the window shows the logs of servers.
    std::shared_ptr<FaultTestSession> faultTest;
    std::function<void(const QString&)> openFile;
    std::function<void(VirtualTime)> replayFrom;
    std::function<void()> startZab;
    /// Reports whether the tab now shows the ensemble, and whether it needs the caption and the player.
    std::function<void(bool shown, bool hasTimeBar)> setEnsembleShown;
    std::shared_ptr<DebugTabState> state;
};

class DebugTab : public QWidget, public ui::Searchable {
    Q_OBJECT
public:
    enum class Page { Incidents, Programs, FaultTest };

    DebugTab(const model::ViewContext& context, DebugTabHooks hooks);

    static ui::Tab describe(const model::ViewContext& context, const DebugTabHooks& hooks);

    void showPage(Page page);
    /// Explains the subject of a caption on the Incidents page.
    void explain(const model::CaptionSubject& subject);
    void focusSearchField() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* createToolbar();
    void fitSearchHint();
    QWidget* createPage(Page page);
    QWidget* createUnavailablePage();
    /// Adapts the toolbar, the notices and the window to the current page.
    void updateBars();
    HistoryFilter filter() const;
    void applyFilter();
    void followVerdict();
    void exportFailure();

    const model::ViewContext m_context;
    const DebugTabHooks m_hooks;
    const bool m_hasSessions;  ///< If not, only the fault test is available.
    IncidentFeed* m_feed;
    ui::SegmentedControl* m_switch;
    QLineEdit* m_search;
    QComboBox* m_range;
    ConnectStringBar* m_address;
    FaultMenu* m_faults;
    SimulatorNotice* m_notice;
    VerdictBar* m_verdict;
    std::map<Page, QWidget*> m_pages;  ///< Each is created on first use.
    Page m_page = Page::Incidents;
    /// What the window was last told to show: the ensemble, and the time bar.
    std::pair<bool, bool> m_framed{true, false};
    bool m_hasSeenVerdict = false;
    bool m_wantsSimulation = false;  ///< The user has asked for it, although a remote ensemble is connected.
    HistoryTask m_exportTask;
    ui::SingleShotTimer m_searchTimer{this, &DebugTab::applyFilter};
};

/// What the tab keeps when the run is replaced.
struct DebugTabState {
    DebugTab::Page page = DebugTab::Page::Incidents;
};

}  // namespace qs::tabs
