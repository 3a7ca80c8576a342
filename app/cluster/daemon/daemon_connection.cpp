#include "app/cluster/daemon/daemon_connection.h"

#include <QThread>

#include "app/cluster/daemon/socket_address.h"
#include "app/common/net/listen_address.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"

namespace qs::cluster {

Result<void> DaemonConnection::checkRunning(const Cluster& cluster) {
    const Cluster::State state = cluster.state();
    if (state == Cluster::State::Running) return {};

    const QString message =
        state == Cluster::State::Stopped
            ? tr("cluster '%1' is stopped; start it with 'quorumscope cluster start %1'")
            : tr("the daemon of cluster '%1' exited unexpectedly; start it with 'quorumscope cluster start %1'");
    return plainError(message.arg(cluster.name()));
}

Result<std::unique_ptr<DaemonConnection>> DaemonConnection::open(const Cluster& cluster, int timeoutMs) {
    constexpr int ConnectIntervalMs = 10;
    auto out = std::make_unique<DaemonConnection>();
    out->m_timeoutMs = timeoutMs;
    const QDeadlineTimer deadline(timeoutMs);

    // A daemon holds its lock but refuses connections while it starts or stops.
    const SocketAddress address(cluster);
    for (;;) {
        QS_TRY(checkRunning(cluster));
        out->m_socket.connectToServer(address.path());
        if (out->m_socket.state() == QLocalSocket::ConnectedState) break;

        out->m_socket.abort();
        if (deadline.hasExpired()) return Error{{}, makeText<Phrase::DaemonUnreachable>()};
        QThread::msleep(ConnectIntervalMs);
    }

    const auto hello = out->receive<daemon_protocol::Hello>();
    QS_TRY(hello);
    if (hello->version != daemon_protocol::Version) return Error{{}, makeText<Phrase::DaemonVersionMismatch>()};
    return out;
}

Result<ServersReport> DaemonConnection::reportOf(const Cluster& cluster, int timeoutMs) {
    const auto daemon = open(cluster, timeoutMs);
    return daemon ? (*daemon)->report() : daemon.error();
}

Result<Text> DaemonConnection::execute(const daemon_protocol::Message& request) {
    send(request);
    const auto response = receive<daemon_protocol::Response>();
    QS_TRY(response);

    if (!response->ok) return Error{{}, response->text};
    return response->text;
}

Result<ServersReport> DaemonConnection::report() {
    send(daemon_protocol::ReportRequest{});
    auto out = receive<ServersReport>();
    // A daemon has no servers between a failure of the cluster and its own exit.
    if (out && out->servers.isEmpty()) return Error{{}, makeText<Phrase::DaemonExited>()};
    return out;
}

Result<void> DaemonConnection::setReadTracing(bool on) {
    send(daemon_protocol::ReadTracing{on});
    QS_TRY(execute(daemon_protocol::AwaitServers{}));
    return {};
}

Result<daemon_protocol::Message> DaemonConnection::next(const QDeadlineTimer& deadline) {
    for (;;) {
        const auto message = m_decoder.next();
        QS_TRY(message);

        if (*message) {
            if (const auto* failed = std::get_if<daemon_protocol::ClusterFailed>(&**message))
                return Error{{}, failed->reason};
            return **message;
        }

        if (m_socket.bytesAvailable() == 0 && !m_socket.waitForReadyRead(static_cast<int>(deadline.remainingTime()))) {
            const bool isConnected = m_socket.state() == QLocalSocket::ConnectedState;
            return Error{{}, isConnected ? makeText<Phrase::DaemonUnresponsive>() : makeText<Phrase::DaemonExited>()};
        }
        m_decoder.feed(m_socket.readAll().toStdString());
    }
}

QByteArray RestartProgress::toNote() const {
    return QByteArray::number(done) + ' ' + QByteArray::number(total) + ' ' + QByteArray::number(server);
}

RestartProgress RestartProgress::fromNote(const QByteArray& note) {
    const QList<QByteArray> fields = note.split(' ');
    return {fields.value(0).toInt(), fields.value(1).toInt(), fields.value(2).toInt()};
}

QList<ClusterStatus> readAllClusters() {
    constexpr int TimeoutMs = 1'000;
    QList<ClusterStatus> out;
    for (const QString& name : Cluster::names())
        out << readClusterStatus(Cluster(Cluster::rootDirectory() + u'/' + name), TimeoutMs);
    return out;
}

ClusterStatus readClusterStatus(const Cluster& cluster, int timeoutMs) {
    const auto set = cluster.servers();
    ClusterStatus out{cluster.name(), cluster.state(), {}, {}, set && set->isApache()};

    if (out.state == Cluster::State::Running) {
        const auto report = DaemonConnection::reportOf(cluster, timeoutMs);
        if (report) {
            out.report = *report;
            return out;
        }

        // The daemon may have exited in the meantime.
        out.state = cluster.state();
        if (out.state == Cluster::State::Running) out.error = report.error();
    }

    if (!set) {
        out.error = set.error();
        return out;
    }

    out.report = {set->protocol, net::advertisedHost(set->listenAddress), {}};
    for (const auto& [id, server] : set->servers)
        out.report.servers.append({id, server.ports.clientPort, set->membership.allMembers().contains(id),
                                   server.problem ? toQString(server.problem->message()) : QString()});
    return out;
}

}  // namespace qs::cluster
