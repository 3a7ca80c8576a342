// A server process. It runs the same node::Replica as the simulator, but with real sockets, a real disk and the
// monotonic clock. One thread runs the event loop, and DiskThread uses two more.
#pragma once

#include <array>
#include <asio/io_context.hpp>
#include <functional>
#include <memory>

#include "engine/base/result.h"
#include "engine/protocols/common/outbox.h"
#include "engine/server/control/status.h"
#include "engine/server/net/client_connection_manager.h"
#include "engine/server/net/election_connection_manager.h"
#include "engine/server/net/peer_address_book.h"
#include "engine/server/net/quorum_connection_manager.h"
#include "engine/server/net/replica_timers.h"
#include "engine/server/net/socket_transport.h"
#include "engine/server/net/time_slicer.h"
#include "engine/server/process/commit_batcher.h"
#include "engine/server/process/disk_thread.h"
#include "engine/server/process/startup_election_wait.h"
#include "engine/server/process/trace_recorder.h"
#include "engine/server/replay/input_log.h"

namespace qs::host {

class Server {
public:
    /// Callbacks and initial commands from the process that started this server. Without a supervisor, all members
    /// except `onInputFrame` keep their defaults.
    struct SupervisorHooks {
        /// Receives the status whenever the role, phase or serving state changes. May be empty.
        std::function<void(const control::Status&)> onStatus = {};
        /// Receives trace sections (engine/server/control/channel.h) before the messages and responses they describe
        /// are sent. May be empty if tracing is off.
        std::function<void(const std::string&)> onTrace = {};
        trace::TraceLevel traceLevel = trace::TraceLevel::Off;
        std::vector<control::ControlCommand> startupCommands = {};  ///< applied at startup
        /// Receives each input of the replica, as a frame of engine/server/replay/input_log.h. May be empty.
        std::function<void(const std::string&)> onInputFrame = {};
    };

    /// How much of the log start() keeps in memory: only the newest transactions, which followers may need, or
    /// everything after the snapshot.
    enum class HistoryScope : std::uint8_t { Recent, Whole };

    /// Reads the data directory, opens the ports and starts the replica. `self` is this server's ID, or 1 in standalone
    /// mode. With tracing, IDs must be between 1 and NodeId::MaxTraceableId, and reconfiguration is disabled, because a
    /// trace describes a fixed ensemble. Errors identify the offending file, address or setting.
    static Result<std::unique_ptr<Server>> start(asio::io_context& loop, config::ZooConfig config, NodeId self,
                                                 HistoryScope scope, SupervisorHooks supervisor);
    ~Server();
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;

    /// Executes a control command from the supervisor.
    void executeCommand(const control::ControlCommand& command);

    /// Returns the error that stopped the event loop, or an empty string if the server has not failed.
    const std::string& failureReason() const { return m_failure; }
    /// Returns the history to restart with, or nullopt if the server has not stopped the event loop to request a
    /// restart.
    std::optional<zab::RestartReplica::HistorySource> restartRequest() const { return m_restartRequest; }

private:
    using Clock = std::chrono::steady_clock;

    Server(asio::io_context& loop, const config::ZooConfig& config, const node::ReplicaConfig& replica,
           const storage::RecoveryResult& found, SupervisorHooks supervisor, std::unique_ptr<TraceRecorder> recorder);
    std::string listen();
    config::HostPort clientAddress() const;
    void onEnsembleChanged(const zab::EnsembleChanged& ensemble);
    void begin(DataDirectory files, storage::Store store);

    void feed(const node::Input& input);
    void record(const zab::Input& input);
    void execute(node::Effect& effect);
    void replyWithEnvironment(const node::EnvironmentRequest& request);
    void transmit(const zab::Send& send);
    void submit(zab::Persist&& persist);
    void onDurable(std::uint64_t id);
    bool reportDurable();
    bool runDeferredWork();
    void wakeAt(TimerKind kind, VirtualTime time);
    void backUpDivergedData();
    void updateStatus();
    void flushSoon();
    void flush();
    void flushTrace();
    void saveSnapshotWhenDue();
    void fail(const std::string& reason);
    VirtualTime now() const;

    asio::io_context& m_loop;
    ReadPoller& m_poller;
    const config::ZooConfig m_config;
    const Clock::time_point m_begin;
    std::int64_t m_originMs = 0;  ///< wall clock time of m_begin; changes if the wall clock is set
    /// Value of now() when m_originMs was last refreshed; refreshed at most once per millisecond.
    std::int64_t m_originReadMs = -1;
    wire::SenderInfo m_sender;
    PeerAddressBook m_members;
    node::Replica m_replica;
    ReplicaTimers m_timers;
    std::array<std::optional<asio::steady_timer>, ReplicaTimers::TimerCount> m_wakeUps;
    ClientConnectionManager m_clients;
    TimeSlicer m_timeSlicer;
    LinkFaults m_faults;
    StartupElectionWait m_startupWait;
    SocketTransport m_electionPort;
    std::unique_ptr<ElectionConnectionManager> m_election;
    std::unique_ptr<QuorumConnectionManager> m_quorum;
    std::unique_ptr<DiskThread> m_disk;           ///< null until begin()
    std::vector<zab::Persist> m_pendingPersists;  ///< disk writes not yet submitted to the disk thread
    machine::Outbox<zab::PeerMessage> m_outbox;
    std::uint64_t m_durable = 0;  ///< ID of the last durable disk write, which the replica may not know about yet
    CommitBatcher m_commitBatcher{ClientConnectionManager::SliceBudget};
    std::size_t m_sinceSnapshot = 0;
    bool m_flushing = false;
    control::Status m_status;
    bool m_loggedDivergence = false;   ///< the current divergence from the leader has been logged
    bool m_loggedForeignData = false;  ///< the ensemble ID mismatch has been logged
    SupervisorHooks m_supervisor;
    std::unique_ptr<TraceRecorder> m_recorder;                 ///< null if tracing is off
    std::unique_ptr<replay::InputLogHeader> m_inputLogHeader;  ///< first frame of the input log; null after begin()
    std::string m_failure;
    std::optional<zab::RestartReplica::HistorySource> m_restartRequest;
    node::Effects m_effects;  ///< empty buffer, reused to avoid allocations
};

}  // namespace qs::host
