// Manages the connections between a leader and its learners. It encodes and decodes packets, and identifies a learner
// by its first packet. Source: ZooKeeper 3.8 LearnerHandler, Learner; zookeeper-protocol.md 3.
#pragma once

#include <algorithm>
#include <asio/steady_timer.hpp>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/protocols/zab/effects.h"
#include "engine/server/control/link_name.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/net/peer_address_book.h"
#include "engine/server/net/stream.h"
#include "engine/server/net/time_slicer.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/zookeeper/codec/quorum_packet.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

class QuorumConnectionManager {
public:
    using OnInput = std::function<void(zab::Input)>;

    QuorumConnectionManager(asio::io_context& loop, const config::ZooConfig& config, PeerPolicy peerPolicy,
                            const wire::SenderInfo& sender, const PeerAddressBook& members, const LinkFaults& faults,
                            TimeSlicer& timeSlicer, OnInput onInput);
    /// Resolves this server's quorum address, which may block on DNS. Closes the quorum port so that setListening()
    /// reopens it at the new address.
    Result<void> resolveOwnAddress();
    /// Opens or closes the quorum port. resolveOwnAddress() must have succeeded.
    Result<void> setListening(bool on);
    void dial(NodeId peer);
    void cancelDial(NodeId peer);
    void close(std::uint32_t connection);
    /// Buffers the packet until flush().
    void send(std::uint32_t connection, const zab::QuorumPacket& packet);
    /// Sends the buffered packets and disconnects learners that have fallen too far behind.
    void flush();
    /// Processes packets left over from the last time slice. Returns true if some need another slice.
    bool resumePausedConnections();
    /// Applies the simulated faults for the link to `peer`. Call this when they change.
    void applyFaults(NodeId peer);
    /// Resets all connections to `peer`.
    void resetConnections(NodeId peer);
    /// Returns a connection's name in the trace. Requires: the connection exists and its peer is known.
    control::LinkName linkNameOf(std::uint32_t connection) const;

private:
    struct Link {
        NodeId peer;
        StreamPtr stream;
        bool fromLeader = false;  ///< the other end is the leader
        wire::QuorumPacketDecoder packets;
        std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
        std::chrono::steady_clock::time_point lastReceived = since;
        /// The learner's first packet, held while the same learner has another live connection.
        std::optional<zab::QuorumPacket> firstPacket = {};
        std::unique_ptr<codec::SnapshotStream> snapshot = {};  ///< the rest of the snapshot being sent, or null
        std::vector<std::string> afterSnapshot = {};           ///< packets to send after the snapshot, in chunks
        /// Maximum number of unsent bytes before the learner is disconnected. While a learner is synchronizing, the
        /// initLimit timeout applies instead.
        std::size_t maxUnsent = SIZE_MAX;
        bool isPaused = false;  ///< reading is paused, and `packets` may be waiting for a time slice
    };

    void onDialed(NodeId peer, const StreamPtr& stream);
    void onAccepted(const StreamPtr& stream);
    void begin(std::uint32_t connection);
    void applyFaults(const Link& link) const;
    void dropUnidentified();
    void onBytes(std::uint32_t connection, std::string_view bytes);
    void processPackets(std::uint32_t connection);
    bool hasLiveConnection(NodeId learner) const;
    void admitWaitingLearners();
    void admit(std::uint32_t connection, zab::QuorumPacket firstPacket);
    void onEnd(std::uint32_t connection);
    void sendNextSnapshotChunk(std::uint32_t connection);
    /// Returns the maximum packet payload in bytes. It is at least ZooKeeper's limit of twice jute.maxbuffer.
    std::size_t maxPacketBytes() const {
        return m_config.maxBufferBytes + std::max(m_config.maxBufferBytes, MinExtraBytes);
    }

    static constexpr std::size_t MinExtraBytes = 1U << 20U;

    asio::io_context& m_loop;
    const config::ZooConfig& m_config;
    const PeerPolicy m_peerPolicy;
    const wire::SenderInfo& m_sender;
    const PeerAddressBook& m_members;
    const LinkFaults& m_faults;
    TimeSlicer& m_timeSlicer;
    OnInput m_onInput;
    asio::ip::tcp::endpoint m_own;
    std::unique_ptr<Listener> m_listener;
    std::map<NodeId, std::unique_ptr<Dialer>> m_dialers;
    std::set<NodeId> m_parked;  ///< peers to dial once their link is healed
    std::map<std::uint32_t, Link> m_links;
    std::vector<StreamPtr> m_unflushed;  ///< streams that flush() must write, even after close()
    std::deque<std::uint32_t> m_paused;  ///< connections waiting for a time slice, in order
    wire::QuorumPacketEncoder m_encoder;
    std::uint32_t m_last = 0;
    asio::steady_timer m_admitTimer;  ///< runs while a learner is waiting to be admitted
};

}  // namespace qs::server
