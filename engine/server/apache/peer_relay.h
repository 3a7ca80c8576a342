// The proxied connections between servers. A connection passes through the proxies of both servers. The dialing proxy
// sends its server's ID as one extra byte, so that the other proxy can apply link faults to any content.
#pragma once

#include "engine/server/apache/relay.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/zookeeper/codec/frame.h"

namespace qs::apache {

class PeerRelay : public Relay {
public:
    struct Setup {
        const server::LinkFaults& faults;
        server::StreamPtr accepted;
        NodeId dialedPeer = {};        ///< Set if this proxy's server opened the connection.
        std::uint16_t dialedPort = 0;  ///< The port of `dialedPeer`.
        /// The connection was closed before its owner was checked, so it may not come from the server.
        bool isAnonymous = false;
        /// Called when the connection starts to carry messages.
        std::function<void(const PeerRelay&)> onOpened = {};
    };

    PeerRelay(const ProxyContext& context, const Setup& setup);

    /// Returns the other server, or a null ID if it is not known yet.
    NodeId peer() const { return m_peer; }
    bool isOutgoing() const { return m_dialedPort != 0; }
    /// Applies the current link faults. An outgoing connection dials its peer as soon as the link allows it.
    void applyFaults();
    /// Closes an outgoing connection that a cut link has blocked for longer than `timeout`.
    void closeIfBlockedFor(std::chrono::milliseconds timeout);

protected:
    virtual void onOpened(control::LinkName link) = 0;
    /// Decodes and forwards ZooKeeper protocol data.
    virtual void onPayload(Side from, std::string_view bytes) = 0;
    void reportUndecodableFrom(Side from, const std::string& problem);

    const std::function<void(const PeerRelay&)> m_onOpened;
    const bool m_isAnonymous;

private:
    void onConnected() final;
    void onBytes(Side from, std::string_view bytes) final;

    const server::LinkFaults& m_faults;
    const std::uint16_t m_dialedPort;
    NodeId m_peer;
    std::optional<std::chrono::steady_clock::time_point> m_waitingSince;  ///< Set until an outgoing connection dials.
};

/// A connection to an election port. Source: zookeeper-protocol.md 4.1 and 4.2.
class ElectionRelay final : public PeerRelay {
public:
    using PeerRelay::PeerRelay;
    /// Whether the connection carries votes. The server with the smaller ID connects only to ask for a connection.
    bool carriesVotes() const { return peer() && isOutgoing() == (m_context.self > peer()); }

private:
    struct Direction {
        codec::FrameReader frames{codec::MaxNotificationBytes};
        bool isOpaque = false;  ///< The bytes cannot be decoded.
    };

    void onOpened(control::LinkName link) override;
    void onPayload(Side from, std::string_view bytes) override;
    void onClosed(Side) override {}
    void requestConnection();
    void readHandshake(Side from, std::string_view bytes);
    void readVotes(Side from, std::string_view bytes);

    std::optional<std::string> m_handshake{std::in_place};  ///< The dialer's bytes, until its handshake is complete.
    std::array<Direction, 2> m_directions;
};

/// A connection from a learner to the leader's quorum port. Source: zookeeper-protocol.md 3.
class QuorumRelay final : public PeerRelay {
public:
    /// `number` identifies the connection in the trace, and must not be 0.
    QuorumRelay(const ProxyContext& context, const Setup& setup, std::uint32_t number);

    /// Whether inject() is possible, because the connection leads from a synchronized learner to this proxy's server.
    bool canInject() const { return !isClosed() && !isOutgoing() && m_isSynchronized && !m_isOpaque[Remote]; }
    /// Sends a request to the leader as if the learner had forwarded it.
    void inject(const zab::Request& request);

private:
    void onOpened(control::LinkName link) override;
    void onPayload(Side from, std::string_view bytes) override;
    void onClosed(Side by) override;
    void sendInjected();

    const std::uint32_t m_number;
    std::array<wire::QuorumPacketDecoder, 2> m_decoders;
    std::array<bool, 2> m_isOpaque{};  ///< The bytes from a side cannot be decoded.
    bool m_isSynchronized = false;     ///< The leader has sent UPTODATE.
    std::string m_injected;            ///< Packets that wait for the end of the learner's current packet.
};

}  // namespace qs::apache
