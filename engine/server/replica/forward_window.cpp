#include "engine/server/replica/forward_window.h"

namespace qs::replica {

namespace {

/// The number of markers in a full window. With two, requests keep flowing while the first marker is in flight.
constexpr int MarkersPerWindow = 2;
/// The approximate size of the fixed fields of a request or an ACL entry.
constexpr std::size_t FixedFieldBytes = 32;

/// Returns the size of the path, data and ACL of a write or of an operation in a multi, as far as it has them.
template <class Operation>
std::size_t operationBytes(const Operation& operation) {
    std::size_t bytes = 0;
    if constexpr (requires { operation.path; }) bytes += operation.path.size();
    if constexpr (requires { operation.data; }) {
        if (operation.data) bytes += (*operation.data).size();
    }
    if constexpr (requires { operation.acl; }) {
        for (const tree::Acl& entry : operation.acl)
            bytes += FixedFieldBytes + entry.id.size();
    }
    return bytes;
}

std::size_t operationBytes(const tree::MultiRequest& multi) {
    std::size_t bytes = 0;
    for (const tree::MultiRequest::Part& part : multi.parts)
        bytes += std::visit([](const auto& each) { return operationBytes(each); }, part);
    return bytes;
}

/// Returns the approximate size of the request on the wire.
std::size_t forwardedBytes(const zab::Request& request) {
    std::size_t bytes = FixedFieldBytes;
    for (const tree::Identity& each : request.identities)
        bytes += each.id.size();

    if (const auto* write = std::get_if<tree::WriteRequest>(&request.op))
        bytes += std::visit([](const auto& each) { return operationBytes(each); }, *write);
    return bytes;
}

}  // namespace

std::optional<zab::QuorumPacket> ForwardWindow::takeNext(std::size_t windowBytes) {
    const bool isMarkerDue = m_bytesSinceMarker >= windowBytes / MarkersPerWindow;
    if (isMarkerDue) return makeMarker();

    const bool isFull = m_markerCount == MarkersPerWindow;
    if (isFull || m_unsent.empty()) return std::nullopt;

    if (const auto* request = std::get_if<zab::Request>(&m_unsent.front())) countAsSent(*request);
    std::optional<zab::QuorumPacket> next = std::move(m_unsent.front());
    m_unsent.pop_front();
    return next;
}

/// Returns a marker for the requests since the last one, and counts it as outstanding.
zab::Request ForwardWindow::makeMarker() {
    m_bytesSinceMarker = 0;
    m_syncs.push_back(SyncKind::Marker);
    ++m_markerCount;

    // The leader's queue keeps the requests of one session in order, so the marker cannot overtake the last request.
    return {.session = m_lastSession, .op = zab::SyncRequest{}, .identities = {}};
}

void ForwardWindow::countAsSent(const zab::Request& request) {
    if (std::holds_alternative<zab::SyncRequest>(request.op)) m_syncs.push_back(SyncKind::Forwarded);
    m_bytesSinceMarker += forwardedBytes(request);
    m_lastSession = request.session;
}

bool ForwardWindow::onSyncResponse() {
    if (m_syncs.empty()) return false;

    const bool isMarker = m_syncs.front() == SyncKind::Marker;
    m_syncs.pop_front();
    if (isMarker) --m_markerCount;
    return isMarker;
}

}  // namespace qs::replica
