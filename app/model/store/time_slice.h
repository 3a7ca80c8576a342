// A time slice for long work on the GUI thread. The work stops when its slice is over and goes on in a later one, so
// that the window handles events in between.
#pragma once

#include <QElapsedTimer>

namespace qs::app {

class TimeSlice {
public:
    TimeSlice() { m_clock.start(); }

    /// True: the work must stop for now. To be asked after each step of the work.
    bool hasExpired() const { return m_clock.nsecsElapsed() > DurationNs; }

private:
    static constexpr qint64 DurationNs = 5'000'000;

    QElapsedTimer m_clock;
};

}  // namespace qs::app
