// One server process: runs the same node::Replica as the simulator, but on real sockets, a real disk and the monotonic
// clock. One thread runs the event loop; DiskThread writes to the disk on two more.
#pragma once

#include <array>
#include <asio/io_context.hpp>
#include <functional>
#include <memory>

#include "engine/base/result.h"
#include "engine/protocols/common/outbox.h"
#include "engine/server/control/status.h"
#include "engine/server/net/client_links.h"
#include "engine/server/net/election_links.h"
#include "engine/server/net/members.h"
#include "engine/server/net/quorum_links.h"
#include "engine/server/net/replica_timers.h"
#include "engine/server/net/socket_transport.h"
#include "engine/server/net/turns.h"
#include "engine/server/process/commit_stops.h"
#include "engine/server/process/disk_thread.h"
#include "engine/server/process/recorder.h"
#include "engine/server/process/startup_wait.h"
#include "engine/server/replay/input_log.h"

namespace qs::host {

class Server {
public:
    /// The process that started this server: functions that receive the server's reports, and the first orders to the
    /// server. Without a supervisor all members but `inputs` keep their defaults.
    struct Supervisor {
        /// Receives the status whenever role, phase or service has changed. May be empty.
        std::function<void(const control::Status&)> status = {};
        /// Receives the sections of the trace (engine/server/control/channel.h) before the messages and answers that
        /// they record leave the process. May be empty if `level` is Off.
        std::function<void(const std::string&)> trace = {};
        trace::Level level = trace::Level::Off;
        std::vector<control::ControlCommand> orders = {};  ///< orders in force from the start
        /// Receives each input of the replica, as a frame of engine/server/replay/input_log.h. May be empty.
        std::function<void(const std::string&)> inputs = {};
    };

    /// The part of the log that start() keeps in memory: the newest transactions, which followers may need, or all
    /// above the snapshot.
    enum class Past : std::uint8_t { Recent, Whole };

    /// Reads the data directory, opens the ports and starts the replica. `self`: the id of this server; 1 if it is
    /// standalone. With a trace, ids must be from 1 to NodeId::MaxTraced, and reconfiguration is disabled, because a
    /// trace describes one fixed ensemble. Errors name the file, address or setting at fault.
    static Result<std::unique_ptr<Server>> start(asio::io_context& loop, config::ZooConfig config, NodeId self,
                                                 Past past, Supervisor supervisor);
    ~Server();
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;

    /// Carries out an order of the supervisor.
    void obey(const control::ControlCommand& command);

    /// The reason why the server has failed and stopped the loop; empty: it has not failed.
    const std::string& failure() const { return m_failure; }
    /// The history with which the server must be started again, because it has stopped the loop for that; nullopt: it
    /// has not.
    std::optional<zab::StartAgain::With> startsAgain() const { return m_startsAgain; }

private:
    using Clock = std::chrono::steady_clock;

    Server(asio::io_context& loop, const config::ZooConfig& config, const node::ReplicaConfig& replica,
           const storage::Recovered& found, Supervisor supervisor, std::unique_ptr<Recorder> recorder);
    std::string listen();
    config::HostPort clientAddress() const;
    void follow(const zab::EnsembleChanged& ensemble);
    void begin(DataDirectory files, storage::Store store);

    void feed(const node::Input& input);
    void record(const zab::Input& input);
    void carryOut(node::Effect& effect);
    void tellSurroundings(const node::EnvironmentRequest& request);
    void transmit(const zab::Send& send);
    void submit(zab::Persist&& persist);
    void onDurable(std::uint64_t id);
    bool reportDurable();
    bool doChores();
    void wakeAt(TimerKind kind, VirtualTime time);
    void keepOtherData();
    void noteStatus();
    void flushSoon();
    void flush();
    void flushTrace();
    void saveSnapshotWhenDue();
    void fail(const std::string& why);
    VirtualTime now() const;

    asio::io_context& m_loop;
    Readiness& m_readiness;
    const config::ZooConfig m_config;
    const Clock::time_point m_begin;
    std::int64_t m_originMs = 0;       ///< m_begin by the wall clock, which may be set at any time
    std::int64_t m_originReadMs = -1;  ///< now() when m_originMs was read, as it is once a millisecond
    wire::Speaker m_speaker;
    Members m_members;
    node::Replica m_replica;
    ReplicaTimers m_timers;
    std::array<std::optional<asio::steady_timer>, ReplicaTimers::Count> m_wakeUps;
    ClientLinks m_clients;
    Turns m_turns;
    LinkFaults m_faults;
    StartupWait m_startupWait;
    SocketTransport m_electionPort;
    std::unique_ptr<ElectionLinks> m_election;
    std::unique_ptr<QuorumLinks> m_quorum;
    std::unique_ptr<DiskThread> m_disk;   ///< null until begin()
    std::vector<zab::Persist> m_ordered;  ///< persists that the disk thread has not received yet
    machine::Outbox<zab::PeerMessage> m_outbox;
    std::uint64_t m_durable = 0;  ///< id of the last persist that is durable; the replica may not know it yet
    CommitStops m_stops{ClientLinks::Turn};
    std::size_t m_sinceSnapshot = 0;
    bool m_flushing = false;
    control::Status m_status;
    bool m_holdsOther = false;    ///< the log says that this server holds other data than the leader
    bool m_saidStranger = false;  ///< the log says that the data belongs to another ensemble
    Supervisor m_supervisor;
    std::unique_ptr<Recorder> m_recorder;        ///< writes the trace; null: there is no trace
    std::unique_ptr<replay::Begin> m_beginning;  ///< first frame for Supervisor::inputs; null after begin()
    std::string m_failure;
    std::optional<zab::StartAgain::With> m_startsAgain;
    node::Effects m_effects;  ///< an empty buffer, kept for its memory
};

}  // namespace qs::host
