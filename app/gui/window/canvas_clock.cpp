#include "app/gui/window/canvas_clock.h"

#include <algorithm>

namespace qs::window {

void CanvasClock::setSpeed(double speed, qint64 wallUs) {
    if (speed == m_speed) return;

    // Before changing the speed, save the time reached at the old speed as the new starting point for extrapolation.
    m_known = std::max(m_known, displayTimeAt(wallUs));
    m_knownAtUs = wallUs;
    m_speed = speed;
}

void CanvasClock::onBatchReceived(VirtualTime endTime, qint64 wallUs) {
    m_known = endTime;
    m_knownAtUs = wallUs;
}

VirtualTime CanvasClock::displayTimeAt(qint64 wallUs) {
    const qint64 ahead = isExtrapolating() ? std::clamp<qint64>(wallUs - m_knownAtUs, 0, MaxExtrapolationUs) : 0;
    const VirtualTime extrapolated{m_known.us + static_cast<std::int64_t>(static_cast<double>(ahead) * m_speed)};
    m_shown = std::max(m_shown, extrapolated);
    return m_shown;
}

}  // namespace qs::window
