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
    bool isWindowFull = m_sentBytes >= m_windowBytes;
    if (QS_MUTANT(MultiPaxosForwardsWithoutWindow)) isWindowFull = false;
    const bool hasSentAll = m_sentCount == m_requests.size();
    if (isWindowFull || hasSentAll) return nullptr;

    Pending& next = m_requests[m_sentCount];
    ++m_sentCount;
    next.sentAt = now;
    m_sentBytes += next.request->encoded.size();
    return next.request;
}

void Forwarder::onExecuted(const RequestId& executed) {
    while (!m_requests.empty() && m_requests.front().request->id <= executed) {
        // A request that an earlier leader has proposed need not have been sent to the current one.
        const bool wasSent = m_sentCount > 0;
        if (wasSent) {
            --m_sentCount;
            m_sentBytes -= m_requests.front().request->encoded.size();
        }
        m_requests.pop_front();
    }
}

/// The leader proposes the requests of a server only in order, so one lost request would block all later ones.
void Forwarder::onReport(const RequestId& lastReceived, VirtualTime lostBefore) {
    const auto isReceived = [&](const Pending& each) { return each.request->id <= lastReceived; };
    const auto firstMissing = std::ranges::partition_point(m_requests, isReceived);
    const auto receivedCount = static_cast<std::size_t>(firstMissing - m_requests.begin());

    const bool wasSent = receivedCount < m_sentCount;
    const bool isLost = wasSent && firstMissing->sentAt < lostBefore;
    if (isLost) rewind(receivedCount);
}

void Forwarder::rewind(std::size_t sentCount) {
    while (m_sentCount > sentCount) {
        --m_sentCount;
        m_sentBytes -= m_requests[m_sentCount].request->encoded.size();
    }
    QS_CHECK_PROTOCOL(m_sentCount > 0 || m_sentBytes == 0);
}

}  // namespace qs::request_log
