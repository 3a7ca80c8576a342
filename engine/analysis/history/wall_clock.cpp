#include "engine/analysis/history/wall_clock.h"

#include <algorithm>

namespace qs::analysis {

std::int64_t WallClock::toUnixMs(VirtualTime time) const {
    const auto period = std::prev(m_startUnixMs.upper_bound(std::max(time, VirtualTime{})));
    return period->second + time.ms();
}

VirtualTime WallClock::fromUnixMs(std::int64_t unixMs) const {
    for (auto period = m_startUnixMs.begin();; ++period) {
        const VirtualTime time = VirtualTime::ofMs(unixMs - period->second);
        const auto next = std::next(period);
        if (next != m_startUnixMs.end() && time >= next->first) continue;

        return period == m_startUnixMs.begin() ? time : std::max(time, period->first);
    }
}

}  // namespace qs::analysis
