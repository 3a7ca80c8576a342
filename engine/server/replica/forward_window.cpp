#include "engine/server/replica/forward_window.h"

#include "engine/base/overload.h"

namespace qs::replica {

namespace {

/// Returns the approximate size of the request on the wire.
std::size_t forwardedBytes(const zab::Request& request) {
    constexpr std::size_t HeaderBytes = 32;
    std::size_t bytes = HeaderBytes;
    for (const tree::Identity& each : request.identities)
        bytes += each.id.size();
    const auto add = [&bytes](const auto& part) {
        if constexpr (requires { part.path; }) bytes += part.path.size();
        if constexpr (requires { part.data; }) bytes += part.data ? (*part.data).size() : 0;
        if constexpr (requires { part.acl; })
            for (const tree::Acl& entry : part.acl)
                bytes += HeaderBytes + entry.id.size();
    };
    const auto addParts = [&add](const tree::MultiRequest& multi) {
        for (const tree::MultiRequest::Part& part : multi.parts)
            std::visit(add, part);
    };
    if (const auto* write = std::get_if<tree::WriteRequest>(&request.op)) std::visit(overload{addParts, add}, *write);
    return bytes;
}

}  // namespace

std::optional<zab::QuorumPacket> ForwardWindow::takeNext(std::size_t windowBytes) {
    if (m_bytesSinceMarker >= windowBytes / 2) {
        m_bytesSinceMarker = 0;
        m_syncs.push_back(true);
        ++m_markerCount;
        return zab::Request{m_lastSession, 0, zab::SyncRequest{}, {}};
    }
    if (m_unsent.empty() || m_markerCount == 2) return std::nullopt;
    if (const auto* request = std::get_if<zab::Request>(&m_unsent.front())) {
        if (std::holds_alternative<zab::SyncRequest>(request->op)) m_syncs.push_back(false);
        m_bytesSinceMarker += forwardedBytes(*request);
        m_lastSession = request->session;
    }
    std::optional<zab::QuorumPacket> next = std::move(m_unsent.front());
    m_unsent.pop_front();
    return next;
}

bool ForwardWindow::onSyncResponse() {
    if (m_syncs.empty()) return false;
    const bool isMarker = m_syncs.front();
    m_syncs.pop_front();
    if (isMarker) --m_markerCount;
    return isMarker;
}

}  // namespace qs::replica
