// The Local world: an ensemble of server processes on this machine, which this class starts, observes, disturbs and
// ends. Time is real. The trace combines what the servers report on their control channels with the commands executed
// here.
#pragma once

#include <QHostAddress>
#include <QTimer>
#include <map>
#include <optional>
#include <variant>

#include "app/backend/api/backend.h"
#include "app/backend/local/local_fault_target.h"
#include "app/backend/local/local_limits.h"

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
    bool keepRunning = false;            ///< a background process runs the servers, see daemon_backend.h
    /// Address of this computer at which clients connect. A ServerSet has its own.
    QHostAddress listen{QHostAddress::LocalHost};
};

/// The folder that holds the configurations of the servers.
QString folderOf(const LocalEnsembleOptions& options);
/// The log file of each server.
std::map<NodeId, QString> logsOf(const LocalEnsembleOptions& options);
/// The members and time limits of an ensemble with these options. Checks and views need them to read its trace. The
/// initLimit and syncLimit are one tick longer than configured.
trace::EnsembleSettings settingOf(const LocalEnsembleOptions& options);
inline Capabilities capabilitiesOf(const LocalEnsembleOptions& options) {
    return {.serverLogs = true, .runsInBackground = options.keepRunning};
}

class LocalEnsemble : public Backend {
    Q_OBJECT
public:
    explicit LocalEnsemble(const LocalEnsembleOptions& options);
    ~LocalEnsemble() override;

    void start() override;
    void stop() override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    Text unsupportedReason(const qs::command::Command& command) const override { return localRefusal(command); }
    void reportStatus() override;

private:
    /// Creates the servers. Returns false and emits portsBusy if they cannot be started.
    bool prepare(const OwnServers& own);
    bool prepare(const ServerSet& set);
    /// The ports of all servers, in the order of their ids. nullopt: a client port is in use or there are not enough
    /// other free ports, and portsBusy was emitted.
    std::optional<std::vector<ServerPorts>> choosePorts(const OwnServers& own);
    void startClients();
    void onBatch(trace::BatchPtr batch);

    const LocalEnsembleOptions m_options;
    ResponseQueue m_responses;
    TraceSource m_trace;
    ServerSupervisor m_servers;
    std::optional<LocalClients> m_clients;     ///< Set while the cluster is running.
    std::optional<LocalFaultTarget> m_target;  ///< Set while the cluster is running.
    QTimer m_frameTimer{this};
    bool m_ended = false;
};

}  // namespace qs::app
