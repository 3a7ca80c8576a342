#include "app/backend/local/response_queue.h"

#include <utility>

namespace qs::app {

void ResponseQueue::say(std::function<void()> say, std::function<void(NodeId)> sayLate) {
    m_waiting.push_back({std::exchange(m_ordered, {}), QDeadlineTimer(m_timeout), std::move(say), std::move(sayLate)});
    sayWhatIsDone();
}

/// Also forgets orders that no answer waits for yet: the process may have carried them out before the next command.
void ResponseQueue::obeyed(NodeId process, std::uint64_t orders) {
    const auto forgetDone = [&](Orders& awaited) {
        const auto it = awaited.find(process);
        if (it != awaited.end() && it->second <= orders) awaited.erase(it);
    };
    forgetDone(m_ordered);
    for (Waiting& each : m_waiting)
        forgetDone(each.awaited);
    sayWhatIsDone();
}

void ResponseQueue::awaitNothingOf(NodeId process) {
    m_ordered.erase(process);
    for (Waiting& each : m_waiting)
        each.awaited.erase(process);
    sayWhatIsDone();
}

void ResponseQueue::sayWhatIsDone() {
    while (!m_waiting.empty() && (m_waiting.front().awaited.empty() || m_waiting.front().until.hasExpired())) {
        const Waiting next = std::move(m_waiting.front());
        m_waiting.pop_front();
        if (next.awaited.empty()) {
            next.say();
        } else {
            next.sayLate(next.awaited.begin()->first);
        }
    }
}

}  // namespace qs::app
