// The workspace's page: a pane for each system, the conclusion about CAP, and below them, at the places that they have
// in every workspace, the sentence, the large buttons and the time. It has a comparison of its own, which leaves the
// ensemble of the window alone, and stands while the page is hidden.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/model/run/live_status.h"
#include "app/workspaces/compare/compare_button_row.h"
#include "app/workspaces/compare/shared_comparison.h"

class QAction;
class QLabel;

namespace qs::app {

class CompareTimeline;
class ComparePane;
class PauseAction;
class PlaybackControls;
class CaptionBar;

class ComparePage : public QWidget {
    Q_OBJECT
public:
    /// Requires: `run` and `live` outlive the page.
    ComparePage(ComparisonSession& run, LiveStatus& live, QWidget* parent = nullptr);

    /// A single key that acts on the comparison in presenter mode.
    struct PresenterKey {
        int key;  ///< a Qt::Key
        QString description;
        void (*handler)(ComparePage&);
    };
    static std::vector<PresenterKey> presenterKeys();
    /// `on`: the page is shown to an audience, and notes and side matter give their room to the pictures.
    void setPresenterMode(bool on);

    /// The moment on the screen; null: the systems have not started yet.
    const ComparisonStatePtr& displayedState() const { return m_displayedState; }
    ComparisonThread& comparison() { return m_run.thread; }

signals:
    /// The user wants to go on with this run of one system in Explore.
    void exploreRequested(const qs::scenario::Scenario& run);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void connectPane(std::size_t system);
    /// Fills the menu of a pane with the systems that it can show.
    void populateSystemMenu(std::size_t pane);
    /// Puts another system into that pane, and lets it go through the same run.
    void selectSystem(std::size_t pane, const compare::SystemPlan& system);
    QWidget* createTimeBar();
    void setUpActions();
    void updateHeights();
    void start();
    void heal();
    /// Makes the fault, if one can be made at the moment shown.
    void injectFault(FaultPreset preset);
    /// The same for a command on nodes. `leaderOnly`: it is for the leader alone, else for all.
    void injectFault(const QString& verb, bool leaderOnly);
    void setPaused(bool paused);
    /// Lets time run or stand, as the user wants it and as the page is seen.
    void updateRunning();
    /// Shows a moment of the past, and lets time stand there. `event`: what happened then; may be empty.
    void showHistory(const HistoryCursor& moment, const QString& event = {});
    /// Returns from there. Time runs if it did so before.
    void goLive();
    /// Lists the operations that prove what a system does not promise.
    void showWhyMenu();
    /// Gives all systems these commands now.
    void execute(const QStringList& commands);
    bool warnIfBusy();
    void saveReport();
    bool isReplayPending(std::size_t pane, const ComparisonState* moment) const;
    void pollState();
    void refresh();

    LiveStatus& m_live;
    ComparisonSession& m_run;
    ComparisonStatePtr m_displayedState;
    ComparisonStatePtr m_latest;  ///< the last moment on the screen that was the present
    VirtualTime m_eventAt = VirtualTime::never();
    QString m_event;  ///< what happened at m_eventAt
    bool m_isPresenting = false;
    PauseAction* m_pause;
    QAction* m_why;
    QAction* m_goLive;
    std::vector<ComparePane*> m_panes;
    QLabel* m_conclusion;
    CaptionBar* m_caption;
    CompareButtonRow* m_row;
    PlaybackControls* m_playback;
    CompareTimeline* m_timeline;
    QWidget* m_timeBar;
    QTimer m_pollTimer;
};

}  // namespace qs::app
