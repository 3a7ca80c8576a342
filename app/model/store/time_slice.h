// A time slice for long-running work on the GUI thread. When the slice expires, the work yields to the event loop and
// continues in a later slice.
#pragma once

#include <QElapsedTimer>

namespace qs::model {

class TimeSlice {
public:
    TimeSlice() { m_clock.start(); }

    /// Returns whether the work should yield. Call this after each step.
    bool hasExpired() const { return m_clock.nsecsElapsed() > DurationNs; }

private:
    static constexpr qint64 DurationNs = 5'000'000;

    QElapsedTimer m_clock;
};

}  // namespace qs::model
