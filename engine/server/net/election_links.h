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

class ElectionLinks {
public:
    struct Reports {
        std::function<void(NodeId from, const codec::ElectionNotification&)> received;
        std::function<void(NodeId peer)> unreachable;
        /// Votes between this server and `peer` use the connection `link` from now on.
        std::function<void(NodeId peer, control::LinkName link)> connected;
        /// A vote leaves, or `waits` until it can. Returns an id for left() and lost(); 0: votes are not recorded.
        std::function<std::uint64_t(NodeId to, const zab::Notification&, bool waits)> sent;
        std::function<void(std::uint64_t vote)> left;  ///< a vote that waited leaves
        /// A vote that waited counts as lost: a newer one replaced it, or the peer does not listen. If the peer listens
        /// later, the vote that it gets is reported as a new one.
        std::function<void(std::uint64_t vote, trace::DropReason why)> lost;
    };

    ElectionLinks(Transport& transport, const config::ZooConfig& config, const wire::Speaker& speaker,
                  const Members& members, const LinkFaults& faults, Reports reports);
    /// Listens at this server's own election address. Returns the system's error message; empty: success.
    std::string listen();
    /// Takes the peers' addresses from Members again, and lets votes that are sent again name `inForce`. To be called
    /// when the configuration has changed.
    void heedEnsemble(const zab::EnsemblePtr& inForce);
    /// Sends a vote, and dials the peer first if there is no connection.
    void send(NodeId to, const zab::Notification& vote);
    /// Applies the simulated faults of the link to `peer`. To be called when they have changed.
    void heedFaults(NodeId peer);

private:
    struct Waiting {
        zab::Notification vote;
        std::uint64_t name = 0;  ///< id from Reports::sent; 0: none, so Reports::sent is called when the vote leaves
    };
    struct Peer {
        config::HostPort at;
        ConnectionPtr stream;
        std::chrono::microseconds since{};  ///< Transport::now() when votes began to use `stream`
        Transport::Pending dialer;
        std::string in;
        std::optional<Waiting> waiting;         ///< the newest vote that has not left yet
        std::optional<zab::Notification> last;  ///< the last vote that left; sent again on a new connection
        bool heard = false;                     ///< a notification has arrived on `stream`
        int probes = 0;                         ///< number of dials that probeLater() may still make
        Transport::Pending pause;
    };

    void heedMembers();
    void dial(NodeId to);
    void onDialed(NodeId to, const ConnectionPtr& stream);
    void onAccepted(const ConnectionPtr& stream);
    void onGreeting(const ConnectionPtr& stream, const codec::ElectionGreeting& greeting, std::string_view rest);
    bool knows(NodeId peer, const codec::ElectionGreeting& greeting);
    void use(NodeId peer, const ConnectionPtr& stream, std::string_view already);
    void onBytes(NodeId from, const ConnectionPtr& stream, std::string_view bytes);
    void onEnd(NodeId peer, const ConnectionPtr& stream);
    void probeLater(NodeId peer);
    void drop(NodeId peer);
    void wait(NodeId to, const zab::Notification& vote);
    void writeWaiting(NodeId to);
    void giveUp(Waiting& waiting, trace::DropReason why) const;
    void write(NodeId to, const zab::Notification& vote);
    control::LinkName nameOf(NodeId peer, const Connection& stream) const;

    Transport& m_transport;
    const config::ZooConfig& m_config;
    const wire::Speaker& m_speaker;
    const Members& m_members;
    const LinkFaults& m_faults;
    NodeId m_self;
    Reports m_reports;
    std::map<NodeId, Peer> m_peers;
    std::list<ConnectionPtr> m_strangers;  ///< accepted connections without a greeting; oldest first
    std::string m_ownAddress;              ///< this server's election address in its greeting
};

}  // namespace qs::host
