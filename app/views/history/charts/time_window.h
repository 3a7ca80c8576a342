// The span of the run that the charts show: the last minute, the whole run, or a part that was zoomed into. Times
// count from the start of the run; the parameter `now` is the newest moment.
#pragma once

#include "engine/base/virtual_time.h"

namespace qs::app {

struct TimeSpan {
    VirtualTime from;
    VirtualTime to;
    VirtualTime length() const { return to - from; }
    bool operator==(const TimeSpan&) const = default;
};

class TimeWindow {
public:
    enum class Mode { LastMinute, WholeRun, Zoomed };
    static constexpr VirtualTime Minute = VirtualTime::ofMs(60'000);
    /// Least span in Mode::LastMinute, also if the run is shorter.
    static constexpr VirtualTime MinLastMinuteSpan = VirtualTime::ofMs(10'000);
    /// Least span in the other modes.
    static constexpr VirtualTime MinSpan = VirtualTime::ofMs(1'000);

    Mode mode() const { return m_mode; }
    /// The span to show while `now` is the newest moment.
    TimeSpan span(VirtualTime now) const;

    void showLastMinute() { follow(Mode::LastMinute); }
    void showWholeRun() { follow(Mode::WholeRun); }
    /// Ends the zoom: returns to the mode that was chosen before it.
    void reset() { m_mode = m_unzoomedMode; }
    /// Makes the span `factor` times as long; the moment `about` keeps its place in it. If the span would cover the
    /// whole run, the mode becomes WholeRun.
    void zoom(double factor, VirtualTime anchor, VirtualTime now);
    /// Moves a zoomed span by a fraction of its length, within the run. Does nothing in the other modes.
    void pan(double fraction, VirtualTime now);
    /// Zooms to the span between `a` and `b`, which may come in either order.
    void select(VirtualTime a, VirtualTime b, VirtualTime now);

private:
    void follow(Mode mode);
    void setZoomed(TimeSpan span, VirtualTime now);

    Mode m_mode = Mode::LastMinute;
    Mode m_unzoomedMode = Mode::LastMinute;
    TimeSpan m_zoomed{};
};

}  // namespace qs::app
