// A linear axis of time. Its span grows in steps, so that nothing on the axis moves while the run stays within the
// span.
#pragma once

#include <QString>
#include <vector>

#include "engine/base/virtual_time.h"

namespace qs::views {

/// The first span of a run that mostly passes in real time.
inline constexpr VirtualTime DefaultAxisSpan = VirtualTime::ofMs(30'000);

/// Returns the span of the axis for a run of this length. The span starts at `firstSpan`, and each step at least
/// doubles it. Requires: `firstSpan` is positive.
VirtualTime axisSpanFor(VirtualTime length, VirtualTime firstSpan = DefaultAxisSpan);

/// Maps the times from `from` to `to` onto the x coordinates from `left` to `right`. Requires: `from` is before `to`.
struct TimeAxis {
    struct Tick {
        double x = 0;
        QString label;
        bool operator==(const Tick&) const = default;
    };

    VirtualTime from;
    VirtualTime to;
    double left = 0;
    double right = 0;
    std::int64_t startUnixMs = 0;  ///< If not 0, the ticks are clock times.

    /// Returns the x coordinate of `time`. Far outside the axis, it is limited to a value that is safe to paint.
    double pixelOf(VirtualTime time) const;
    VirtualTime timeAt(double x) const;
    /// Returns ticks at round times, from left to right.
    std::vector<Tick> ticks() const;
};

}  // namespace qs::views
