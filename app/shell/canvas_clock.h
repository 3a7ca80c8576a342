// Computes the virtual time that the topology canvas shows between two batches of trace records: the time of the last
// batch, carried on at the current speed, so that messages glide instead of jumping. In real time and faster it is not
// carried on: a message may have left meanwhile, at which the pace slows down, and the canvas would show it too far on
// its way, standing there until time has caught up. Wall time comes in as a parameter; the class reads no clock.
#pragma once

#include <QtGlobal>

#include "engine/base/virtual_time.h"

namespace qs::app {

class CanvasClock {
public:
    /// Longest extrapolation beyond the last batch, in microseconds of wall time: later events are unknown.
    static constexpr qint64 MaxAheadUs = 50'000;

    /// `speed`: virtual seconds per wall second; 0 while paused. `wallUs`: the present time of a monotonic clock in
    /// microseconds.
    void setSpeed(double speed, qint64 wallUs);
    /// `upTo` is the virtual time at the end of the batch.
    void batchArrived(VirtualTime upTo, qint64 wallUs);
    /// Whether the time to show goes on between two batches. If not, it stands until the next batch arrives.
    bool isExtrapolating() const { return m_speed > 0 && m_speed < 1; }
    /// The virtual time to show; never decreases.
    VirtualTime displayTimeAt(qint64 wallUs);

private:
    double m_speed = 0;
    VirtualTime m_known;  ///< virtual time at the wall time m_knownAtUs; the extrapolation starts there
    qint64 m_knownAtUs = 0;
    VirtualTime m_shown;
};

}  // namespace qs::app
