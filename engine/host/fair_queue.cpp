#include "engine/host/fair_queue.h"

#include <algorithm>

namespace qs::host {

void FairQueue::Cost::note(Duration turn) {
    constexpr int Turns = 16;  // a few long turns hardly count: the system may have paused the process
    m_mean += (std::clamp(turn, Least, Most) - m_mean) / Turns;
}

void FairQueue::push(ConnectionId connection, Cost cost) {
    m_waiting.emplace(m_served + cost.mean(), Entry{connection, cost.mean()});
}

ConnectionId FairQueue::pop() {
    const auto [earned, next] = *m_waiting.begin();
    // The share keeps the turns of equal connections apart, so that a newcomer finds room between them.
    m_served = std::max(earned, m_served + next.cost / static_cast<Duration::rep>(m_waiting.size()));
    m_waiting.erase(m_waiting.begin());
    return next.connection;
}

}  // namespace qs::host
