// A complete ZooKeeper server without I/O. It exchanges bytes with clients and typed messages with other replicas. A
// copy of a replica is a checkpoint. Source: ZooKeeper 3.8.6 QuorumZooKeeperServer and its request processors;
// zookeeper-protocol.md 2, 7 and 8.
//
// Replica dispatches each input to one of its components. ClientConnections decodes a request and passes it to ReadPath
// or WritePath. WritePath submits a write to Replication, which runs the protocol and delivers the resulting
// transaction to WatchManager, SessionManager and WritePath. ClientConnections then sends the replies in request order.
//
// "Hunt 2.3" cites a section of Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free coordination for Internet-scale
// systems", USENIX ATC 2010. Skip each statement that tests QS_MUTANT. It is a deliberate bug, which proves that a
// checker works.
#pragma once

#include "engine/server/replica/access_control.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/read_path.h"
#include "engine/server/replica/request_log_replication.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/watch_manager.h"
#include "engine/server/replica/write_path.h"
#include "engine/server/replica/zab_replication.h"

namespace qs::replica {

template <class... Consensus>
using ReplicationWith = std::variant<ZabReplication, RequestLogReplication<Consensus>...>;
using AnyReplication = registry::WithConsensusModules<ReplicationWith>;

class Replica {
public:
    /// `now` is the start time of the process.
    Replica(const ReplicaConfig& config, AnyReplication&& replication, VirtualTime now);
    /// Creates a replica that runs ZAB.
    Replica(const ReplicaConfig& config, const zab::DurableState& durable, VirtualTime now);

    void start(Effects& out);
    void step(const Input& input, VirtualTime now, Effects& out);

    /// Sets the wall clock. `ms` is its value at virtual time 0, in ms since 1970.
    void setClockOrigin(std::int64_t ms) { m_config.clockOriginMs = ms; }
    /// Applies to the requests that arrive from now on. Does nothing if tracing is off.
    void setTracesAllReads(bool on) {
        if (m_config.traceLevel == trace::TraceLevel::Off) return;
        m_config.traceLevel = on ? trace::TraceLevel::Full : trace::TraceLevel::Protocol;
    }

    NodeId id() const { return m_config.peer.self; }
    /// Requires: the replica runs ZAB.
    const zab::Peer& peer() const { return std::get<ZabReplication>(m_replication).peer(); }
    /// Requires: the replica runs this consensus module.
    template <class Consensus>
    const typename Consensus::Peer& peerOf() const {
        return std::get<RequestLogReplication<Consensus>>(m_replication).peer();
    }
    const AnyReplication& anyReplication() const { return m_replication; }
    const Replication& replication() const {
        return std::visit([](const Replication& each) -> const Replication& { return each; }, m_replication);
    }
    const tree::Tree& tree() const { return replication().tree(); }
    bool acceptsLearners() const { return replication().acceptsLearners(); }
    bool serving() const { return replication().isServing(); }
    /// The number of client requests that have no reply yet.
    std::size_t outstandingRequestCount() const { return m_connections.outstandingRequestCount(); }
    /// The memory that the outstanding requests may occupy, here and on other servers.
    std::size_t outstandingBytes() const { return m_connections.outstandingBytes(); }
    /// The number of bytes received on the connection and not yet decoded.
    std::size_t unreadBytes(ConnectionId connection) const;
    /// Whether the next reply on the connection waits for the leader.
    bool awaitsLeader(ConnectionId connection) const;
    /// Returns the connections that were paused in the last step and need another time slice (ClientSlice).
    const std::vector<ConnectionId>& yieldedConnections() const { return m_connections.yieldedConnections(); }
    /// Makes the matching requests wait for an AdmitRequest.
    void holdRequests(const RequestPattern& pattern) { m_connections.holdRequests(pattern); }
    /// Returns the connections whose RequestGate has held a request or has shut in the last step.
    const std::vector<ConnectionId>& gatedConnections() const { return m_connections.gatedConnections(); }
    /// Returns true if the connection is waiting for deferred work to complete its long read or admit its write. A
    /// ClientSlice for it has no effect until yieldedConnections() lists it again.
    bool awaitsDeferredWork(ConnectionId connection) const;
    /// Returns true if there is deferred work, which runs on a ClientSlice that names no connection. Deferred work
    /// includes long reads, delayed writes, long transactions, watch events, expired sessions, the container scan and
    /// freeing the watches of closed connections.
    bool hasDeferredWork() const;
    /// Whether the transaction has more changes than fit into one time slice. Requires: the replica runs ZAB.
    bool isLongTxn(const tree::Txn& txn) const {
        return std::get<ZabReplication>(m_replication).isLongTxn(txn, m_budget);
    }
    /// Returns true if deferred work should finish before the next commit. The driver then delays any input that could
    /// cause a commit. Otherwise, the commit would have to do all the deferred work in one step, or would add to the
    /// buffered watch events.
    bool isPreparingCommit() const {
        return m_watches.hasPendingEvents() || replication().isPreparingCommit(m_budget) || m_reads.isBlockingCommits();
    }
    /// Returns true if the writes of all clients are waiting for deferred work.
    bool areWritesDelayed() const { return replication().isPreparingProposal() || isPreparingCommit(); }
    /// Returns the session's connection to this server, or a null id if there is none.
    ConnectionId connectionOf(SessionId session) const { return m_sessions.connectionOf(session); }
    /// Returns the session timeout of the connection, or SessionlessTimeout if it has no session.
    VirtualTime idleTimeout(ConnectionId connection) const;
    /// Returns the response to the four-letter word in an EnvironmentRequest. For mntr, returns only the process
    /// metrics.
    std::string formatAdminResponse(std::string_view word, const ProcessEnvironment& environment) const {
        return AdminCommands::formatEnvironmentResponse(word, environment, m_config, replication().status());
    }
    /// Returns the result of `read(const StepContext&)`, which can inspect all components between two steps.
    template <class Read>
    auto inspect(const Read& read) {
        Effects none;
        return read(context(none));
    }

private:
    StepContext context(Effects& out);
    void beginStep(VirtualTime now);
    template <class Message>
    void stepRequestLog(const request_log::InputOf<Message>& input, StepContext& ctx);
    void runSlice(const ClientSlice& slice, StepContext& ctx);
    void dropNextResponse(SessionId session);
    void reconfigure(const Reconfigure& change, StepContext& ctx);
    void runDeferredWork(StepContext& ctx);

    ReplicaConfig m_config;
    VirtualTime m_now;
    WorkBudget m_budget;
    ServerStatistics m_statistics;
    AnyReplication m_replication;
    ClientConnections m_connections;
    SessionManager m_sessions;
    AccessControl m_access;
    ReadPath m_reads;
    WritePath m_writes;
    WatchManager m_watches;
    AdminCommands m_admin;
};

}  // namespace qs::replica
