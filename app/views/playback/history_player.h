// Plays the recorded run again: moves the moment that the window shows from the past to the present. At the calm pace a
// message takes as long as it did when it was new, and a wait takes a second at most. With "stop at each sentence" it
// ends at the next sentence. The ensemble takes no part in it.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <optional>

#include "app/model/history/trace_index.h"
#include "app/model/run/live_status.h"

namespace qs::app {

class HistoryPlayer : public QObject {
    Q_OBJECT
public:
    HistoryPlayer(const TraceIndex& index, ViewState& state, const LiveStatus& live, QObject* parent);

    bool isPlaying() const { return m_frameTimer.isActive(); }
    /// Requires: the window shows a moment of the past.
    void play();
    void stop();
    /// Plays as much as fits into the wall time, in microseconds. While playing, a timer calls it.
    void advance(qint64 wallUs);

signals:
    void playingChanged();

private:
    /// Virtual time per wall time at the moment shown. `news`: the next event, which comes at `next`; 0: there is none.
    double speed(quint64 eventSeq, VirtualTime next);
    /// The first record after `seq` that is no routine; 0: there is none.
    quint64 nextNotableRecord(quint64 seq) const;

    const TraceIndex& m_index;
    ViewState& m_state;
    const LiveStatus& m_live;
    QTimer m_frameTimer;
    QElapsedTimer m_wallClock;
    double m_backlogUs = 0;            ///< wall time that passed and was not played yet
    qint64 m_holdUs = 0;               ///< wall time for which the moment still stands, at an event
    std::optional<quint64> m_awaited;  ///< event for which m_waitSpeed was computed; none: none was
    double m_waitSpeed = 1;            ///< speed at which the wait for it is played
};

}  // namespace qs::app
