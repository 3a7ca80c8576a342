#include "app/backend/local/response_queue.h"

#include <utility>

namespace qs::backend {

void ResponseQueue::enqueue(std::function<void()> respond, std::function<void(NodeId)> onTimeout) {
    m_pending.push_back(
        {std::exchange(m_expectedAcks, {}), QDeadlineTimer(m_timeout), std::move(respond), std::move(onTimeout)});
    deliverReady();
}

/// Also applies the acknowledgment to m_expectedAcks, because it may arrive before the response that waits for it is
/// enqueued.
void ResponseQueue::acknowledge(NodeId process, std::uint64_t count) {
    const auto forgetDone = [&](SequenceNumbers& awaited) {
        const auto it = awaited.find(process);
        if (it != awaited.end() && it->second <= count) awaited.erase(it);
    };
    forgetDone(m_expectedAcks);
    for (PendingResponse& each : m_pending)
        forgetDone(each.awaited);
    deliverReady();
}

void ResponseQueue::stopWaitingFor(NodeId process) {
    acknowledge(process, UINT64_MAX);
}

void ResponseQueue::deliverReady() {
    while (!m_pending.empty()) {
        const bool isReady = m_pending.front().awaited.empty() || m_pending.front().deadline.hasExpired();
        if (!isReady) return;

        const PendingResponse next = std::move(m_pending.front());
        m_pending.pop_front();
        if (next.awaited.empty()) {
            next.respond();
        } else {
            next.onTimeout(next.awaited.begin()->first);
        }
    }
}

}  // namespace qs::backend
