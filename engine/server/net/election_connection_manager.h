// Manages the election connections. Each pair of servers has one, opened by the server with the higher sid. Only the
// newest pending vote is kept for each peer.
// Source: ZooKeeper 3.8 QuorumCnxManager; zookeeper-protocol.md 4.1.
#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>

#include "engine/server/control/link_name.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/net/peer_address_book.h"
#include "engine/server/net/transport.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/zookeeper/codec/frame.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

class ElectionConnectionManager {
public:
    struct Callbacks {
        std::function<void(NodeId from, const codec::ElectionNotification&)> onVoteReceived;
        std::function<void(NodeId peer)> onPeerUnreachable;
        /// Called when votes between this server and `peer` switch to the connection `link`.
        std::function<void(NodeId peer, control::LinkName link)> onConnected;
        /// Called when a vote is sent, or queued if `queued` is true. Returns an ID that identifies the vote in later
        /// callbacks, or 0 if votes are not recorded.
        std::function<std::uint64_t(NodeId to, const zab::Notification&, bool queued)> onVoteSent;
        std::function<void(std::uint64_t vote)> onVoteReleased;  ///< called when a queued vote is sent
        /// Called when a queued vote is dropped because it was superseded or the peer is down. If the vote is sent
        /// after the peer comes back, it is reported as a new vote.
        std::function<void(std::uint64_t vote, trace::DropReason reason)> onVoteDropped;
    };

    ElectionConnectionManager(Transport& transport, const config::ZooConfig& config, const wire::SenderInfo& sender,
                              const PeerAddressBook& members, const LinkFaults& faults, Callbacks callbacks);
    /// Listens on this server's election address.
    Result<void> listen();
    /// Reloads the peer addresses from PeerAddressBook, and makes resent votes carry the configuration `active`. Call
    /// this after a configuration change.
    void updateEnsemble(const zab::EnsemblePtr& active);
    /// Sends a vote, and dials the peer first if there is no connection.
    void send(NodeId to, const zab::Notification& vote);
    /// Applies the simulated faults for the link to `peer`. Call this when they change.
    void applyFaults(NodeId peer);

private:
    struct QueuedVote {
        zab::Notification vote;
        std::uint64_t traceId = 0;  ///< ID of the vote in the trace; if 0, the vote is reported when it is sent
    };
    struct Peer {
        config::HostPort at;
        ConnectionPtr stream;
        /// Transport::now() at the time when `stream` became the active connection.
        std::chrono::microseconds since{};
        Transport::OperationHandle dialer;
        codec::FrameReader frames{codec::MaxNotificationBytes};
        std::optional<QueuedVote> waiting;      ///< the newest unsent vote
        std::optional<zab::Notification> last;  ///< the last vote sent; resent on a new connection
        bool hasReceived = false;               ///< a notification has arrived on `stream`
        int probes = 0;                         ///< number of redial attempts left; see probeLater()
        Transport::OperationHandle pause;
    };

    void updateAddresses();
    void dial(NodeId to);
    void onDialed(NodeId to, const ConnectionPtr& stream);
    void onAccepted(const ConnectionPtr& stream);
    void onHandshake(const ConnectionPtr& stream, const codec::ElectionHandshake& handshake, std::string_view rest);
    bool acceptsPeer(NodeId peer, const codec::ElectionHandshake& handshake);
    void adoptConnection(NodeId peer, const ConnectionPtr& stream, std::string_view already);
    void onBytes(NodeId from, const ConnectionPtr& stream, std::string_view bytes);
    void onEnd(NodeId peer, const ConnectionPtr& stream);
    void probeLater(NodeId peer);
    void drop(NodeId peer);
    void queueVote(NodeId to, const zab::Notification& vote);
    void writeWaiting(NodeId to);
    void reportDropped(QueuedVote& waiting, trace::DropReason reason) const;
    void write(NodeId to, const zab::Notification& vote);
    control::LinkName nameOf(NodeId peer, const Connection& stream) const;

    Transport& m_transport;
    const config::ZooConfig& m_config;
    const wire::SenderInfo& m_sender;
    const PeerAddressBook& m_members;
    const LinkFaults& m_faults;
    NodeId m_self;
    Callbacks m_callbacks;
    std::map<NodeId, Peer> m_peers;
    std::list<ConnectionPtr> m_unidentified;  ///< accepted connections that have not sent a handshake, oldest first
    std::string m_ownAddress;                 ///< the election address sent in this server's handshake
};

}  // namespace qs::server
