// The simulated network between FileServers. Quorum connections carry whole packets in order. Election connections
// carry bytes, so that the server's own server::ElectionConnectionManager can run on them.
#pragma once

#include <set>

#include "engine/protocols/zab/effects.h"
#include "tests/operator_fuzz/vote_network.h"

namespace qs::fuzz {

class PeerNetwork {
public:
    /// The size of the largest transaction that learners accept.
    static constexpr std::size_t MaxTxnBytes = 2048;

    struct ServerCallbacks {
        std::function<void(NodeId, zab::Input)> deliver;
        std::function<bool(NodeId)> acceptsLearners;
    };
    PeerNetwork(Scheduler& scheduler, ServerCallbacks servers);

    /// Returns the election port for a new process. The server's previous process must be disconnected.
    std::unique_ptr<server::Transport> createElectionTransport(NodeId server) {
        return m_votes.createTransport(server);
    }
    /// Opens a quorum connection, or reports ConnectionDown to `from`.
    void connect(NodeId from, NodeId to);
    void send(NodeId from, const zab::Send& send);
    /// Closes one end of a quorum connection. The other end first receives the packets in flight.
    void close(std::uint32_t connection, NodeId by);
    /// Closes all ports and connections of a process. Call this before destroying its ElectionConnectionManager.
    void disconnect(NodeId server);
    /// Breaks all connections between two servers, and refuses new ones until healAllLinks().
    void cutLink(NodeId a, NodeId b);
    void healAllLinks() { m_cuts.clear(); }

private:
    struct Connection {
        NodeId dialer;
        NodeId acceptor;
        NodeSet open = {};                               ///< The ends that are still open.
        std::map<NodeId, VirtualTime> lastArrival = {};  ///< Keyed by receiver.
        NodeId peerOf(NodeId end) const { return end == dialer ? acceptor : dialer; }
    };

    bool isCut(NodeId a, NodeId b) const { return m_cuts.contains(std::minmax(a, b)); }
    bool isOpen(std::uint32_t connection, NodeId end) const;
    /// Breaks both ends at once, and drops the packets in flight.
    void reset(std::uint32_t connection);

    Scheduler& m_scheduler;
    const ServerCallbacks m_servers;
    std::map<std::uint32_t, Connection> m_connections;
    std::uint32_t m_lastConnection = 0;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    VoteNetwork m_votes;
};

}  // namespace qs::fuzz
