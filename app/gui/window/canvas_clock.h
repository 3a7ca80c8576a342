// Extrapolates the virtual time shown in the topology view between trace batches, so that messages move smoothly. The
// caller supplies the wall-clock time.
//
// Extrapolation is disabled at real-time speed or faster. At those speeds, the simulation can slow down abruptly when a
// message is sent, and extrapolating would draw the message too far along its path.
#pragma once

#include <QtGlobal>

#include "engine/base/virtual_time.h"

namespace qs::window {

class CanvasClock {
public:
    /// The maximum extrapolation past the last batch, in wall-clock microseconds.
    static constexpr qint64 MaxExtrapolationUs = 50'000;

    /// `speed` is in virtual seconds per real second, or 0 while paused. `wallUs` is the current monotonic time in
    /// microseconds.
    void setSpeed(double speed, qint64 wallUs);
    /// Notifies the clock that a trace batch has arrived. `endTime` is the virtual time at the end of the batch.
    void onBatchReceived(VirtualTime endTime, qint64 wallUs);
    /// Returns whether the displayed time advances between batches.
    bool isExtrapolating() const { return m_speed > 0 && m_speed < 1; }
    /// Returns the virtual time to display. It never decreases.
    VirtualTime displayTimeAt(qint64 wallUs);

private:
    double m_speed = 0;
    VirtualTime m_known;  ///< The virtual time at wall time m_knownAtUs, where extrapolation starts.
    qint64 m_knownAtUs = 0;
    VirtualTime m_shown;
};

}  // namespace qs::window
