#include "engine/server/apache/peer_proxy.h"

#include <algorithm>

#include "engine/server/apache/addresses.h"

namespace qs::apache {

using server::PeerPolicy;
using std::chrono::milliseconds;

PeerProxy::PeerProxy(const ProxyContext& context)
    : m_context(context),
      m_own(context.config.ensemble.servers.at(context.self)),
      m_serverAddress(privateAddress(context.self, context.self)),
      m_electionPort(context.loop, PublicAddress, m_own.electionAddress.port, PeerPolicy::CurrentUser,
                     [this](server::StreamPtr accepted) {
                         acceptElection({m_faults, std::move(accepted)});
                     }),
      m_quorumPort(context.loop, PublicAddress, m_own.quorumAddress.port, PeerPolicy::CurrentUser,
                   [this](server::StreamPtr accepted) {
                       acceptQuorum({m_faults, std::move(accepted)});
                   }),
      m_startupPort(context.loop, startupAddress(context.self), m_own.electionAddress.port, PeerPolicy::Anyone,
                    [](const server::StreamPtr&) {}) {}

void PeerProxy::poll() {
    pollElectionPort();
    pollQuorumPort();
    for (const auto& [id, line] : m_context.replica.knownServers()) {
        if (id == m_context.self || !id.canBeTraced()) continue;
        for (const std::uint16_t port : {line.electionAddress.port, line.quorumAddress.port}) {
            const bool isElection = port == line.electionAddress.port;
            const auto onAccept = [this, peer = id, port, isElection](server::StreamPtr accepted) {
                const PeerRelay::Setup setup{m_faults, std::move(accepted), peer, port};
                if (isElection) {
                    acceptElection(setup);
                } else {
                    acceptQuorum(setup);
                }
            };
            // The server asks a peer with a larger ID to connect back, and closes at once. Its socket may then have no
            // owner any more, so acceptElection() decides.
            const bool closesAtOnce = isElection && id > m_context.self;
            const PeerPolicy policy = closesAtOnce ? PeerPolicy::Anyone : PeerPolicy::CurrentUser;
            m_peerPorts
                .try_emplace({id, port}, m_context.loop, privateAddress(m_context.self, id), port, policy, onAccept)
                .first->second.setOpen(true);
        }
    }
    // These are the times after which the server gives up connecting.
    for (const auto& relay : m_election)
        if (m_electionPort.isOpen()) relay->closeIfBlockedFor(server::DialTimeout);
    for (const auto& relay : m_quorum)
        relay->closeIfBlockedFor(milliseconds(m_context.config.tickTime.ms() * m_context.config.initLimit));
    std::erase_if(m_election, [](const auto& relay) { return relay->isClosed(); });
    std::erase_if(m_quorum, [](const auto& relay) { return relay->isClosed(); });
}

/// Keeps the server out of the election while a server with a higher ID is still starting. The first leader then does
/// not depend on which JVM starts faster, as in a cluster of our own servers. The port stays open from then on.
void PeerProxy::pollElectionPort() {
    constexpr std::chrono::seconds MaxWait{15};
    m_startupPort.setOpen(!m_hasVoted);
    if (m_electionPort.isOpen() || !hasListener(m_context.loop, m_serverAddress, m_own.electionAddress.port)) return;
    const auto isAwaited = [this](const auto& server) {
        const auto& [id, line] = server;
        return id > m_context.self && !line.isObserver &&
               hasListener(m_context.loop, startupAddress(id), line.electionAddress.port);
    };
    if (std::chrono::steady_clock::now() - m_startedAt < MaxWait &&
        std::ranges::any_of(m_context.config.ensemble.servers, isAwaited))
        return;
    m_electionPort.setOpen(true);
    applyFaults();
}

void PeerProxy::pollQuorumPort() {
    const bool isOpen = hasListener(m_context.loop, m_serverAddress, m_own.quorumAddress.port);
    // A leader's last packets should be read before its role ends. It closes all its connections when it steps down,
    // but a connection with a backlog is not being read.
    constexpr milliseconds MaxWait{100};
    const auto now = std::chrono::steady_clock::now();
    if (isOpen) m_lastLeading = now;
    const auto isFromLearner = [](const auto& relay) { return !relay->isClosed() && !relay->isOutgoing(); };
    if (isOpen || now - m_lastLeading > MaxWait || std::ranges::none_of(m_quorum, isFromLearner))
        m_context.replica.onQuorumPortChanged(isOpen);
    m_quorumPort.setOpen(isOpen);
}

void PeerProxy::acceptElection(PeerRelay::Setup setup) {
    const platform::SocketOwner owner = platform::ownerOfAcceptedPeer(setup.accepted->descriptor());
    if (owner == platform::SocketOwner::OtherUser) return setup.accepted->close();
    setup.isAnonymous = setup.dialedPeer > m_context.self && owner == platform::SocketOwner::Unknown;

    // Like the server, keep only the newest connection to each peer.
    setup.onOpened = [this](const PeerRelay& newest) {
        for (const auto& other : m_election)
            if (other.get() != &newest && other->peer() == newest.peer() && other->carriesVotes())
                other->close(Relay::Server);
    };
    const auto relay = m_election.emplace_back(std::make_shared<ElectionRelay>(m_context, setup));
    if (!relay->isOutgoing()) return relay->dial(m_serverAddress, m_own.electionAddress.port);
    if (relay->carriesVotes()) setup.onOpened(*relay);
    m_hasVoted = true;
    if (m_electionPort.isOpen()) relay->applyFaults();
}

void PeerProxy::acceptQuorum(const PeerRelay::Setup& setup) {
    if (setup.dialedPeer) {
        m_context.recorder.updateClock();
        for (const auto& earlier : m_quorum)
            earlier->close(Relay::Server);
        m_context.replica.onConnectingTo(setup.dialedPeer);
    }
    const auto relay = m_quorum.emplace_back(std::make_shared<QuorumRelay>(m_context, setup, ++m_lastConnection));
    if (relay->isOutgoing()) {
        relay->applyFaults();
    } else {
        relay->dial(m_serverAddress, m_own.quorumAddress.port);
    }
}

// --- Commands ------------------------------------------------------------------------------------------------------

void PeerProxy::applyFaults() {
    for (const auto& relay : m_election)
        if (m_electionPort.isOpen()) relay->applyFaults();
    for (const auto& relay : m_quorum)
        relay->applyFaults();
}

void PeerProxy::resetQuorumConnections(NodeId peer) {
    for (const auto& relay : m_quorum)
        if (relay->peer() == peer) relay->close(Relay::Remote);
}

void PeerProxy::inject(SessionId session, std::int32_t cxid, tree::WriteRequest write) {
    const auto relay = std::ranges::find_if(m_quorum, &QuorumRelay::canInject);
    if (relay == m_quorum.end()) return;
    (*relay)->inject({session, cxid, std::move(write), {{std::string(tree::SuperuserScheme), {}}}});
}

void PeerProxy::expireSession(SessionId session) {
    inject(session, 0, tree::CloseSessionRequest{});
}

/// The supervisor repeats the command until it has taken effect. Each attempt costs three transactions, because the
/// request needs a session.
void PeerProxy::reconfigure(const control::Reconfigure& command) {
    constexpr milliseconds RetryInterval{2'000};
    constexpr std::int32_t SessionTimeoutMs = 10'000;
    const auto now = std::chrono::steady_clock::now();
    if (now < m_nextReconfiguration || std::ranges::none_of(m_quorum, &QuorumRelay::canInject)) return;
    m_nextReconfiguration = now + RetryInterval;
    // The top byte of a session ID is a server ID, and no server has this one.
    const auto nowMs = std::chrono::duration_cast<milliseconds>(std::chrono::system_clock::now().time_since_epoch());
    const SessionId session{std::int64_t{NodeId::MaxTraceableId + 1} << 56U | nowMs.count()};
    inject(session, 0, tree::CreateSessionRequest{SessionTimeoutMs});
    inject(session, 1,
           tree::ReconfigRequest{{}, {}, tree::Data(command.members), static_cast<std::int64_t>(command.fromVersion)});
    m_context.replica.onWriteRequested(session, 2, {});
    inject(session, 2, tree::CloseSessionRequest{});
}

}  // namespace qs::apache
