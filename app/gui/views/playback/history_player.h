// Replays the recorded run by moving the cursor from a point in history to the live state. In slow motion, messages
// move at the same speed as in the live view, and idle periods last at most one second. With "Pause at each caption",
// the replay stops at the next caption. In presenter mode, it stops at the trainer's own captions. Replaying does not
// affect the ensemble.
//
// The slow motion of a simulation scales its time. That of real processes follows a Replay, which has its own clock.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <optional>

#include "app/gui/views/playback/replay_planner.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/live_status.h"

namespace qs::views {

class HistoryPlayer : public QObject {
    Q_OBJECT
public:
    HistoryPlayer(const model::TraceIndex& index, model::ViewState& state, const model::LiveStatus& live,
                  QObject* parent);

    bool isPlaying() const { return m_frameTimer.isActive(); }
    /// Starts the replay. The user must be viewing history.
    void play();
    /// Replays the subject, and then returns to the live state.
    void replay(const ReplaySubject& subject);
    void stop();
    /// Moves the cursor past the next step that the views show, or goes live if there is none.
    void step();
    /// Advances the replay by `wallUs` microseconds of wall-clock time. A timer calls this during playback.
    void advance(qint64 wallUs);

signals:
    void playingChanged();
    /// Emitted before the replay of a subject returns to the live state. A receiver may start another one instead.
    void replayEnding();

private:
    /// Shows the start of the subject's replay. Returns false if there is nothing to show.
    bool beginReplay(const ReplaySubject& subject);
    void extendReplay();
    void advanceReplay(qint64 wallUs);
    void finishReplay();
    void advanceTime(qint64 wallUs);
    /// Loads the history after the records in memory, or goes live if there is none.
    void passLastRecord();
    /// Returns the ratio of virtual time to wall-clock time at the cursor. `eventSeq` identifies the next notable event
    /// (0 if there is none), and `next` is the time of that event.
    double speed(quint64 eventSeq, VirtualTime next);
    /// Returns the seq of the first non-routine record after `seq`, or 0 if there is none.
    quint64 nextNotableRecord(quint64 seq) const;

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    const model::LiveStatus& m_live;
    ReplaySubject m_subject;
    std::shared_ptr<const model::Replay> m_replay;  ///< The replay of m_subject, for as long as the views show it.
    QTimer m_frameTimer;
    QElapsedTimer m_wallClock;
    double m_backlogUs = 0;  ///< Wall-clock time that has elapsed but by which the replay has not advanced yet.
    qint64 m_holdUs = 0;     ///< Remaining wall-clock time for which the replay lingers on an event.
    /// The sequence number of the upcoming event for which m_waitSpeed was computed, if any.
    std::optional<quint64> m_awaited;
    double m_waitSpeed = 1;  ///< Playback speed for the idle period before the event m_awaited.
};

}  // namespace qs::views
