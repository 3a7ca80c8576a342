#include "engine/protocols/request_log/forwarder.h"

#include <algorithm>

#include "engine/base/mutant.h"

namespace qs::request_log {

void Forwarder::add(RequestPtr request) {
    QS_CHECK_PROTOCOL(m_requests.empty() || m_requests.back().request->id < request->id);
    m_requests.push_back({std::move(request)});
}

/// Without the window, this replica's acknowledgments and heartbeat replies would wait behind all its requests. A
/// leader that needs this replica for its quorum would time out, and the next leader would send everything again.
RequestPtr Forwarder::takeNext(VirtualTime now) {
    const bool isFull = m_sentBytes >= m_windowBytes && !QS_MUTANT(MultiPaxosForwardsWithoutWindow);
    if (isFull || m_sentCount == m_requests.size()) return nullptr;
    Pending& next = m_requests[m_sentCount++];
    next.sentAt = now;
    m_sentBytes += next.request->encoded.size();
    return next.request;
}

void Forwarder::onExecuted(const RequestId& executed) {
    for (; !m_requests.empty() && m_requests.front().request->id <= executed; m_requests.pop_front()) {
        if (m_sentCount == 0) continue;  // An earlier leader has proposed the request.
        --m_sentCount;
        m_sentBytes -= m_requests.front().request->encoded.size();
    }
}

void Forwarder::onReport(const RequestId& lastReceived, VirtualTime lostBefore) {
    const auto next =
        std::ranges::partition_point(m_requests, [&](const Pending& each) { return each.request->id <= lastReceived; });
    const auto index = static_cast<std::size_t>(next - m_requests.begin());
    if (index < m_sentCount && next->sentAt < lostBefore) rewind(index);
}

void Forwarder::rewind(std::size_t sentCount) {
    while (m_sentCount > sentCount)
        m_sentBytes -= m_requests[--m_sentCount].request->encoded.size();
    QS_CHECK_PROTOCOL(m_sentCount > 0 || m_sentBytes == 0);
}

}  // namespace qs::request_log
