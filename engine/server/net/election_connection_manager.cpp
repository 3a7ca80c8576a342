#include "engine/server/net/election_connection_manager.h"

#include <utility>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/protocols/registry/consensus_modules.h"
#include "engine/server/files/log.h"

namespace qs::server {

namespace {

constexpr std::size_t MaxUnidentified = 64;
constexpr int MaxProbes = 5;
constexpr std::chrono::milliseconds ProbeInterval{10};
/// Minimum age at which a connection is replaced at the peer's request. If two servers dial each other simultaneously,
/// the request from the lower sid arrives after the connection is established. Replacing the new connection would
/// trigger yet another request.
constexpr std::chrono::milliseconds MinConnectionAge{100};

}  // namespace

ElectionConnectionManager::ElectionConnectionManager(Transport& transport, const config::ZooConfig& config,
                                                     const wire::SenderInfo& sender, const PeerAddressBook& members,
                                                     const LinkFaults& faults, Callbacks callbacks)
    : m_transport(transport),
      m_config(config),
      m_sender(sender),
      m_members(members),
      m_faults(faults),
      m_self(sender.self),
      m_callbacks(std::move(callbacks)) {
    updateAddresses();
}

/// Peers that have left the ensemble stay in m_peers, because they may still ask for votes.
void ElectionConnectionManager::updateAddresses() {
    for (const auto& [id, line] : m_members.servers())
        if (id != m_self) m_peers[id].at = line.electionAddress;
}

void ElectionConnectionManager::updateEnsemble(const zab::EnsemblePtr& active) {
    updateAddresses();
    for (auto& [id, peer] : m_peers) {
        if (peer.waiting) peer.waiting->vote.ensemble = active;
        if (peer.last) peer.last->ensemble = active;
    }
}

Result<void> ElectionConnectionManager::listen() {
    auto address = m_transport.listen(m_members.ownEntry().electionAddress, m_config.listenOnAllAddresses,
                                      [this](const ConnectionPtr& stream) { onAccepted(stream); });
    QS_TRY(address);
    m_ownAddress = std::move(address).value();
    return {};
}

void ElectionConnectionManager::send(NodeId to, const zab::Notification& vote) {
    auto* found = findValue(m_peers, to);
    if (!found) return;
    Peer& peer = *found;
    if (!peer.stream) {
        queueVote(to, vote);
        return dial(to);
    }
    if (peer.stream->unsentBytes() > 0) return queueVote(to, vote);
    m_callbacks.onVoteSent(to, vote, false);
    write(to, vote);
}

/// Queues a vote, replacing any older one.
void ElectionConnectionManager::queueVote(NodeId to, const zab::Notification& vote) {
    std::optional<QueuedVote>& waiting = m_peers.at(to).waiting;
    if (waiting) reportDropped(*waiting, trace::DropReason::Superseded);
    waiting = QueuedVote{vote, m_callbacks.onVoteSent(to, vote, true)};
}

void ElectionConnectionManager::reportDropped(QueuedVote& waiting, trace::DropReason reason) const {
    if (waiting.traceId != 0) m_callbacks.onVoteDropped(std::exchange(waiting.traceId, 0), reason);
}

void ElectionConnectionManager::writeWaiting(NodeId to) {
    const auto waiting = std::exchange(m_peers.at(to).waiting, std::nullopt);
    if (!waiting) return;
    if (waiting->traceId != 0) {
        m_callbacks.onVoteReleased(waiting->traceId);
    } else {
        m_callbacks.onVoteSent(to, waiting->vote, false);
    }
    write(to, waiting->vote);
}

void ElectionConnectionManager::write(NodeId to, const zab::Notification& vote) {
    Peer& peer = m_peers.at(to);
    peer.stream->write(wire::encodeVote(vote, m_sender));
    peer.stream->flush();
    peer.last = vote;
}

/// Returns the name of a connection, made from the sid and port of the dialing server (the higher sid).
control::LinkName ElectionConnectionManager::nameOf(NodeId peer, const Connection& stream) const {
    return peer > m_self ? control::LinkName::of(peer, stream.peerPort())
                         : control::LinkName::of(m_self, stream.localPort());
}

void ElectionConnectionManager::dial(NodeId to) {
    Peer& peer = m_peers.at(to);
    if (peer.dialer || m_faults.blocksDialing(to)) return;
    peer.dialer = m_transport.dial(peer.at, [this, to](const ConnectionPtr& stream) { onDialed(to, stream); });
}

/// Applies the simulated link faults. If the link has been healed, also dials the peer so that a queued vote can be
/// sent.
void ElectionConnectionManager::applyFaults(NodeId peer) {
    auto* found = findValue(m_peers, peer);
    if (!found) return;
    Peer& p = *found;
    if (p.stream) {
        p.stream->setReadPaused(m_faults.isInboundCut(peer));
        p.stream->setReadDelay(m_faults.delayFrom(peer));
    }
    if (m_faults.blocksDialing(peer)) {
        p.dialer.reset();
    } else if (!p.stream && (p.waiting || p.last)) {
        dial(peer);
    }
}

void ElectionConnectionManager::onDialed(NodeId to, const ConnectionPtr& stream) {
    Peer& peer = m_peers.at(to);
    peer.dialer.reset();
    if (!stream && !peer.stream) {
        if (peer.waiting) reportDropped(*peer.waiting, trace::DropReason::ReceiverDown);
        m_callbacks.onPeerUnreachable(to);
    }
    if (!stream) return;
    if (m_self < to && peer.stream) return stream->close();  // the peer has already connected
    stream->write(codec::encodeElectionHandshake({m_self.value, m_ownAddress}));
    if (m_self < to) stream->closeGracefully();  // the peer dials back, because the larger sid must dial
    if (m_self < to || !QS_MUTANT(GreetingWaits)) stream->flush();
    if (m_self < to) {
        probeLater(to);
    } else {
        adoptConnection(to, stream, {});
    }
}

void ElectionConnectionManager::onAccepted(const ConnectionPtr& stream) {
    if (m_unidentified.size() >= MaxUnidentified) {
        m_unidentified.front()->close();
        m_unidentified.pop_front();
    }
    m_unidentified.push_back(stream);
    auto in = std::make_shared<std::string>();
    // A callback that owned its connection would keep that connection alive forever.
    const std::weak_ptr weak(stream);
    stream->start(
        [this, weak, in](std::string_view bytes) {
            const ConnectionPtr connection = weak.lock();
            *in += bytes;
            std::size_t used = 0;
            const std::optional<Protocol> other = registry::protocolOfConnection(*in);
            const auto handshake =
                other ? Error{{}, fmt::format("the peer runs {}, but this server runs ZAB", traitsOf(*other).name)}
                      : codec::readElectionHandshake(*in, used);
            if (!handshake) {
                logLine(LogLevel::Warn,
                        fmt::format("election port, {}: {}", connection->peerAddress(), handshake.error().message()));
                m_unidentified.remove(connection);
                connection->close();
            } else if (*handshake) {
                m_unidentified.remove(connection);
                onHandshake(connection, **handshake, std::string_view(*in).substr(used));
            }
        },
        [this, weak](const std::string&) { m_unidentified.remove(weak.lock()); });
}

/// Returns true if `peer` may connect. With reconfiguration enabled, non-members may connect too, because they may be
/// about to join. Their address is taken from the handshake.
bool ElectionConnectionManager::acceptsPeer(NodeId peer, const codec::ElectionHandshake& handshake) {
    if (!peer || peer == m_self) return false;
    if (m_members.find(peer)) return true;
    if (!m_config.reconfigEnabled) return false;
    const auto at =
        config::parseHostPort(std::string_view(handshake.addresses).substr(0, handshake.addresses.find('|')));
    if (!at) return false;
    m_peers[peer].at = *at;
    return true;
}

void ElectionConnectionManager::onHandshake(const ConnectionPtr& stream, const codec::ElectionHandshake& handshake,
                                            std::string_view rest) {
    const bool inRange = handshake.sid >= 0 && handshake.sid <= NodeId::Max;
    const NodeId peer = inRange ? NodeId{static_cast<std::uint8_t>(handshake.sid)} : NodeId{};
    if (!acceptsPeer(peer, handshake)) {
        logLine(LogLevel::Warn,
                fmt::format("election port, {}: server {} {}", stream->peerAddress(), handshake.sid,
                            peer == m_self ? "has the same ID as this server" : "is not in the configuration"));
        return stream->close();
    }
    if (peer > m_self) return adoptConnection(peer, stream, rest);
    stream->close();
    Peer& p = m_peers.at(peer);
    if (p.stream && m_transport.now() - p.since < MinConnectionAge) return;
    drop(peer);
    if (!p.waiting && p.last) p.waiting = QueuedVote{*p.last};
    dial(peer);
}

void ElectionConnectionManager::drop(NodeId peer) {
    Peer& p = m_peers.at(peer);
    if (p.stream) p.stream->close();
    p.stream = nullptr;
    p.hasReceived = false;
    p.frames = codec::FrameReader(codec::MaxNotificationBytes);
}

/// Redials the peer after its connection closes. If the peer is running, it receives the last vote again in case that
/// vote was lost. If the peer is down, the dial fails and the peer is reported as unreachable. If connections keep
/// closing without delivering a vote, the peer is redialed at most MaxProbes times in a row.
void ElectionConnectionManager::onEnd(NodeId peer, const ConnectionPtr& stream) {
    if (m_peers.at(peer).stream != stream) return;
    const bool hasReceived = m_peers.at(peer).hasReceived;
    drop(peer);
    if (!hasReceived) return probeLater(peer);
    m_peers.at(peer).probes = MaxProbes;
    dial(peer);
}

/// Redials the peer after a delay if any attempts remain. The delay is needed because a dying process closes its
/// connections before its listening socket, so an immediate dial can still succeed.
void ElectionConnectionManager::probeLater(NodeId peer) {
    Peer& p = m_peers.at(peer);
    if (p.probes == 0) return;
    --p.probes;
    p.pause = m_transport.startTimer(ProbeInterval, [this, peer] {
        if (!m_peers.at(peer).stream) dial(peer);
    });
}

void ElectionConnectionManager::adoptConnection(NodeId peer, const ConnectionPtr& stream, std::string_view already) {
    drop(peer);
    Peer& p = m_peers.at(peer);
    p.stream = stream;
    p.since = m_transport.now();
    const std::string rest(already);  // copied because start() replaces the callback that may own the bytes
    const std::weak_ptr weak(stream);
    stream->start([this, peer, weak](std::string_view bytes) { onBytes(peer, weak.lock(), bytes); },
                  [this, peer, weak](const std::string&) { onEnd(peer, weak.lock()); });
    stream->setReadPaused(m_faults.isInboundCut(peer));
    stream->setReadDelay(m_faults.delayFrom(peer));
    stream->setDrainedCallback([this, peer] { writeWaiting(peer); });
    m_callbacks.onConnected(peer, nameOf(peer, *stream));
    if (!p.waiting && p.last) p.waiting = QueuedVote{*p.last};
    writeWaiting(peer);
    if (!rest.empty()) onBytes(peer, stream, rest);
}

void ElectionConnectionManager::onBytes(NodeId from, const ConnectionPtr& stream, std::string_view bytes) {
    Peer& p = m_peers.at(from);
    if (p.stream != stream) return;
    p.frames.feed(bytes);
    for (;;) {
        const std::optional<std::string> frame = p.frames.next();
        if (p.frames.isBroken() || (frame && frame->empty())) {
            logLine(LogLevel::Warn, fmt::format("election port, server {}: invalid frame length", from));
            return drop(from);
        }
        if (!frame) return;
        if (const auto n = codec::decodeNotification(*frame)) {
            p.hasReceived = true;
            m_callbacks.onVoteReceived(from, *n);
            if (p.stream != stream) return;
        } else {
            logLine(LogLevel::Warn, fmt::format("election port, server {}: {}", from, n.error().message()));
        }
    }
}

}  // namespace qs::server
