// Limits the requests that a ZAB learner has in flight to its leader. Its ACKs share the connection with them, so a
// long backlog would stall every commit that needs this learner. ZooKeeper has no such limit.
//
// The protocol does not acknowledge requests. The learner therefore sends a sync of its own, a marker, after each half
// of the window. The leader responds to it once the earlier requests are committed.
#pragma once

#include <list>
#include <optional>

#include "engine/protocols/zab/messages.h"

namespace qs::replica {

class ForwardWindow {
public:
    /// Queues a Request or a Revalidate. The packets keep their order.
    void add(zab::QuorumPacket&& packet) { m_unsent.push_back(std::move(packet)); }
    /// Returns the next packet to send, which may be a marker, or nullopt if there is none or the window is full.
    std::optional<zab::QuorumPacket> takeNext(std::size_t windowBytes);
    /// Handles the leader's response to the oldest outstanding sync. Returns true if that sync was a marker.
    bool onSyncResponse();

private:
    enum class SyncKind : std::uint8_t { Forwarded, Marker };

    zab::Request makeMarker();
    void countAsSent(const zab::Request& request);

    std::list<zab::QuorumPacket> m_unsent;
    std::list<SyncKind> m_syncs;  ///< The outstanding syncs, oldest first.
    int m_markerCount = 0;        ///< The number of markers in m_syncs.
    std::size_t m_bytesSinceMarker = 0;
    SessionId m_lastSession;  ///< The session of the last request, which a marker borrows.
};

}  // namespace qs::replica
