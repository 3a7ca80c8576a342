// Client connections of a server. Limits their number per address and closes silent ones. The requests of a client that
// does not take its answers wait, and so do those of clients that crowd the server; but whatever a client sends keeps
// its session alive. Clients have turns: between two of them the server does everything else that is due.
// Source: ZooKeeper 3.8 NIOServerCnxnFactory, ZooKeeperServer.shouldThrottle; zookeeper-protocol.md 7.2.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "engine/base/fair_queue.h"
#include "engine/server/control/control_command.h"
#include "engine/server/net/stream.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

class ClientConnectionManager {
public:
    using OnInput = std::function<void(node::Input)>;

    ClientConnectionManager(asio::io_context& loop, const config::ZooConfig& config, OnInput onInput,
                            const node::Replica& replica);
    /// Listens at `at` instead of the earlier address. Returns the system's error message; empty: success. After an
    /// error it listens at the earlier address, unless that cannot be opened again.
    std::string listen(const config::HostPort& at);
    /// Gathers the bytes until flush().
    void send(node::ClientSend&& what);
    /// Closes the connection once the client has accepted everything sent on it, or has taken too long.
    void close(ConnectionId connection);
    void flush();
    /// Gives these clients their next ClientSlice soon, or as soon as they have taken their answers.
    void scheduleSlices(const std::vector<ConnectionId>& clients);
    /// Goes on with the connections that are due. Those for which the Slice has no more time wait for the next round
    /// of the event loop.
    void resume();
    /// Breaks the connection of the session, if there is one.
    void drop(SessionId session);
    /// Simulates a fault between the session's client and this server.
    void setFault(const control::SetClientFault& command);
    /// Numbers of connections since the start or the last resetCounts().
    struct Counts {
        std::uint64_t refused = 0;      ///< beyond maxClientCnxns, or beyond the open files of the process
        std::uint64_t dropped = 0;      ///< the client closed the connection, or it broke
        std::uint64_t sessionless = 0;  ///< no session was asked for in time
    };
    const Counts& counts() const { return m_counts; }
    void resetCounts() { m_counts = {}; }

    /// ReplicaConfig::turn of a server: work that takes about a millisecond.
    static constexpr std::size_t SliceBudget = std::size_t{128} * 1024;

private:
    using Time = std::chrono::steady_clock::time_point;
    struct Link {
        StreamPtr stream;
        Time lastActivity;  ///< when the client last sent something; before the first answer, when it connected
        bool handshakeDone = false;  ///< the server has sent something, so the handshake is over
        bool slow = false;           ///< the requests wait until the client has taken its answers
        bool throttled = false;   ///< the requests wait, because earlier ones wait for the leader while isOverloaded()
        bool needsSlice = false;  ///< the replica has requests that wait for a ClientSlice
        bool awaitsDeferredWork =
            false;                 ///< they wait for the chores before that; see node::Replica::awaitsDeferredWork()
        bool ended = false;        ///< the client has closed the connection; its last requests are still carried out
        bool queued = false;       ///< the connection is in m_resumed
        std::string waiting = {};  ///< bytes that the replica gets later
        std::size_t preHandshakeBytes = 0;  ///< number of bytes that came before the first answer
        std::size_t unsent = 0;             ///< bytes of answers that waited for the client in the last round
        std::size_t backlog = 0;            ///< share in m_backlog
        std::size_t events = 0;             ///< bytes of events that came while `slow`
        std::string handshake = {};         ///< first bytes of a connection whose session is not known yet
        bool isCut = false;                 ///< the client is cut off from this server: its requests wait
        Time slowSince = {};                ///< when `slow` last became true
        /// Moving mean of the time that the replica takes for an input. A newcomer waits behind known modest clients.
        std::chrono::nanoseconds averageCost = std::chrono::microseconds(64);
        int sampleCount = 1;  ///< weight of `averageCost` against the next turn
        bool held() const { return slow || throttled || needsSlice || isCut; }
        /// Whether resume() has something to do for the client.
        bool isDue() const {
            return !slow && !throttled && !isCut && !awaitsDeferredWork && (needsSlice || ended || !waiting.empty());
        }
    };
    /// A fault between a client and this server, and the connections that it concerns. A connection that was given up
    /// stays among them, because its end must not pass a cut.
    struct Fault {
        control::SetClientFault command;
        std::vector<std::weak_ptr<Stream>> streams;
    };

    static bool usesReservedDescriptor(Stream& client);
    bool identifyFaultedSession(Link& link, std::string_view bytes);
    static void attachFault(Link& link, Fault& fault);
    static void apply(const control::SetClientFault& command, Stream& stream);
    void onAccepted(const StreamPtr& stream);
    void refuse(Stream& stream, const std::string& reason);
    void onEnd(ConnectionId connection);
    void markEnded(Link& link);
    void removeConnection(ConnectionId connection);
    void onDrained(ConnectionId connection);
    void setBacklog(Link& link, std::size_t bytes);
    void dropSlowClient(ConnectionId connection, const std::string& unread);
    void enforceBacklogLimit();
    void enforceClosingBytesLimit();
    void enforceClosingCountLimit();
    void onClientData(ConnectionId connection, std::string_view bytes);
    void passToReplica(ConnectionId connection, const node::Input& input);
    bool isOverloaded() const;
    std::chrono::nanoseconds expectedCost(ConnectionId connection, const Link& link) const;
    void resumeLater(ConnectionId connection);
    void resumeSoon();
    void serveConnection(ConnectionId connection, Link& link);
    void closeIdleConnections();
    static bool isReadPaused(const Link& link);

    asio::io_context& m_loop;
    const config::ZooConfig& m_config;
    OnInput m_onInput;
    const node::Replica& m_replica;
    std::unique_ptr<Listener> m_listener;
    asio::steady_timer m_idleTimer;
    Time m_lastIdleCheck;
    asio::steady_timer m_resuming;
    bool m_resumesSoon = false;                      ///< m_resuming runs
    FairQueue m_resumed;                             ///< connections that are due; work is time in ns
    std::chrono::steady_clock::duration m_worked{};  ///< time that the replica has taken for clients since flush()
    std::size_t m_backlog = 0;  ///< bytes of answers that clients have not taken, as of the last answer to each
    std::deque<std::weak_ptr<Stream>> m_closing;  ///< connections that close once the client has taken the rest
    std::size_t m_closingBacklog = 0;             ///< bytes that they have still to send, or more
    std::map<ConnectionId, Link> m_links;
    std::map<SessionId, Fault> m_faults;
    std::map<std::string, int> m_countByAddress;  ///< number of connections from each address
    std::vector<StreamPtr> m_unflushed;           ///< streams to be written by flush(), even after close()
    std::set<ConnectionId> m_throttled;
    std::uint32_t m_last = 0;
    Counts m_counts;
    bool m_loggedRefusal = false;  ///< the log has a line about a refused connection in this Round
};

}  // namespace qs::host
