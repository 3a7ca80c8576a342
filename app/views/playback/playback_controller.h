// Controls virtual time: pause, steps, pace, run until, record. It holds the actions for menus and buttons, and emits
// what the user chooses. In the past, Continue plays the recorded run. If the pace asks for it, it pauses the run at
// each new sentence. The pace itself stands in LiveStatus, so that it outlives a window.
#pragma once

#include <QObject>
#include <optional>

#include "app/common/run_goal.h"
#include "app/model/history/trace_index.h"
#include "app/model/run/live_status.h"
#include "app/ui/frame/playback_controls.h"
#include "engine/trace/command/command.h"

class QMenu;

namespace qs::app {

class HistoryPlayer;

class PlaybackController : public QObject {
    Q_OBJECT
public:
    /// `window` becomes the parent of this object, its menus and its dialogs.
    PlaybackController(const TraceIndex& index, ViewState& state, LiveStatus& live, QWidget& window);

    const Speed& pace() const { return m_live.speedSetting(); }
    bool controlsTime() const { return m_live.capabilities().timeControl; }
    QAction* pauseAction() const { return m_pause; }
    /// Pauses or, in a pause, goes to the next message.
    QAction* stepAction() const { return m_stepMessage; }
    QAction* recordAction() const { return m_record; }
    /// Actions for the menu of the ensemble: pause or resume, both steps, run until, pace.
    QList<QAction*> actions() const;
    QMenu* speedMenu() const { return m_speedMenu; }
    /// Lets time run as fast as it does for a program outside.
    QAction* realTimeAction() const { return m_realTime; }
    /// The switch by which the run stops at each sentence.
    QAction* pauseAtCaptionsAction() const { return m_pauseAtCaptions; }

public slots:
    /// Continuing also ends the delivery by hand, and leads from the past to the present at once.
    void setPaused(bool paused);
    /// `on`: pauses, and lets each message wait for the user. Off: lets the run go on at the pace before.
    void setManualDelivery(bool on);
    /// Pauses the run or, if it is paused already, lets it go on to the next message. By hand no time passes, and with
    /// Paxos the step is nextStep(). In the past: goes to the present.
    void step();
    /// Lets the run go on until there is something new to say, and pauses it there.
    void runToNextCaption();
    void requestSpeed(const qs::app::Speed& pace);
    /// Shows the run as paused, because it has reached its goal, and emits goalReached().
    void handleGoalReached();
    /// Emits goalRequested(), so that the run goes on until it meets the goal. Does nothing in real time.
    void runUntil(const qs::app::RunGoal& goal);
    /// Lets the run go to the goal as fast as it can, and on from there at the pace that it has now. Does nothing in
    /// real time.
    void fastForwardTo(const qs::app::RunGoal& goal);
    /// Gives up the goal of the run, which goes on at its pace.
    void cancelGoal();
    /// Takes the next speed of 1, 2 and 5 of each decade. `direction`: below 0 the next slower one, above 0 the next
    /// faster one.
    void changeSpeed(int direction);

signals:
    void speedRequested(const qs::app::Speed& pace);
    void stepEventRequested();
    void stepMessageRequested();
    /// The user takes one step by hand, such as to let one message arrive, and no other.
    void manualStepRequested(const qs::command::Command& step);
    void goalRequested(const qs::app::RunGoal& goal);
    /// The run has reached its goal, and is paused. Emitted by handleGoalReached() alone.
    void goalReached();
    /// `on`: record the user's commands from this moment on; off: end the recording and save it.
    void recordingRequested(bool on);

private:
    void makeUntilMenu();
    void makeSpeedMenu();
    QAction* addSpeedAction(QMenu& menu, const QString& title, const Speed& pace);
    QAction* addToggleAction(const QString& title, bool Speed::*field, void (PlaybackController::*set)(bool));
    void setPauseAtCaptions(bool on);
    /// First record of the newest sentence; 0: nothing is said yet.
    quint64 latestCaptionSeq() const;
    void pauseIfNewCaption();
    void onCursorChanged();
    /// Pauses or continues. In the past, plays the recorded run on from there; at the present the run itself goes on.
    void togglePause();
    bool leaveHistory();
    void showRunUntilDialog();
    void stepManually();
    void refreshPause();
    void refresh();

    const TraceIndex& m_index;
    ViewState& m_state;
    LiveStatus& m_live;
    QWidget& m_window;
    HistoryPlayer* m_historyPlayer;
    PauseAction* m_pause;
    QAction* m_stepEvent;
    QAction* m_stepMessage;
    QAction* m_record;
    QMenu* m_untilMenu;
    QMenu* m_speedMenu;
    QAction* m_realTime = nullptr;
    QAction* m_pauseAtCaptions = nullptr;
    quint64 m_latestCaptionSeq = 0;         ///< last value of latestCaptionSeq()
    std::optional<Speed> m_speedAfterGoal;  ///< pace at which the run goes on after its goal; none: it stays paused
    bool m_isRunningToGoal = false;         ///< the run goes on until it meets a goal, whatever is said on the way
    bool m_pauseOnce = false;               ///< the run stops at the next sentence alone, not at each
    bool m_isPausedForHistory = false;      ///< the run is paused only while the past is shown
};

/// The speed as text: "1x", "1/20x", "2x"; "0x" for a paused run.
QString speedText(double speed);
/// The pace in one or two words, like "calm pace" or "10x".
QString speedLabel(const Speed& pace);

}  // namespace qs::app
