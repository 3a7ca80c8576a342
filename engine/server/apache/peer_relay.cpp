#include "engine/server/apache/peer_relay.h"

#include "engine/base/phrases.h"
#include "engine/server/apache/addresses.h"

namespace qs::apache {

namespace {

/// Set in the byte that names the dialing server. The first byte of common protocols does not have this bit.
constexpr unsigned IdMark = 0x80;
/// See ElectionRelay::readHandshake().
constexpr const char* WildcardAddress = "0.0.0.0:1";

}  // namespace

PeerRelay::PeerRelay(const ProxyContext& context, const Setup& setup)
    : Relay(context, setup.dialedPeer ? Server : Remote, setup.accepted, true),
      m_onOpened(setup.onOpened),
      m_isAnonymous(setup.isAnonymous),
      m_faults(setup.faults),
      m_dialedPort(setup.dialedPort),
      m_peer(setup.dialedPeer) {
    if (isOutgoing()) m_waitingSince = std::chrono::steady_clock::now();
}

void PeerRelay::applyFaults() {
    if (isClosed() || !m_peer) return;
    if (m_waitingSince && !m_faults.blocksDialing(m_peer)) {
        m_waitingSince.reset();
        // A learner often connects just before its leader listens. It would retry a refused connection, but it gives up
        // the election result if an accepted connection closes (zookeeper-protocol.md 10.4).
        constexpr std::chrono::milliseconds RetryTime{500};
        dial(PublicAddress, m_dialedPort, RetryTime);
    }
    if (!isConnected()) return;
    setRemoteHeld(m_faults.isInboundCut(m_peer));
    stream(Remote).setReadDelay(m_faults.delayFrom(m_peer));
}

void PeerRelay::closeIfBlockedFor(std::chrono::milliseconds timeout) {
    if (m_waitingSince && std::chrono::steady_clock::now() - *m_waitingSince > timeout) close(Remote);
}

void PeerRelay::onConnected() {
    if (!isOutgoing()) return;
    forward(Server, std::string(1, static_cast<char>(m_context.self.value ^ IdMark)));
    applyFaults();
    onOpened(control::LinkName::of(m_context.self, stream(Remote).localPort()));
}

void PeerRelay::onBytes(Side from, std::string_view bytes) {
    if (m_peer || from == Server) return onPayload(from, bytes);
    const NodeId sender{static_cast<std::uint8_t>(static_cast<std::uint8_t>(bytes.front()) ^ IdMark)};
    if (!sender.canBeTraced() || sender == m_context.self) return close(Remote);  // The sender is not a proxy.
    m_peer = sender;
    bytes.remove_prefix(1);
    applyFaults();
    onOpened(control::LinkName::of(m_peer, stream(Remote).peerPort()));
    if (bytes.empty()) return;
    if (m_faults.delayFrom(m_peer).count() > 0) return stream(Remote).redeliverAfterReadDelay(bytes);
    onPayload(from, bytes);
}

void PeerRelay::reportUndecodableFrom(Side from, const std::string& problem) {
    reportUndecodable(makeText<Phrase::UndecodableFromServer>(from == Server ? m_context.self : m_peer, problem));
}

// --- Elections -----------------------------------------------------------------------------------------------------

void ElectionRelay::onOpened(control::LinkName link) {
    if (!carriesVotes()) return;
    m_onOpened(*this);
    m_context.recorder.onElectionConnected(peer(), link);
}

void ElectionRelay::onPayload(Side from, std::string_view bytes) {
    if (m_isAnonymous) return requestConnection();

    const Side dialer = isOutgoing() ? Server : Remote;
    from == dialer&& m_handshake ? readHandshake(from, bytes) : readVotes(from, bytes);
}

/// Asks the peer to connect back, which is all that the server would have sent. No anonymous byte reaches the peer.
void ElectionRelay::requestConnection() {
    if (!m_handshake) return;

    m_handshake.reset();
    forward(Server, codec::encodeElectionHandshake({m_context.self.value, WildcardAddress}));
}

/// Replaces the address in the handshake with a wildcard. The receiver would otherwise connect back to that address and
/// bypass the proxies (zookeeper-protocol.md 10.2).
void ElectionRelay::readHandshake(Side from, std::string_view bytes) {
    std::size_t length = 0;
    const auto handshake = codec::readElectionHandshake(m_handshake->append(bytes), length);
    if (handshake && !*handshake) return;
    const std::string received = *std::exchange(m_handshake, std::nullopt);
    if (handshake) {
        forward(from, codec::encodeElectionHandshake({(*handshake)->sid, WildcardAddress}));
    } else {
        length = 0;
        m_directions.at(from).isOpaque = true;
        reportUndecodableFrom(from, handshake.error().message());
    }
    readVotes(from, std::string_view(received).substr(length));
}

void ElectionRelay::readVotes(Side from, std::string_view bytes) {
    forward(from, bytes);
    auto& [frames, isOpaque] = m_directions.at(from);
    if (isOpaque || !carriesVotes()) return;
    frames.feed(bytes);
    while (const auto frame = frames.next()) {
        const auto notification = codec::decodeNotification(*frame);
        const auto vote = notification ? wire::decodeVote(*notification) : std::nullopt;
        isOpaque = !vote;
        if (isOpaque)
            return reportUndecodableFrom(from, notification ? "invalid vote" : notification.error().message());
        from == Server ? m_context.replica.onVoteSent(peer(), *vote) : m_context.replica.onVoteReceived(peer(), *vote);
    }
    isOpaque = frames.isBroken();
    if (isOpaque) reportUndecodableFrom(from, "invalid frame length");
}

// --- Quorum connections --------------------------------------------------------------------------------------------

namespace {

wire::QuorumPacketDecoder decoderFor(bool fromLeader, const config::ZooConfig& config) {
    // A proposal can be much larger than the request (zookeeper-protocol.md 9.22).
    constexpr std::size_t ExtraBytes = 64UZ << 20U;
    return {fromLeader, config.maxBufferBytes + ExtraBytes, config.extendedTypesEnabled};
}

}  // namespace

QuorumRelay::QuorumRelay(const ProxyContext& context, const Setup& setup, std::uint32_t number)
    : PeerRelay(context, setup),
      m_number(number),
      m_decoders{decoderFor(!isOutgoing(), context.config), decoderFor(isOutgoing(), context.config)} {}

void QuorumRelay::onOpened(control::LinkName link) {
    m_context.recorder.onConnectionOpened(peer(), m_number, link);
}

void QuorumRelay::onPayload(Side from, std::string_view bytes) {
    forward(from, bytes);
    if (m_isOpaque.at(from) || !peer()) return;
    wire::QuorumPacketDecoder& decoder = m_decoders.at(from);
    decoder.feed(bytes);
    while (const auto packet = decoder.next()) {
        m_isSynchronized = m_isSynchronized || std::holds_alternative<zab::UpToDate>(*packet);
        from == Server ? m_context.replica.onPacketSent(peer(), m_number, *packet)
                       : m_context.replica.onPacketReceived(peer(), m_number, *packet);
    }
    m_isOpaque.at(from) = !decoder.errorMessage().empty();
    if (m_isOpaque.at(from)) reportUndecodableFrom(from, decoder.errorMessage());
    sendInjected();
}

void QuorumRelay::inject(const zab::Request& request) {
    m_injected += wire::encodeQuorumPacket(request, false, {});
    sendInjected();
}

void QuorumRelay::sendInjected() {
    if (m_decoders[Remote].isAtPacketBoundary()) forward(Remote, std::exchange(m_injected, {}));
}

void QuorumRelay::onClosed(Side) {
    m_context.recorder.onConnectionClosed(peer(), m_number);
    if (isOutgoing()) {
        m_context.replica.onLeaderLost();
    } else {
        m_context.replica.onLearnerLost(m_number);
    }
}

}  // namespace qs::apache
