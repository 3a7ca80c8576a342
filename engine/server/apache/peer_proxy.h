// Proxies the connections between one Apache ZooKeeper server and its peers, and applies the link faults to them.
#pragma once

#include <map>

#include "engine/server/apache/peer_relay.h"
#include "engine/server/apache/proxy_port.h"

namespace qs::apache {

class PeerProxy {
public:
    explicit PeerProxy(const ProxyContext& context);

    /// Opens and closes the proxy's ports to match those of the server, and ends blocked connections. Call this
    /// periodically.
    void poll();
    /// Applies a control::CutLink or control::DelayLink command.
    template <class Command>
    void setFault(const Command& command) {
        m_faults.apply(command);
        applyFaults();
    }
    void resetQuorumConnections(NodeId peer);
    /// Does nothing unless the server is the leader and has a synchronized learner. The same holds for reconfigure().
    void expireSession(SessionId session);
    void reconfigure(const control::Reconfigure& command);

private:
    void applyFaults();
    void pollElectionPort();
    void pollQuorumPort();
    void acceptElection(PeerRelay::Setup setup);
    void acceptQuorum(const PeerRelay::Setup& setup);
    /// Sends a write to the leader with the permissions of the superuser.
    void inject(SessionId session, std::int32_t cxid, tree::WriteRequest write);

    const ProxyContext m_context;
    const config::ServerLine m_own;
    const std::string m_serverAddress;
    server::LinkFaults m_faults;
    ProxyPort m_electionPort;
    ProxyPort m_quorumPort;
    ProxyPort m_startupPort;  ///< See startupAddress().
    bool m_hasVoted = false;
    const std::chrono::steady_clock::time_point m_startedAt = std::chrono::steady_clock::now();
    std::map<std::pair<NodeId, std::uint16_t>, ProxyPort> m_peerPorts;  ///< The ports to which the server connects.
    std::vector<std::shared_ptr<ElectionRelay>> m_election;
    std::vector<std::shared_ptr<QuorumRelay>> m_quorum;
    std::uint32_t m_lastConnection = 0;
    std::chrono::steady_clock::time_point m_lastLeading;  ///< When the server's quorum port was last seen open.
    std::chrono::steady_clock::time_point m_nextReconfiguration;
};

}  // namespace qs::apache
