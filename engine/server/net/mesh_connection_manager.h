// Manages the connections between servers with a request log. Each pair of servers has one, on the election port of the
// server with the lower ID. The other server dials it until it succeeds. Both close a connection that has been silent
// for syncLimit ticks.
#pragma once

#include <set>

#include "engine/protocols/request_log/wire.h"
#include "engine/server/control/link_name.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/net/stream.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

class MeshConnectionManager {
public:
    struct Callbacks {
        std::function<void(const protocols::ConnectionUp&)> onConnectionUp;
        std::function<void(const protocols::ConnectionDown&)> onConnectionDown;
        /// Decodes and handles a message. If that fails, the connection is refused.
        std::function<Result<void>(std::uint32_t connection, const request_log::MessageFrame&)> onMessage;
        std::function<void(NodeId from, std::uint32_t connection, request_log::Snapshot&&)> onSnapshot;
        /// Called when the last frame of a snapshot has been buffered. It arrives after the messages sent until then.
        std::function<void(NodeId to, std::uint32_t connection, const request_log::Snapshot&)> onSnapshotSent;
        /// Returns false to pause reading until resumePausedConnections() is called.
        std::function<bool()> canReceive;
        std::function<std::uint64_t()> ensembleId;  ///< See request_log::ReplicatedState::ensembleId.
        /// Requests a call to flush().
        std::function<void()> flushSoon;
    };

    MeshConnectionManager(asio::io_context& loop, const config::ZooConfig& config, PeerPolicy peerPolicy, NodeId self,
                          const request_log::Formats& formats, const LinkFaults& faults, Callbacks callbacks);
    /// Opens the port and starts dialing.
    Result<void> listen();
    /// Returns the open connection to `peer`, or 0 if there is none.
    std::uint32_t connectionTo(NodeId peer) const;
    /// Buffers the frame until flush().
    void send(std::uint32_t connection, std::string&& frame) { write(m_links.at(connection), std::move(frame)); }
    /// Starts to send the snapshot, unless the connection is already sending one.
    void sendSnapshot(std::uint32_t connection, const request_log::Snapshot& snapshot);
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
        request_log::WireDecoder decoder;
        std::optional<request_log::SnapshotEncoder> snapshot = {};  ///< The snapshot that is being sent.
        int silentIntervals = 0;                                    ///< The keepalive intervals without received data.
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
    void onHello(std::uint32_t connection, const request_log::Hello& hello);
    void refuse(std::uint32_t connection, const std::string& reason);
    void close(std::uint32_t connection);
    void applyFaults(const Link& link) const;
    void write(Link& link, std::string&& bytes);
    void continueSnapshot(std::uint32_t connection);
    void keepAlive();

    asio::io_context& m_loop;
    const config::ZooConfig& m_config;
    const PeerPolicy m_peerPolicy;
    NodeId m_self;
    const request_log::Formats& m_formats;
    std::string m_members;  ///< See request_log::Hello::members.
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
