#include "app/gui/views/charts/time_window.h"

#include <algorithm>

#include "app/gui/views/charts/axis_scale.h"

namespace qs::views {

TimeSpan TimeWindow::span() const {
    if (m_zoomed) return *m_zoomed;
    if (m_mode == Mode::WholeRun) return {{}, m_end};

    VirtualTime to = std::max(m_end, MinLastMinuteSpan);
    if (m_cursor && *m_cursor < to - OneMinute) to = VirtualTime{(m_cursor->us / OneMinute.us + 1) * OneMinute.us};
    return {std::max(to - OneMinute, VirtualTime{}), to};
}

void TimeWindow::setTimes(VirtualTime now, std::optional<VirtualTime> cursor) {
    m_end = std::max(now, MinSpan);
    m_cursor = cursor;
}

void TimeWindow::follow(Mode mode) {
    m_mode = mode;
    m_zoomed.reset();
}

void TimeWindow::zoom(double factor, VirtualTime anchor) {
    const TimeSpan before = span();
    const VirtualTime length = std::max(fromSeconds(factor * inSeconds(before.length())), MinSpan);
    if (length >= m_end) return follow(Mode::WholeRun);

    const double anchorFraction = inSeconds(anchor - before.from) / inSeconds(before.length());
    const VirtualTime from = anchor - fromSeconds(anchorFraction * inSeconds(length));
    zoomTo({from, from + length});
}

void TimeWindow::zoomTo(const TimeSpan& span) {
    const VirtualTime length = std::clamp(span.length(), MinSpan, m_end);
    const VirtualTime from = std::clamp(span.from, VirtualTime{}, m_end - length);
    m_zoomed = {from, from + length};
}

void TimeWindow::pan(double fraction) {
    if (!m_zoomed) return;

    const VirtualTime by = fromSeconds(fraction * inSeconds(m_zoomed->length()));
    zoomTo({m_zoomed->from + by, m_zoomed->to + by});
}

}  // namespace qs::views
