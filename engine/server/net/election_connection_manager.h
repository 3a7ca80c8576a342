// Connections of the election port: one for each pair of servers, dialled by the server with the larger sid. Of the
// votes that wait for a peer, only the newest is kept.
// Source: ZooKeeper 3.8 QuorumCnxManager; zookeeper-protocol.md 4.1.
#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>

#include "engine/server/control/link_name.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/net/members.h"
#include "engine/server/net/transport.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

class ElectionConnectionManager {
public:
    struct Callbacks {
        std::function<void(NodeId from, const codec::ElectionNotification&)> received;
        std::function<void(NodeId peer)> unreachable;
        /// Votes between this server and `peer` use the connection `link` from now on.
        std::function<void(NodeId peer, control::LinkName link)> connected;
        /// A vote leaves, or `waits` until it can. Returns an id for released() and dropped(); 0: votes are not
        /// recorded.
        std::function<std::uint64_t(NodeId to, const zab::Notification&, bool queued)> sent;
        std::function<void(std::uint64_t vote)> released;  ///< a vote that waited leaves
        /// A vote that waited counts as lost: a newer one replaced it, or the peer does not listen. If the peer listens
        /// later, the vote that it gets is reported as a new one.
        std::function<void(std::uint64_t vote, trace::DropReason reason)> dropped;
    };

    ElectionConnectionManager(Transport& transport, const config::ZooConfig& config, const wire::SenderInfo& sender,
                              const Members& members, const LinkFaults& faults, Callbacks callbacks);
    /// Listens at this server's own election address. Returns the system's error message; empty: success.
    std::string listen();
    /// Takes the peers' addresses from Members again, and lets votes that are sent again name `active`. To be called
    /// when the configuration has changed.
    void updateEnsemble(const zab::EnsemblePtr& active);
    /// Sends a vote, and dials the peer first if there is no connection.
    void send(NodeId to, const zab::Notification& vote);
    /// Applies the simulated faults of the link to `peer`. To be called when they have changed.
    void applyFaults(NodeId peer);

private:
    struct QueuedVote {
        zab::Notification vote;
        std::uint64_t traceId =
            0;  ///< id from Callbacks::sent; 0: none, so Callbacks::sent is called when the vote leaves
    };
    struct Peer {
        config::HostPort at;
        ConnectionPtr stream;
        std::chrono::microseconds since{};  ///< Transport::now() when votes began to use `stream`
        Transport::Pending dialer;
        std::string in;
        std::optional<QueuedVote> waiting;      ///< the newest vote that has not left yet
        std::optional<zab::Notification> last;  ///< the last vote that left; sent again on a new connection
        bool hasReceived = false;               ///< a notification has arrived on `stream`
        int probes = 0;                         ///< number of dials that probeLater() may still make
        Transport::Pending pause;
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
    const Members& m_members;
    const LinkFaults& m_faults;
    NodeId m_self;
    Callbacks m_callbacks;
    std::map<NodeId, Peer> m_peers;
    std::list<ConnectionPtr> m_unidentified;  ///< accepted connections without a greeting; oldest first
    std::string m_ownAddress;                 ///< this server's election address in its greeting
};

}  // namespace qs::host
