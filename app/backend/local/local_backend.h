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
#include "app/backend/local/unsupported_commands.h"

namespace qs::app {

/// The path of quorumscope-replica, which lies in the folder of this program.
QString replicaProgram();

/// Servers that this program configures.
struct ManagedServers {
    int voters = 3;
    int observers = 0;
    quint16 clientPort = 2181;  ///< client port of server 1; server N has clientPort + N - 1
    QString directory;          ///< folder of the configurations, data and logs
    QString extraConfig;        ///< further lines for every zoo.cfg, see extra_config.h
    bool operator==(const ManagedServers&) const = default;
};

struct LocalBackendOptions {
    /// ServerSet: servers that exist already; their configurations are used unchanged.
    std::variant<ManagedServers, ServerSet> servers;
    QString program = replicaProgram();  ///< path of quorumscope-replica
    bool detach = false;                 ///< a background process runs the servers, see daemon_backend.h
    /// Address of this computer at which clients connect. A ServerSet has its own.
    QHostAddress listen{QHostAddress::LocalHost};
};

/// The folder that holds the configurations of the servers.
QString directoryOf(const LocalBackendOptions& options);
/// The log file of each server.
std::map<NodeId, QString> logFilesOf(const LocalBackendOptions& options);
/// The members and time limits of an ensemble with these options. Checks and views need them to read its trace. The
/// initLimit and syncLimit are one tick longer than configured.
trace::EnsembleSettings settingOf(const LocalBackendOptions& options);
inline Capabilities capabilitiesOf(const LocalBackendOptions& options) {
    return {.serverLogs = true, .runsInBackground = options.detach};
}

class LocalBackend : public Backend {
    Q_OBJECT
public:
    explicit LocalBackend(const LocalBackendOptions& options);
    ~LocalBackend() override;

    void start() override;
    void stop() override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    Text unsupportedReason(const qs::command::Command& command) const override {
        return localUnsupportedReason(command);
    }
    void reportStatus() override;

private:
    /// Creates the servers. Returns false and emits startFailed if they cannot be started.
    bool prepare(const ManagedServers& managed);
    bool prepare(const ServerSet& set);
    /// The ports of all servers, in the order of their ids. nullopt: a client port is in use or there are not enough
    /// other free ports, and startFailed was emitted.
    std::optional<std::vector<ServerPorts>> choosePorts(const ManagedServers& managed);
    void startClients();
    void onBatch(trace::BatchPtr batch);

    const LocalBackendOptions m_options;
    ResponseQueue m_responses;
    TraceSource m_trace;
    ServerSupervisor m_servers;
    std::optional<LocalClients> m_clients;     ///< Set while the cluster is running.
    std::optional<LocalFaultTarget> m_target;  ///< Set while the cluster is running.
    QTimer m_frameTimer{this};
    bool m_stopped = false;
};

}  // namespace qs::app
