// The time range that the charts show: the last minute, the whole run, or a zoomed range. Times are relative to the
// start of the run, and `now` is the latest time.
#pragma once

#include "engine/base/virtual_time.h"

namespace qs::views {

struct TimeSpan {
    VirtualTime from;
    VirtualTime to;
    VirtualTime length() const { return to - from; }
    bool operator==(const TimeSpan&) const = default;
};

class TimeWindow {
public:
    enum class Mode { LastMinute, WholeRun, Zoomed };
    static constexpr VirtualTime OneMinute = VirtualTime::ofMs(60'000);
    /// Minimum range in Mode::LastMinute, even if the run is shorter.
    static constexpr VirtualTime MinLastMinuteSpan = VirtualTime::ofMs(10'000);
    /// Minimum visible time range in Mode::WholeRun and Mode::Zoomed.
    static constexpr VirtualTime MinSpan = VirtualTime::ofMs(1'000);

    Mode mode() const { return m_mode; }
    /// Returns the range to show at time `now`.
    TimeSpan span(VirtualTime now) const;

    /// Switches to `mode`, which must not be Mode::Zoomed.
    void follow(Mode mode);
    void showWholeRun() { follow(Mode::WholeRun); }
    /// Resets the zoom and returns to the previous mode.
    void resetZoom() { m_mode = m_unzoomedMode; }
    /// Scales the range by `factor`, keeping `anchor` at the same relative position. Switches to WholeRun if the range
    /// would cover the whole run.
    void zoom(double factor, VirtualTime anchor, VirtualTime now);
    /// Moves a zoomed span by a fraction of its length, within the run. Does nothing in the other modes.
    void pan(double fraction, VirtualTime now);
    /// Zooms to the range between `a` and `b`, given in either order.
    void zoomToRange(VirtualTime a, VirtualTime b, VirtualTime now);

private:
    void setZoomed(TimeSpan span, VirtualTime now);

    Mode m_mode = Mode::LastMinute;
    Mode m_unzoomedMode = Mode::LastMinute;
    TimeSpan m_zoomed{};
};

}  // namespace qs::views
