// Starts, monitors and stops the server processes of a local cluster, and sends control commands to them.
#pragma once

#include <QTimer>
#include <map>
#include <memory>
#include <optional>

#include "app/backend/local/local_trace_source.h"
#include "app/backend/local/port_reservation.h"
#include "app/backend/local/process_monitor.h"
#include "app/backend/local/response_queue.h"
#include "app/backend/local/server_files.h"
#include "app/backend/local/server_process.h"
#include "app/common/clients.h"

namespace qs::app {

class ServerSupervisor : public QObject {
    Q_OBJECT
public:
    /// `responses` is notified of every control command and its completion.
    ServerSupervisor(Membership membership, LocalTraceSource& traceSource, ResponseQueue& responses, QObject* parent);

    /// Creates the servers without starting them. `files` is set if Quorumscope manages the servers' directory.
    void createServers(const QString& program, ServerEntries entries, std::optional<ServerFiles> files = {});
    /// Stops and removes all servers, and publishes the rest of the trace.
    void shutDown();
    bool empty() const { return m_servers.empty(); }

    const Membership& membership() const { return m_membership; }
    const ServerProcess& process(NodeId server) const { return *m_servers.at(server).process; }
    quint16 clientPort(NodeId server) const { return m_entries.at(server).ports.clientPort; }
    const std::optional<ServerFiles>& files() const { return m_files; }
    /// Returns the serving leader with the highest epoch, even if it is frozen, or a null ID if no leader is serving.
    NodeId leader() const;
    /// Returns true if no leader has ever served and the live voters do not form a quorum.
    bool hasFailedToStart() const;
    /// The response to the `status` command, or an empty string if there are no servers.
    std::string statusText() const;

    /// Starts a server with these faults. Returns an error message, or an empty text on success.
    Text start(NodeId server, std::vector<control::ControlCommand> faults = {});
    void kill(NodeId server);
    void freeze(NodeId server);
    void thaw(NodeId server);
    /// Does nothing if the server is dead.
    void send(NodeId server, const control::ControlCommand& controlCommand);
    /// Also applies to servers that start later.
    void setReadTracing(bool on);
    /// Pauses or resumes reading from each server, depending on the backlog of its trace records.
    void applyBackpressure();
    void announceEndpoints();

signals:
    void leaderChanged(qs::NodeId leader);
    void endpointsChanged(const QList<qs::app::ReplicaEndpoint>& endpoints);
    void usageMeasured(const QList<qs::app::ReplicaUsage>& usage);
    /// A server has exited unexpectedly. The receiver may call shutDown().
    void serverExited(const qs::Text& message);

private:
    struct Server {
        std::unique_ptr<ServerProcess> process;
        ProcessMonitor monitor;
        PortReservation ports;        ///< Reserves the server's ports while it is down.
        bool announcedAlive = false;  ///< Whether the last endpointsChanged signal reported the server as running.
    };

    void onStatus(NodeId server);
    void onExited(NodeId server);
    void measureUsage();

    const Membership m_membership;
    LocalTraceSource& m_trace;
    ResponseQueue& m_responses;
    std::optional<ServerFiles> m_files;
    ServerEntries m_entries;
    NodeId m_leader;
    bool m_hasServed = false;
    bool m_tracesReads = false;
    std::optional<VirtualTime> m_killedAt;  ///< Monotonic time at which SIGKILL was sent. Set only during kill().
    QTimer m_logTimer{this};
    QTimer m_usageTimer{this};
    std::map<NodeId, Server> m_servers;
};

}  // namespace qs::app
