// A server process. It runs the same replica::Replica as the simulator, but with real sockets, a real disk and the
// monotonic clock. One thread runs the event loop, and DiskThread uses two more. This class handles clients, timers,
// the trace and the supervisor. ZabServer and RequestLogServer add the peer connections and the files.
#pragma once

#include <array>
#include <asio/io_context.hpp>
#include <functional>
#include <memory>

#include "engine/base/result.h"
#include "engine/server/control/status.h"
#include "engine/server/net/client_connection_manager.h"
#include "engine/server/net/link_faults.h"
#include "engine/server/net/peer_address_book.h"
#include "engine/server/net/replica_timers.h"
#include "engine/server/net/time_slicer.h"
#include "engine/server/program/disk_thread.h"
#include "engine/server/program/expiry_log.h"
#include "engine/server/program/log_throttle.h"
#include "engine/server/program/monitoring.h"
#include "engine/server/program/trace_sender.h"

namespace qs::server {

class Server {
public:
    /// Callbacks and initial commands from the process that started this server. Without a supervisor, all members
    /// keep their defaults.
    struct SupervisorHooks {
        /// Receives the status whenever the role, phase or serving state changes. May be empty.
        std::function<void(const control::Status&)> onStatus = {};
        /// Receives the trace before the messages and responses that it describes are sent. Null if tracing is off.
        std::unique_ptr<control::TraceQueue> traceQueue = {};
        std::function<void()> onTraceEnded = {};  ///< See control::Untraced. May be empty if tracing is off.
        /// Executes control commands for as long as its argument returns true. May be empty if tracing is off.
        std::function<void(const std::function<bool()>&)> pause = {};
        trace::TraceLevel traceLevel = trace::TraceLevel::Off;
        std::vector<control::ControlCommand> startupCommands = {};  ///< applied at startup
        std::function<void(ConnectionId)> requestAdmission = {};    ///< See control::RequireAdmission.
        /// Who may act as a server of the ensemble, and list paths regardless of ACLs.
        PeerPolicy peerPolicy = PeerPolicy::Anyone;
    };

    /// How much of the log a ZAB server keeps in memory: only the newest transactions, which followers may need, or
    /// everything after the snapshot.
    enum class HistoryScope : std::uint8_t { Recent, Whole };

    /// Reads the data directory, opens the ports and starts the replica. `self` is this server's ID, or 1 in standalone
    /// mode. With tracing, IDs must be between 1 and NodeId::MaxTraceableId, and only the supervisor can change the
    /// membership. Errors identify the offending file, address or setting.
    static Result<std::unique_ptr<Server>> start(asio::io_context& loop, config::ZooConfig config, NodeId self,
                                                 HistoryScope scope, SupervisorHooks supervisor);
    virtual ~Server();
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;

    /// Executes a control command from the supervisor.
    void executeCommand(const control::ControlCommand& command);
    /// Passes the records so far to the supervisor.
    void flushTrace();

    /// Returns the error that stopped the event loop, or an empty string if the server has not failed.
    const std::string& failureReason() const { return m_failure; }
    /// Returns true if the server has stopped the event loop in order to restart with HistoryScope::Whole.
    bool requestsRestart() const { return m_requestsRestart; }

protected:
    /// What start() has prepared for either protocol.
    struct Startup {
        asio::io_context& loop;
        config::ZooConfig config;
        const replica::ReplicaConfig replica;
        DataDirectory files;
        SupervisorHooks supervisor;
        std::unique_ptr<TraceRecorder> recorder;  ///< null if tracing is off
    };

    /// Takes the supervisor and the recorder from `startup`.
    Server(Startup& startup, replica::Replica&& replica);
    /// Opens the peer, client and HTTP ports.
    Result<void> listen();
    /// Prefixes the error of `result`, if any, with the address.
    static Result<void> errorAt(const config::HostPort& address, const Result<void>& result);
    config::HostPort clientAddress() const;
    DiskWriter::Callbacks diskCallbacks();
    /// Starts the replica. disk() must be available.
    void begin();
    /// Steps the replica and executes its effects. The caller records a protocol's input in the trace first.
    void feed(const replica::Input& input);
    void flushSoon();
    void fail(const std::string& reason);
    /// Returns `result`. If it is an error, also records it as a failure of the disk.
    Result<void> failIfError(const Result<void>& result);
    VirtualTime now() const;

    asio::io_context& m_loop;
    const config::ZooConfig m_config;
    PeerAddressBook m_members;
    replica::Replica m_replica;
    ClientConnectionManager m_clients;
    TimeSlicer m_timeSlicer;
    LinkFaults m_faults;
    std::uint64_t m_durable = 0;  ///< ID of the last durable disk write, which the replica may not know about yet
    SupervisorHooks m_supervisor;
    std::unique_ptr<TraceRecorder> m_recorder;  ///< null if tracing is off
    bool m_requestsRestart = false;

private:
    using Clock = std::chrono::steady_clock;

    /// Called only in an ensemble.
    virtual Result<void> listenForPeers() = 0;
    virtual void applyLinkFaults(NodeId peer) = 0;
    virtual void resetConnections(NodeId peer) = 0;
    /// Processes the peer messages that are left over from the last time slice. Returns true if more remain.
    virtual bool resumePausedConnections() = 0;
    virtual DiskWriter& disk() = 0;
    /// Reports the disk writes up to m_durable to the replica until the time slice is used up. Returns true if more
    /// remain.
    virtual bool reportDurable() = 0;
    virtual void onTimerFired(TimerKind timer) = 0;
    /// Executes an effect that concerns the peers or the disk.
    virtual void executeProtocolEffect(replica::Effect& effect) = 0;
    /// Called after every step. Returns the protocol's status.
    virtual control::Status afterStep() = 0;
    /// Returns what the log says about a new status after its role and phase, such as ", leader 2, epoch 3".
    virtual std::string describeProgress(const control::Status& status) const = 0;
    /// Submits the buffered disk writes and sends the buffered peer messages.
    virtual void flushProtocol() = 0;

    void execute(replica::Effect& effect);
    void logEvent(const trace::EmittedEvent& emitted);
    void traceNotice(const Text& notice);
    void logSlowSync(const std::string& file, std::chrono::milliseconds duration);
    replica::ProcessEnvironment processEnvironment();
    HttpServer::Handler httpHandler(std::optional<HttpResponse> (*respond)(std::string_view, const MonitoredServer&));
    void replyWithEnvironment(const replica::EnvironmentRequest& request);
    bool runDeferredWork();
    void wakeAt(TimerKind kind, VirtualTime time);
    void updateStatus();
    void flush();
    void pauseAtTrigger();
    TraceSender::Callbacks traceCallbacks();

    ReadPoller& m_poller;
    const Clock::time_point m_begin;
    std::int64_t m_originMs = 0;  ///< wall clock time of m_begin; changes if the wall clock is set
    /// Value of now() when m_originMs was last refreshed; refreshed at most once per millisecond.
    std::int64_t m_originReadMs = -1;
    ReplicaTimers m_timers;
    std::array<std::optional<asio::steady_timer>, ReplicaTimers::TimerCount> m_wakeUps;
    HttpServer m_adminServer;
    HttpServer m_metricsServer;
    std::optional<TraceSender> m_traceSender;  ///< unset if tracing is off
    bool m_flushing = false;
    bool m_isPaused = false;  ///< a trigger has matched, and the supervisor has not resumed the server yet
    control::Status m_status;
    std::string m_failure;
    LogThrottle m_clientNotices;
    ExpiryLog m_expiryLog{m_recorder != nullptr};
    Clock::time_point m_nextSlowSyncLine;   ///< accessed only by the thread that is writing to the disk
    std::uint64_t m_unloggedSlowSyncs = 0;  ///< likewise
    replica::Effects m_effects;             ///< empty buffer, reused to avoid allocations
};

}  // namespace qs::server
