// Manages the connections between Multi-Paxos servers. Each pair of servers has one, on the election port of the server
// with the lower ID. The other server dials it until it succeeds. Both close a connection that has been silent for
// syncLimit ticks. A message for a server without a connection is dropped, which the protocol allows.
#pragma once

#include <set>

#include "engine/protocols/multipaxos/effects.h"
#include "engine/protocols/multipaxos/wire.h"
#include "engine/server/control/link_name.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/net/stream.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

class MeshConnectionManager {
public:
    struct Callbacks {
        /// Receives a message, a ConnectionUp or a ConnectionDown.
        std::function<void(multipaxos::Input&&)> onInput;
        /// Called when the last frame of a message has been buffered. Messages arrive in the order of these calls.
        std::function<void(NodeId to, std::uint32_t connection, const multipaxos::Message&)> onSent;
        /// Returns false to pause reading until resumePausedConnections() is called.
        std::function<bool()> canReceive;
        std::function<std::uint64_t()> ensembleId;  ///< See multipaxos::ReplicatedState::ensembleId.
        /// Requests a call to flush().
        std::function<void()> flushSoon;
    };

    MeshConnectionManager(asio::io_context& loop, const config::ZooConfig& config, NodeId self,
                          const LinkFaults& faults, Callbacks callbacks);
    /// Opens the port and starts dialing. Returns an error message, or an empty string on success.
    std::string listen();
    /// Buffers the message until flush().
    void send(NodeId to, const multipaxos::Message& message);
    /// Sends the buffered messages, and disconnects a peer that has fallen too far behind.
    void flush();
    /// Processes the messages that have waited for Callbacks::canReceive. Returns true if some are still waiting.
    bool resumePausedConnections();
    /// Applies the simulated faults for the link to `peer`. Call this when they change.
    void applyFaults(NodeId peer);
    void resetConnection(NodeId peer);
    /// Returns the name of an open connection in the trace.
    control::LinkName linkNameOf(std::uint32_t connection) const;

private:
    struct Link {
        StreamPtr stream;
        NodeId peer;  ///< On an accepted connection, unset until the first Hello has arrived.
        multipaxos::WireDecoder decoder = {};
        std::optional<multipaxos::SnapshotEncoder> snapshot = {};  ///< The snapshot that is being sent.
        int silentIntervals = 0;                                   ///< The keepalive intervals without received data.
        bool isPaused = false;
    };
    struct Peer {
        std::uint32_t connection = 0;  ///< The connection whose Hello has been accepted, or 0.
        std::unique_ptr<Dialer> dialer = nullptr;
        asio::steady_timer redialTimer;
        std::chrono::milliseconds redialDelay = {};
    };

    void dial(NodeId peer);
    void redialLater(NodeId peer);
    void adopt(const StreamPtr& stream, NodeId dialed);
    void sendHello(Link& link, bool isFirst);
    void processFrames(std::uint32_t connection);
    void onHello(std::uint32_t connection, const multipaxos::Hello& hello);
    void refuse(std::uint32_t connection, const std::string& reason);
    void close(std::uint32_t connection);
    void applyFaults(const Link& link) const;
    void write(Link& link, std::string&& bytes);
    void continueSnapshot(std::uint32_t connection);
    void keepAlive();

    asio::io_context& m_loop;
    const config::ZooConfig& m_config;
    NodeId m_self;
    std::string m_members;  ///< See multipaxos::Hello::members.
    const LinkFaults& m_faults;
    Callbacks m_callbacks;
    std::unique_ptr<Listener> m_listener;
    asio::steady_timer m_keepAliveTimer;
    std::map<NodeId, Peer> m_peers;
    std::map<std::uint32_t, Link> m_links;
    std::uint32_t m_lastConnection = 0;
    std::uint32_t m_lastResumed = 0;
    std::vector<StreamPtr> m_unflushed;
    std::set<std::string> m_loggedRefusals;  ///< A refused peer keeps dialing, but each reason is logged only once.
};

}  // namespace qs::server
