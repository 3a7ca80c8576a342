// Controls virtual time: pause, step, speed, run until and record. It owns the actions for menus and buttons, and emits
// the user's requests as signals. When viewing history, Resume plays the recorded run. It can also pause the run at
// each new caption. The speed is stored in LiveStatus so that it outlives the window.
//
// Real processes cannot be paused. For them, the same actions control only replays and the playback of history.
#pragma once

#include <QObject>
#include <optional>

#include "app/common/stop_condition.h"
#include "app/gui/ui/frame/playback_controls.h"
#include "app/gui/views/playback/auto_replay.h"
#include "app/gui/views/playback/speed_menu.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/live_status.h"
#include "engine/trace/command/command.h"

namespace qs::views {

class PlaybackController : public QObject {
    Q_OBJECT
public:
    /// `window` becomes the parent of this object, its menus and its dialogs.
    PlaybackController(const model::TraceIndex& index, model::ViewState& state, model::LiveStatus& live,
                       QWidget& window);

    const SpeedSettings& speedSetting() const { return m_live.speedSetting(); }
    bool canControlTime() const { return m_live.capabilities().hasTimeControl; }
    QAction* pauseAction() const { return m_pause; }
    /// Returns the actions for the Ensemble menu: those that have a shortcut. The others are in speedMenu().
    QList<QAction*> actions() const;
    SpeedMenu* speedMenu() const { return m_speedMenu; }
    QAction* skipAction() const { return m_skip; }
    Player& player() { return *m_player; }
    AutoReplay& autoReplay() { return *m_autoReplay; }
    /// Replays the request whose ClientCall record is `callSeq`.
    void replayRequest(quint64 callSeq);
    /// Plays the history from `time` on.
    void replayFrom(VirtualTime time);
    /// While a lesson holds the clock, the run is shown as paused, and resuming it emits lessonReleaseRequested().
    void setHeldByLesson(bool isHeld);

public slots:
    /// Pauses or resumes the run. Resuming also turns off manual delivery and returns from history to the live state.
    void setPaused(bool paused);
    /// Turns manual delivery on or off. Turning it on pauses the run and holds every message. Turning it off resumes
    /// the run at the previous speed.
    void setManualDelivery(bool on);
    /// Pauses the run, or advances to the next message if the run is already paused. During manual delivery, virtual
    /// time does not advance, and a Paxos run performs the step returned by nextStep(). If the user is viewing history,
    /// moves the cursor by one step instead.
    void step();
    /// Runs until the next caption, then pauses. A second call in the meantime hurries.
    void runToNextCaption();
    /// Speeds the slow motion up until the next caption.
    void hurry();
    /// Goes to the result of the current action.
    void skip();
    void requestSpeed(const qs::SpeedSettings& setting);
    /// Marks the run as paused at its goal, and emits goalReached().
    void handleGoalReached();
    /// Emits runUntilRequested() so that the run continues until it reaches `goal`. Does nothing on a real-time
    /// backend.
    void runUntil(const qs::StopCondition& goal);
    /// Runs to `goal` at full speed, then continues at the current speed. Does nothing on a real-time backend.
    void fastForwardTo(const qs::StopCondition& goal);
    /// Cancels the pending run-until condition. The run continues at its current speed.
    void cancelGoal();
    /// Goes to the live state without resuming a paused run. Returns false if the view was already live.
    bool leaveHistory();

signals:
    void speedRequested(const qs::SpeedSettings& setting);
    /// See backend::TimeControl::setTempo().
    void tempoRequested(double tempo);
    void stepEventRequested();
    void stepMessageRequested();
    /// Emitted when the user takes a single manual step, such as delivering one message.
    void manualStepRequested(const qs::command::Command& step);
    void runUntilRequested(const qs::StopCondition& goal);
    /// Emitted by handleGoalReached() when the run has paused at its goal.
    void goalReached();
    void lessonReleaseRequested();

private:
    void makeSpeedMenu();
    QAction* addToggleAction(const QString& title, bool SpeedSettings::*field, void (PlaybackController::*set)(bool));
    void setPauseAtCaptions(bool on);
    /// Returns the first record of the latest caption, or 0 if there is no caption yet.
    quint64 latestCaptionSeq() const;
    void pauseIfNewCaption();
    void onCursorChanged();
    /// Moves the cursor, and calls `start` as soon as the records there are in memory.
    void replayWhenLoaded(const Cursor& cursor, const std::function<void()>& start);
    bool isLoaded(const Cursor& cursor) const;
    /// Pauses or resumes. When viewing history, plays the recorded run from the cursor.
    void togglePause();
    void followBranches();
    void showRunUntilDialog();
    void stepManually();
    void requestTempo();
    void refreshPause();
    void refresh();

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    model::LiveStatus& m_live;
    QWidget& m_window;
    Player* m_player;
    AutoReplay* m_autoReplay;
    ui::PauseAction* m_pause;
    QAction* m_skip;
    QAction* m_stepEvent;
    QAction* m_stepMessage;
    QAction* m_runUntil;
    SpeedMenu* m_speedMenu;
    QAction* m_manualDelivery = nullptr;
    quint64 m_latestCaptionSeq = 0;  ///< The last result of latestCaptionSeq().
    /// The speed to restore when the run-until condition is met, or nullopt to stay paused.
    std::optional<SpeedSettings> m_speedAfterGoal;
    /// True while running until a condition is met. New captions do not pause the run during this time.
    bool m_isRunningToGoal = false;
    bool m_pauseOnce = false;  ///< Pause only at the next caption, not at every caption.
    bool m_isHurrying = false;
    bool m_isHeldByLesson = false;
    std::optional<Cursor> m_pausedCursor;  ///< Where Pause has last stopped the live view of real processes.
    double m_requestedTempo = 0;           ///< The tempo that the backend has, or 0 if that is unknown.
    bool m_wasRunningBeforeReplay = false;
    bool m_isPausedForHistory = false;  ///< The run is paused only because the user is viewing history.
};

}  // namespace qs::views
