// A blocking connection to a cluster's daemon, for commands and worker threads.
#pragma once

#include <QDeadlineTimer>
#include <QLocalSocket>
#include <memory>

#include "app/cluster/daemon/daemon_protocol.h"
#include "app/cluster/directory/cluster.h"

namespace qs::cluster {

class DaemonConnection {
    Q_DECLARE_TR_FUNCTIONS(DaemonConnection)
public:
    static constexpr int DefaultTimeoutMs = 15'000;

    /// Fails if the cluster is not running, or its daemon does not respond within `timeoutMs`. The same timeout applies
    /// to each later request.
    static Result<std::unique_ptr<DaemonConnection>> open(const Cluster& cluster, int timeoutMs = DefaultTimeoutMs);
    /// Opens a connection only to get a report.
    static Result<ServersReport> reportOf(const Cluster& cluster, int timeoutMs = DefaultTimeoutMs);
    /// Fails, with the reason, unless the cluster is running.
    static Result<void> checkRunning(const Cluster& cluster);

    void send(const daemon_protocol::Message& message) { m_socket.write(daemon_protocol::encode(message)); }
    /// Sends a message that the daemon answers with a Response. A refusal is an error.
    Result<Text> execute(const daemon_protocol::Message& request);
    Result<ServersReport> report();
    /// Turns the recording of reads without a watch on or off, and waits until the servers have done so.
    Result<void> setReadTracing(bool on);
    /// Waits for the next message of this type, and skips all others.
    template <class Wanted>
    Result<Wanted> receive() {
        const QDeadlineTimer deadline(m_timeoutMs);
        for (;;) {
            const auto message = next(deadline);
            QS_TRY(message);
            if (const auto* wanted = std::get_if<Wanted>(&*message)) return *wanted;
        }
    }

private:
    Result<daemon_protocol::Message> next(const QDeadlineTimer& deadline);

    QLocalSocket m_socket;
    daemon_protocol::Decoder m_decoder;
    int m_timeoutMs = 0;
};

/// The progress of a rolling restart, which the command stores as the note of its lock.
struct RestartProgress {
    int done = 0;
    int total = 0;  ///< 0 if no rolling restart is in progress
    int server = 0;

    QByteArray toNote() const;
    static RestartProgress fromNote(const QByteArray& note);
    bool operator==(const RestartProgress&) const = default;
};

struct ClusterStatus {
    QString name;
    Cluster::State state = Cluster::State::Stopped;
    ServersReport report;        ///< From the daemon if it responds, and from the configuration files otherwise.
    std::optional<Error> error;  ///< Why the daemon or the configuration files could not be read.
    bool isApache = false;       ///< The servers are Apache ZooKeeper.

    /// Returns true if the cluster is running, but cannot commit writes.
    bool lacksQuorum() const { return state == Cluster::State::Running && !error && !report.hasQuorum; }
};
/// Blocks for at most about `timeoutMs`.
ClusterStatus readClusterStatus(const Cluster& cluster, int timeoutMs);
/// Reads the status of all clusters, and waits only briefly for each daemon.
QList<ClusterStatus> readAllClusters();

}  // namespace qs::cluster
