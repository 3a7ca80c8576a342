// The local cluster backend. Starts, monitors and stops server processes on this machine and injects faults into them.
// It runs in real time. Its trace combines the servers' records with the commands that the backend executes.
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

/// Returns the path of quorumscope-replica, which is in the same directory as this executable.
QString replicaProgramPath();

/// The options of a cluster whose configuration files Quorumscope generates.
struct ManagedClusterOptions {
    int voters = 3;
    int observers = 0;
    quint16 clientPort = 2181;  ///< client port of server 1; server N has clientPort + N - 1
    QString directory;          ///< holds the configuration files, data and logs
    QString extraConfig;        ///< extra lines for every zoo.cfg
    bool operator==(const ManagedClusterOptions&) const = default;
};

struct LocalBackendOptions {
    /// Either the options for generated servers, or a ServerSet of existing servers whose configuration files are used
    /// unchanged.
    std::variant<ManagedClusterOptions, ServerSet> servers;
    QString programPath = replicaProgramPath();  ///< path of quorumscope-replica
    bool detach = false;                         ///< a daemon manages the servers; see DaemonBackend
    /// The listen address for clients. Ignored for a ServerSet, whose zoo.cfg files specify the address.
    QHostAddress listenAddress{QHostAddress::LocalHost};
};

/// Returns the directory that contains the servers' configuration files.
QString directoryOf(const LocalBackendOptions& options);
/// Returns the log file of each server.
std::map<NodeId, QString> logFilesOf(const LocalBackendOptions& options);
/// Returns the membership and timeouts that checkers and views need to interpret the trace. initLimit and syncLimit are
/// one tick longer than configured.
trace::EnsembleSettings settingsOf(const LocalBackendOptions& options);
inline Capabilities capabilitiesOf(const LocalBackendOptions& options) {
    return {.hasServerLogs = true, .runsInBackground = options.detach};
}

class LocalBackend : public Backend, public ReadTracingControl {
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
    void setReadTracing(bool on) override;
    /// The origin never changes, so any thread may call this.
    std::optional<VirtualTime> clockOrigin() const override { return m_trace.origin(); }

private:
    /// Creates the servers. Returns false and emits startFailed if they cannot be started.
    bool prepare(const ManagedClusterOptions& managed);
    bool prepare(const ServerSet& set);
    /// Returns the ports of all servers, ordered by ID. Emits startFailed and returns nullopt if a client port is in
    /// use or there are not enough other free ports.
    std::optional<std::vector<ServerPorts>> choosePorts(const ManagedClusterOptions& managed);
    void startClients();
    void onBatch(trace::BatchPtr batch);

    const LocalBackendOptions m_options;
    ResponseQueue m_responses;
    LocalTraceSource m_trace;
    ServerSupervisor m_servers;
    std::optional<LocalClients> m_clients;     ///< Set while the cluster is running.
    std::optional<LocalFaultTarget> m_target;  ///< Set while the cluster is running.
    QTimer m_frameTimer{this};
    bool m_stopped = false;
};

}  // namespace qs::app
