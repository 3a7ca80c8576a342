// The time range that a group of charts shows: the last minute, the whole run, or a zoomed range. Times are relative to
// the start of the run.
#pragma once

#include <optional>

#include "app/model/index/time_series.h"

namespace qs::views {

using model::TimeSpan;

class TimeWindow {
public:
    enum class Mode { LastMinute, WholeRun };
    static constexpr VirtualTime OneMinute = VirtualTime::ofMs(60'000);
    /// Minimum range in Mode::LastMinute, even if the run is shorter.
    static constexpr VirtualTime MinLastMinuteSpan = VirtualTime::ofMs(10'000);
    /// Minimum range in Mode::WholeRun and while zoomed.
    static constexpr VirtualTime MinSpan = VirtualTime::ofMs(1'000);

    Mode mode() const { return m_mode; }
    bool isZoomed() const { return m_zoomed.has_value(); }
    /// Returns the range to show. If the cursor precedes the last minute, Mode::LastMinute shows the cursor's minute.
    TimeSpan span() const;

    /// Sets the latest time, and the position in history if there is one.
    void setTimes(VirtualTime now, std::optional<VirtualTime> cursor = {});
    /// Switches to `mode`, and resets the zoom.
    void follow(Mode mode);
    /// Scales the range by `factor`, keeping `anchor` at the same relative position. Switches to WholeRun if the range
    /// would cover the whole run.
    void zoom(double factor, VirtualTime anchor);
    /// Zooms to `span`, or to the nearest range within the run.
    void zoomTo(const TimeSpan& span);
    /// Moves a zoomed range by a fraction of its length, within the run. Does nothing unless the window is zoomed.
    void pan(double fraction);

private:
    Mode m_mode = Mode::LastMinute;
    std::optional<TimeSpan> m_zoomed;
    VirtualTime m_end = MinSpan;
    std::optional<VirtualTime> m_cursor;
};

}  // namespace qs::views
