// Manages a server's client connections. It limits connections per address and closes idle ones. A client is throttled
// if it does not read its responses or if the server is overloaded, but anything it sends still keeps its session
// alive. Clients are served in time slices, and other due work runs in between.
// Source: ZooKeeper 3.8 NIOServerCnxnFactory, ZooKeeperServer.shouldThrottle; zookeeper-protocol.md 7.2.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "engine/base/fair_queue.h"
#include "engine/server/control/control_command.h"
#include "engine/server/control/trace_queue.h"
#include "engine/server/net/client_link_faults.h"
#include "engine/server/net/closing_connections.h"
#include "engine/server/net/stream.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

class ClientConnectionManager {
public:
    using OnInput = std::function<void(replica::Input)>;
    /// Receives a Phrase::RefusingClient for a connection that exceeds a limit, at most ten times per second.
    using OnRefused = std::function<void(const Text&)>;

    /// Only the clients that `pathListingPolicy` admits may send the words of codec::listsPaths().
    ClientConnectionManager(asio::io_context& loop, const config::ZooConfig& config, PeerPolicy pathListingPolicy,
                            OnInput onInput, OnRefused onRefused, const replica::Replica& replica);
    /// Moves the listener to `at`. On failure, it reopens the
    /// previous address if possible.
    Result<void> listen(const config::HostPort& at);
    /// Buffers the bytes until flush().
    void send(replica::ClientSend&& what);
    /// Closes the connection once the client has received all pending data, or after a timeout.
    void close(ConnectionId connection);
    void flush();
    /// Schedules a time slice (ClientSlice) for each client. The slice runs as soon as the client has read its pending
    /// responses.
    void scheduleClientSlices(const std::vector<ConnectionId>& clients);
    /// Serves the connections that are ready. Those that do not fit in the time slice wait for the next event loop
    /// iteration.
    void serveReadyConnections();
    /// Drops the session's connection, if there is one.
    void dropConnection(SessionId session);
    /// Simulates a fault between the session's client and this server.
    void setFault(const control::SetClientFault& command);
    /// See control::RequireAdmission.
    void requireAdmission() { m_requiresAdmission = true; }
    void requestAdmission(ConnectionId connection) { m_admissionRequests.push_back(connection); }
    /// Returns the connections that have started to wait for admit() since the last call.
    std::vector<ConnectionId> takeAdmissionRequests() { return std::exchange(m_admissionRequests, {}); }
    void admit(ConnectionId connection);
    /// Closes the connection if it is waiting for admit().
    void dropUnadmitted(ConnectionId connection);
    /// While the recorder is behind, each client is served once per call. While it is stalled, new sessions do not wait
    /// for admit().
    void setRecorderState(control::RecorderState state);
    /// Connection counts since startup or the last resetCounts().
    struct ConnectionCounts {
        std::uint64_t refusedConnections = 0;  ///< connections refused because of maxClientCnxns or the open file limit
        std::uint64_t droppedConnections = 0;  ///< connections that failed or were closed by the client
        std::uint64_t sessionlessTimeouts = 0;  ///< connections that timed out before requesting a session
    };
    const ConnectionCounts& counts() const { return m_counts; }
    void resetCounts() { m_counts = {}; }

private:
    using Time = std::chrono::steady_clock::time_point;
    struct Link {
        StreamPtr stream;
        Time lastActivity;  ///< when the client last sent data, or when it connected if the handshake is incomplete
        bool handshakeDone = false;  ///< the server has sent its first response
        bool slow = false;           ///< the client is throttled until it has read its pending responses
        /// True if the client is throttled because the server is overloaded and the client's earlier requests are
        /// waiting for the leader, or because the recorder is behind.
        bool throttled = false;
        bool needsSlice = false;  ///< the replica has requests waiting for a ClientSlice
        /// True if the client's requests are blocked until the replica finishes deferred work. See
        /// replica::Replica::awaitsDeferredWork().
        bool awaitsDeferredWork = false;
        /// The client has closed the connection, but its remaining requests are still processed.
        bool ended = false;
        Phrase closeReason = {};            ///< See replica::ClientClosed::reason.
        bool queued = false;                ///< the connection is in the ready queue, m_resumed
        std::string waiting = {};           ///< input not yet passed to the replica
        std::size_t preHandshakeBytes = 0;  ///< bytes received before the first response
        std::size_t unsent = 0;             ///< unsent response bytes at the last periodic check
        std::size_t backlog = 0;            ///< this connection's share of m_backlog
        std::size_t events = 0;      ///< bytes of watch events queued while the client is not reading its responses
        std::string handshake = {};  ///< first bytes of a connection whose session is not known yet
        bool isCut = false;          ///< the link to the client is cut, so its requests are held
        bool awaitsAdmission = false;
        bool resumesSession = false;  ///< the connect request names a session
        Time slowSince = {};          ///< when the client was last throttled for not reading its responses
        /// Moving average of the replica's processing time per input from this client. The initial value is high enough
        /// to queue a new client behind clients whose requests are known to be cheap.
        std::chrono::nanoseconds averageCost = std::chrono::microseconds(64);
        int sampleCount = 1;  ///< weight of `averageCost` relative to the next sample
        bool held() const { return slow || throttled || needsSlice || isCut || awaitsAdmission; }
        /// Returns true if this client has work that can be done now.
        bool isDue() const {
            return !slow && !throttled && !isCut && !awaitsAdmission && !awaitsDeferredWork &&
                   (needsSlice || ended || !waiting.empty());
        }
    };

    bool inspectConnectRequest(ConnectionId connection, Link& link, std::string_view bytes);
    void refusePathListing(ConnectionId connection, const std::string& word);
    void onAccepted(const StreamPtr& stream);
    void refuse(Stream& stream, const Text& reason, const std::string& warning);
    void onEnd(ConnectionId connection);
    void drop(ConnectionId connection);
    void markEnded(Link& link);
    /// Removes the connection, and notifies the replica.
    void reportClosed(ConnectionId connection, Phrase reason);
    void removeConnection(ConnectionId connection);
    void onDrained(ConnectionId connection);
    void setBacklog(Link& link, std::size_t bytes);
    void dropSlowClient(ConnectionId connection, const std::string& unread);
    void enforceBacklogLimit();
    void onClientData(ConnectionId connection, std::string_view bytes);
    void passToReplica(ConnectionId connection, const replica::Input& input);
    bool isOverloaded() const;
    bool isRecorderBehind() const { return m_recorderState == control::RecorderState::Behind; }
    void resumeThrottledClients();
    std::chrono::nanoseconds expectedCost(ConnectionId connection, const Link& link) const;
    void resumeLater(ConnectionId connection);
    void resumeSoon();
    void serveConnection(ConnectionId connection, Link& link);
    void closeIdleConnections();
    static bool isReadPaused(const Link& link);

    asio::io_context& m_loop;
    const config::ZooConfig& m_config;
    const PeerPolicy m_pathListingPolicy;
    OnInput m_onInput;
    OnRefused m_onRefused;
    const replica::Replica& m_replica;
    std::unique_ptr<Listener> m_listener;
    asio::steady_timer m_idleTimer;
    Time m_lastIdleCheck;
    asio::steady_timer m_resuming;
    bool m_resumesSoon = false;  ///< the timer that serves the ready connections (m_resuming) is running
    FairQueue m_resumed;         ///< connections that are ready; work is measured in nanoseconds
    std::chrono::steady_clock::duration m_worked{};  ///< replica time spent on clients since flush()
    std::size_t m_backlog = 0;                       ///< total unsent response bytes, as of each client's last response
    ClosingConnections m_closing;
    std::map<ConnectionId, Link> m_links;
    ClientLinkFaults m_faults;
    std::map<std::string, int> m_countByAddress;  ///< number of connections from each address
    std::vector<StreamPtr> m_unflushed;           ///< streams that flush() must write, even after close()
    std::set<ConnectionId> m_throttled;
    control::RecorderState m_recorderState = control::RecorderState::Current;
    bool m_requiresAdmission = false;
    std::vector<ConnectionId> m_admissionRequests;
    std::uint32_t m_last = 0;
    ConnectionCounts m_counts;
    std::uint64_t m_recentRefusals = 0;  ///< connections refused since the last idle check
};

}  // namespace qs::server
