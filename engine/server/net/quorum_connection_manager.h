// Connections between a leader and its learners. Converts between bytes and packets, and assigns an accepted connection
// to a learner by its first packet. Source: ZooKeeper 3.8 LearnerHandler, Learner; zookeeper-protocol.md 3.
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
#include "engine/server/net/members.h"
#include "engine/server/net/stream.h"
#include "engine/server/net/time_slicer.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/zookeeper/codec/quorum_packet.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

class QuorumConnectionManager {
public:
    using OnInput = std::function<void(zab::Input)>;

    QuorumConnectionManager(asio::io_context& loop, const config::ZooConfig& config, const wire::SenderInfo& sender,
                            const Members& members, const LinkFaults& faults, TimeSlicer& timeSlicer, OnInput onInput);
    /// Resolves this server's own quorum address, which can block on a name server. Closes the quorum port if it is
    /// open; setListening() then opens it at the new address. Returns the system's error message; empty: success.
    std::string resolveOwnAddress();
    /// Opens or closes the quorum port. Requires: resolveOwnAddress() has succeeded. Returns the system's error
    /// message; empty: success.
    std::string setListening(bool on);
    void dial(NodeId peer);
    void cancelDial(NodeId peer);
    void close(std::uint32_t connection);
    /// Gathers the packet until flush().
    void send(std::uint32_t connection, const zab::QuorumPacket& packet);
    /// Also breaks the connections of learners that have fallen too far behind.
    void flush();
    /// Goes on with the packets for which the last turn had no time. Returns whether some wait for another one.
    bool resume();
    /// Applies the simulated faults of the link to `peer`. To be called when they have changed.
    void applyFaults(NodeId peer);
    /// Breaks all connections with `peer`.
    void reset(NodeId peer);
    /// The name of a connection in the trace; nullopt: it does not exist, or its learner has not sent its id yet.
    std::optional<control::LinkName> nameOf(std::uint32_t connection) const;

private:
    struct Link {
        NodeId peer;
        StreamPtr stream;
        bool fromLeader = false;  ///< the other end is the leader
        wire::QuorumPacketDecoder packets;
        std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
        std::chrono::steady_clock::time_point lastReceived = since;  ///< time of the last bytes
        /// The introduction of a learner that waits, because another connection of the same learner lives.
        std::optional<zab::QuorumPacket> firstPacket = {};
        std::unique_ptr<codec::SnapshotStream> snapshot = {};  ///< the rest of a snapshot on its way; null: none is
        std::vector<std::string> afterSnapshot = {};           ///< packets that leave after the snapshot, in pieces
        std::size_t maxUnsent = SIZE_MAX;  ///< limit in bytes; initLimit bounds a learner that is not up to date
        bool isPaused = false;             ///< `packets` may hold some that wait for a turn, and nothing is read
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
    /// Limit for the data of a packet in bytes: ZooKeeper's limit, which is twice jute.maxbuffer, or more.
    std::size_t maxPacketBytes() const { return m_config.maxBuffer + std::max(m_config.maxBuffer, MinExtraBytes); }

    static constexpr std::size_t MinExtraBytes = 1U << 20U;

    asio::io_context& m_loop;
    const config::ZooConfig& m_config;
    const wire::SenderInfo& m_sender;
    const Members& m_members;
    const LinkFaults& m_faults;
    TimeSlicer& m_timeSlicer;
    OnInput m_onInput;
    asio::ip::tcp::endpoint m_own;
    std::unique_ptr<Listener> m_listener;
    std::map<NodeId, std::unique_ptr<Dialer>> m_dialers;
    std::set<NodeId> m_parked;  ///< peers to dial as soon as the link to them is no longer cut
    std::map<std::uint32_t, Link> m_links;
    std::vector<StreamPtr> m_unflushed;  ///< streams to be written by flush(), even after close()
    std::deque<std::uint32_t> m_paused;  ///< connections that wait for a turn, the next one first
    tree::TxnPtr m_proposed;  ///< transaction of the last PROPOSAL, which goes to each follower; null after flush()
    std::string m_proposal;   ///< that packet in bytes
    std::uint32_t m_last = 0;
    asio::steady_timer m_admitTimer;  ///< runs while the introduction of a learner waits
};

}  // namespace qs::host
