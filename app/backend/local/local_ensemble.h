// The Local world: an ensemble of server processes on this machine, which this class starts, observes, disturbs and
// ends. Time is real. The trace combines what the servers report on their control channels with the commands executed
// here.
#pragma once

#include <QHostAddress>
#include <QTimer>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <variant>

#include "app/backend/api/ensemble.h"
#include "app/backend/local/answers_in_turn.h"
#include "app/backend/local/held_ports.h"
#include "app/backend/local/local_clients.h"
#include "app/backend/local/outside_names.h"
#include "app/backend/local/process_meter.h"
#include "app/backend/local/server_files.h"
#include "app/backend/local/server_process.h"
#include "engine/invariants/check.h"
#include "engine/server/control/collector.h"
#include "engine/trace/command/client_fault.h"
#include "engine/trace/record/disk_faults.h"

namespace qs::app {

/// The path of quorumscope-replica, which lies in the folder of this program.
QString replicaProgram();

/// Servers that this program configures.
struct OwnServers {
    int voters = 3;
    int observers = 0;
    quint16 clientPort = 2181;  ///< client port of server 1; server N has clientPort + N - 1
    QString folder;             ///< folder of the configurations, data and logs
    QString ownLines;           ///< further lines for every zoo.cfg, see own_lines.h
    bool operator==(const OwnServers&) const = default;
};

struct LocalEnsembleOptions {
    /// ServerSet: servers that exist already; their configurations are used unchanged.
    std::variant<OwnServers, ServerSet> servers;
    QString program = replicaProgram();  ///< path of quorumscope-replica
    bool keepRunning = false;            ///< a background process runs the servers, see kept_ensemble.h
    /// Address of this computer at which clients connect. A ServerSet has its own.
    QHostAddress listen{QHostAddress::LocalHost};
};

/// The folder that holds the configurations of the servers.
QString folderOf(const LocalEnsembleOptions& options);
/// The log file of each server.
std::map<NodeId, QString> logsOf(const LocalEnsembleOptions& options);
/// The members and time limits of an ensemble with these options. Checks and views need them to read its trace. The
/// initLimit and syncLimit are one tick longer than configured.
trace::Setting settingOf(const LocalEnsembleOptions& options);

class LocalEnsemble : public Ensemble {
    Q_OBJECT
public:
    explicit LocalEnsemble(const LocalEnsembleOptions& options);
    ~LocalEnsemble() override;

public slots:
    void start() override;
    void stop() override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    /// The next four functions do nothing: real time cannot be paused, stepped or run to a goal.
    void setPace(const qs::app::Pace&) override {}
    void stepEvent() override {}
    void stepMessage() override {}
    void runUntil(const qs::app::RunGoal&) override {}
    void reportRun(const BilingualText& name) override;
    void setRecording(bool) override {}
    void reportStatus() override;

private:
    using Answer = Result<Text>;

    /// Fills m_entries. False: the servers cannot be started, and portsBusy was emitted.
    bool prepare(const OwnServers& own);
    bool prepare(const ServerSet& set);
    /// The ports of all servers, in the order of their ids. nullopt: a client port is in use or there are not enough
    /// other free ports, and portsBusy was emitted.
    std::optional<std::vector<ServerPorts>> choosePorts(const OwnServers& own);
    /// Starts the process of `server`. Returns an empty string, or why it does not start.
    Text startServer(NodeId server);
    void killServer(NodeId server);
    void holdPorts(NodeId server);
    void onStatus(NodeId server);
    void onTold(NodeId server, const std::string& sections);
    void onEndedByItself(NodeId server, const Text& why);
    void announceEndpoints();
    Answer run(const command::Command& command);
    void accept();
    using Fits = std::function<bool(const ServerProcess&)>;
    using Act = std::function<Text(NodeId, ServerProcess&)>;
    /// Calls `act` for the servers that command::choose() chooses by `selection`, `fits` and `misfit`. `act` returns an
    /// empty string, or what went wrong; the next servers get their call even then. `done`: the words that begin the
    /// answer, like "killed".
    Answer each(const command::Selection& selection, Phrase misfit, Phrase done, const Fits& fits, const Act& act);
    Answer restart(const command::Restart& command);
    Answer disk(const command::DiskFault& command);
    Answer wipe(const command::DiskFault& command);
    /// Cuts or heals the links that the command names, as `cut` says. L: Cut or Heal.
    template <class L>
    Answer changeCuts(const L& command, bool cut);
    Answer healAll();
    Answer delay(const command::Delay& command);
    Answer reset(const command::Reset& command);
    Answer expire(const command::ExpireSession& command);
    Answer startClient(const command::ClientStart& command);
    Answer ask(const command::ClientRequest& command);
    Answer drop(const command::ResetClient& command);
    Answer runRecipe(const command::RunRecipe& command);
    Answer act(const command::ClientAct& command);
    Answer changeFault(const command::CutClient& command);
    Answer changeFault(const command::HealClient& command);
    Answer changeFault(const command::DelayClient& command);
    template <class C>
    Answer changeFaultBy(const C& command);
    Answer nameClient(const command::NameClient& command);
    struct ClientFault : command::ClientFault {
        std::set<SessionId> sessions = {};  ///< sessions that the client has had since the fault began
    };
    void setFault(const std::string& client, const command::ClientFault& fault);
    void orderFault(SessionId session, const command::ClientFault& fault);
    void note(const std::string& client, const command::ClientFault& fault);
    ClientFault faultOf(const std::string& client) const;
    bool knowsClient(const std::string& client) const;
    SessionId sessionOf(const std::string& client) const;
    bool isOpen(SessionId session);
    void followClients(const trace::Batch& batch);
    void startClients();
    void noteGivenUp(const client::NamedAnswer& answer);
    void setCut(const std::pair<NodeId, NodeId>& link, bool cut);
    void setDelay(const std::pair<NodeId, NodeId>& link, VirtualTime by);
    void order(NodeId server, const control::Order& order);
    std::vector<control::Order> ordersFor(NodeId server) const;
    NodeId leader() const;
    command::Standing standing() const;
    /// Writes a record of what has just happened. Its cause is the command that is being executed.
    /// Returns the number by which later records name this record as their cause.
    std::uint64_t write(NodeId server, const trace::Emitted& what);
    void noteOfClient(const recipe::Crew::Note& what);
    void publish(VirtualTime upTo);
    void noteLogs(const trace::Batch& batch);
    void measureRate(std::size_t records);
    void measureUsage();

    const LocalEnsembleOptions m_options;
    const Membership m_membership;
    std::optional<ServerFiles> m_files;  ///< files of the servers; none: this program did not configure the servers
    ServerEntries m_entries;
    struct Server {
        std::unique_ptr<ServerProcess> process;
        ProcessMeter meter;
        HeldPorts ports;          ///< the server's ports, while it is down
        bool alive = false;       ///< whether the server runs, as endpointsChanged last announced
        Zxid lastZxid;            ///< last zxid in the server's history, according to the trace so far
        bool unreadable = false;  ///< the server's trace cannot be decoded, and is ignored until the server restarts
    };
    std::map<NodeId, Server> m_servers;
    std::unique_ptr<LocalClients> m_clients;
    NodeId m_leader;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_delays;
    std::map<NodeId, trace::DiskFaults> m_disks;        ///< disk faults in force, by server
    std::map<std::string, ClientFault> m_clientFaults;  ///< faults in force, by the client's name
    OutsideNames m_outside;
    AnswersInTurn m_answers;
    /// The command that is being executed.
    struct Issued {
        trace::CommandSource source{};
        std::string text;
    };
    Issued m_issued;
    bool m_served = false;  ///< a leader has served at least once
    bool m_ended = false;
    std::unique_ptr<QTimer> m_publishing;
    std::unique_ptr<QTimer> m_capping;
    std::unique_ptr<QTimer> m_measuring;
    control::Collector m_collector;
    std::optional<VirtualTime> m_killedAt;  ///< time of the kill that is being carried out, on the monotonic clock
    std::uint64_t m_cause = 0;              ///< the collector's number of the command that is being executed; 0: none
    check::Suite m_suite;
    VirtualTime m_rateSince;  ///< time at which the present measurement began, on the monotonic clock
    std::size_t m_rateRecords = 0;
};

}  // namespace qs::app
