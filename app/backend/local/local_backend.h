// The local cluster backend. Starts, monitors and stops server processes on this machine and injects faults into them.
// It runs in real time. Its trace combines the servers' records with the commands that the backend executes.
#pragma once

#include <QTimer>
#include <optional>

#include "app/backend/api/backend.h"
#include "app/backend/local/run_scopes.h"
#include "app/backend/local/unsupported_commands.h"
#include "engine/analysis/client_directory.h"

namespace qs::backend {

/// Returns the path of quorumscope-replica or quorumscope-proxy in this installation.
QString serverProgramPath(const ServerSet& servers);

struct LocalBackendOptions {
    ServerSet servers;
    QString programPath = serverProgramPath(servers);
    /// The sessions that the cluster's previous run has left open. The servers restore them, but not their owners.
    std::vector<analysis::TracedSession> inheritedSessions = {};
    analysis::LastWrite inheritedWrite = {};  ///< The last write of the cluster's earlier runs.
    std::uint32_t inheritedLabelCount = 0;    ///< The number of labels that those runs have used.
};

/// Returns the membership and timeouts that checkers and views need to interpret the trace.
trace::EnsembleSettings settingsOf(const LocalBackendOptions& options);
inline Capabilities capabilitiesOf(const LocalBackendOptions&) {
    return {};
}

class LocalBackend : public Backend,
                     public ReadTracingControl,
                     public RunControl,
                     public ServerControl,
                     public TriggerControl {
    Q_OBJECT
public:
    explicit LocalBackend(const LocalBackendOptions& options);
    ~LocalBackend() override;

    void start() override;
    void stop() override;
    void execute(const command::Command& command, trace::CommandSource source) override;
    Text unsupportedReason(const command::Command& command) const override {
        return localUnsupportedReason(command, m_options.servers.coverage());
    }
    void reportStatus() override;
    void setReadTracing(bool on) override;
    void beginRun(const RunScope& scope) override;
    /// Like execute(), but the command belongs to a run, whose end undoes it.
    void executeInRun(const ScopedCommand& scoped);
    void awaitServers() override;
    void endRun(qint64 run) override;
    void reportServers() override;
    void setTrigger(const control::SetTrigger& trigger) override;
    void resumeServer(NodeId server) override { m_servers.resume(server); }
    /// The origin never changes, so any thread may call this.
    std::optional<VirtualTime> clockOrigin() const override { return m_trace.origin(); }

signals:
    /// Follows the batch that has changed DataLossMonitor::lastWrite().
    void lastWriteChanged(const qs::analysis::LastWrite& write);
    void labelCountChanged(std::uint32_t count);

private:
    /// Emits commandFinished() once the servers have executed all control commands.
    void respond(const trace::CommandPtr& command, const Result<Text>& result);
    void connectSignals();
    void startClients();
    void updateReadTracing();
    void onBatch(trace::BatchPtr batch);
    /// Returns false while too much of the trace waits for the consumer.
    bool canPublish();

    const LocalBackendOptions m_options;
    ResponseQueue m_responses;
    LocalTraceSource m_trace;
    ServerSupervisor m_servers;
    std::optional<LocalClients> m_clients;     ///< Set while the cluster is running.
    std::optional<LocalFaultTarget> m_target;  ///< Set while the cluster is running.
    std::optional<RunScopes> m_runs;           ///< Set while the cluster is running.
    std::deque<std::size_t> m_unackedBytes;    ///< The size of each unacknowledged batch, oldest first.
    analysis::LastWrite m_lastWrite = m_options.inheritedWrite;  ///< As last announced.
    std::uint32_t m_labelCount = m_options.inheritedLabelCount;  ///< As last announced.
    QTimer m_frameTimer{this};
    QTimer m_admissionTimer{this};
    QTimer m_membershipTimer{this};
    bool m_userTracesReads = false;
    bool m_stopped = false;
};

}  // namespace qs::backend
