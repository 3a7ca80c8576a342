#include "app/cli/cluster_lifecycle.h"

#include <signal.h>

#include <QProcess>
#include <QThread>
#include <algorithm>

#include "app/backend/cluster/command_error.h"
#include "app/backend/daemon/daemon_backend.h"
#include "app/cli/diagnostic.h"
#include "app/cli/quit_signals.h"
#include "app/common/plain_error.h"
#include "app/model/store/text.h"
#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int PollIntervalMs = 5;
constexpr int ServingTimeoutMs = 60'000;
constexpr int DaemonExitTimeoutMs = 20'000;

NodeSet serversWhere(const ServersReport& report, const std::function<bool(const ServerStatus&)>& predicate) {
    NodeSet out;
    for (const ServerStatus& server : report.servers)
        if (predicate(server)) out.insert(server.id);
    return out;
}

bool isUp(const ServerStatus& server) {
    return server.pid != 0;
}

bool isRunningMember(const ServerStatus& server) {
    return server.isMember && isUp(server);
}

}  // namespace

ClusterLifecycle::ClusterLifecycle(const Cluster& cluster, FileLock& lock)
    : m_cluster(cluster), m_lock(lock), m_log(cluster) {
    m_log.read(1);
}

Result<ServersReport> ClusterLifecycle::report() {
    if (!m_daemon) {
        auto opened = DaemonConnection::open(m_cluster);
        if (!opened) return opened.error();
        m_daemon = std::move(opened).value();
    }
    return m_daemon->report();
}

std::optional<Error> ClusterLifecycle::execute(const command::Command& command) {
    if (const auto now = report(); !now) return now.error();
    const auto result = m_daemon->execute(daemon_protocol::Request{QString::fromStdString(command::format(command))});
    return result ? std::nullopt : std::optional(result.error());
}

// --- The whole cluster

std::optional<Error> ClusterLifecycle::start(qint64 ownerPid) {
    const auto running = report();
    if (running) {
        const NodeSet down = serversWhere(*running, [](const ServerStatus& s) { return s.isMember && !isUp(s); });
        if (auto error = down.empty() ? std::nullopt : checkConfig()) return error;
        if (!down.empty()) return launchServers(down);
        return waitUntilServing(serversWhere(*running, isUp));
    }
    // The daemon may have been shutting down.
    for (const QDeadlineTimer deadline(DaemonExitTimeoutMs / 4); m_cluster.state() == Cluster::State::Running;
         QThread::msleep(PollIntervalMs))
        if (deadline.hasExpired()) return running.error();
    if (auto error = m_cluster.setOwner(ownerPid)) return error;
    return launchDaemon();
}

std::optional<Error> ClusterLifecycle::launchDaemon() {
    m_daemon.reset();
    if (auto error = m_cluster.checkEntries()) return error;
    const auto set = m_cluster.servers();
    if (!set) return set.error();
    if (const Text busy = findBusyPort(*set); !busy.empty()) return Error{{}, busy};
    m_membership = set->membership;
    const NodeSet startable = set->startableServers().intersect(m_membership.allMembers());
    std::optional<Error> problem = set->firstProblemOf(m_membership.allMembers());
    if (problem && !m_membership.isQuorum(startable)) return problem;
    QProcess launcher;
    requestStructuredError(launcher);
    launcher.start(quorumscopeProgramPath(), {u"cluster"_s, u"daemon"_s, m_cluster.name()});
    if (!launcher.waitForFinished(ServingTimeoutMs)) return plainError(launcher.errorString());
    if (launcher.exitStatus() == QProcess::NormalExit && launcher.exitCode() == 0) {
        if (auto error = waitUntilServing(startable); error || !problem) return error;
        return plainError(tr("%1; the cluster is serving without this server").arg(translated(*problem)));
    }
    const QString reason =
        readStructuredError(launcher);
    return withLoggedErrors(reason.isEmpty() ? Error{{}, makeText<Phrase::DaemonExited>()} : plainError(reason));
}

/// Uses a signal instead of a message, so that it also stops the daemon of another version.
std::optional<Error> ClusterLifecycle::stop() {
    const auto daemon = FileLock::holderOf(m_cluster.daemonLockPath());
    if (!daemon) return DaemonConnection::checkRunning(m_cluster);
    const auto pid = static_cast<pid_t>(daemon->pid);
    if (pid == 0 || (::kill(pid, SIGTERM) != 0 && errno != ESRCH))
        return Error{{}, makeText<Phrase::DaemonUnreachable>()};
    ::kill(pid, SIGCONT);
    for (const QDeadlineTimer deadline(DaemonExitTimeoutMs); m_cluster.state() == Cluster::State::Running;
         QThread::msleep(PollIntervalMs))
        if (deadline.hasExpired()) return plainError(tr("the daemon (PID %1) did not exit").arg(pid));
    return std::nullopt;
}

std::optional<Error> ClusterLifecycle::restart() {
    const auto set = m_cluster.servers();
    if (!set) return set.error();
    const auto now = report();
    if (auto error = set->firstProblemOf(now ? serversWhere(*now, isRunningMember) : set->membership.allMembers()))
        return error;
    if (auto error = stop()) return error;
    return launchDaemon();
}

std::optional<Error> ClusterLifecycle::restartRolling() {
    const QuitSignals interruption;
    auto now = report();
    if (!now) return now.error();
    const NodeSet all = serversWhere(*now, isRunningMember);
    if (auto error = checkConfig(all)) return error;
    const auto checkQuorum = [&](NodeId without) -> std::optional<Error> {
        NodeSet serving = serversWhere(*now, &ServerStatus::isHealthy);
        serving.erase(without);
        if (m_membership.isQuorum(serving)) return std::nullopt;
        return plainError(
            tr("too few other servers are serving to keep a quorum while server %1 restarts").arg(without.value));
    };
    for (const NodeId server : m_membership.allMembers().nodes())
        if (auto error = checkQuorum(server)) return error;
    logToCluster(m_cluster, LogEntry::Level::Info, u"rolling restart started"_s);
    for (NodeSet remaining = all; !remaining.empty();) {
        // The leader can change at any time, so the order is not fixed in advance.
        const NodeSet others = remaining.intersect(
            serversWhere(*now, [](const ServerStatus& server) { return server.role != trace::Role::Leading; }));
        const NodeId server = (others.empty() ? remaining : others).nodes().front();
        const RestartProgress progress{all.size() - remaining.size(), all.size(), server.value};
        if (QuitSignals::lastSignalNumber() != 0) {
            logToCluster(m_cluster, LogEntry::Level::Warn, u"rolling restart canceled"_s);
            return plainError(tr("canceled after %1 of %2 servers").arg(progress.done).arg(progress.total));
        }
        if (auto error = checkQuorum(server)) return error;
        m_lock.setNote(progress.toNote());
        printDiagnostic(
            tr("Restarting server %1 (%2 of %3)").arg(server.value).arg(progress.done + 1).arg(progress.total));
        const NodeSet serving = serversWhere(*now, &ServerStatus::isHealthy);
        if (auto error = restartServer(server)) return error;
        if (auto error = waitUntilServing(serving)) return error;
        remaining.erase(server);
        now = report();
        if (!now) return now.error();
    }
    logToCluster(m_cluster, LogEntry::Level::Info, u"rolling restart finished"_s);
    return std::nullopt;
}

// --- Servers

std::optional<Error> ClusterLifecycle::checkConfig(NodeSet starting) {
    const auto now = report();
    if (!now) return now.error();
    const auto set = m_cluster.servers();
    if (!set) return set.error();
    m_membership = set->membership;
    if (!now->needsClusterRestart) return set->firstProblemOf(starting);
    return plainError(tr("the ports, members or timeouts have changed, and all servers must adopt them at once; run "
                         "'quorumscope cluster restart %1'")
                          .arg(m_cluster.name()));
}

std::optional<Error> ClusterLifecycle::startServer(NodeId server) {
    if (auto error = checkConfig()) return error;
    return launchServers(NodeSet::of(server));
}

std::optional<Error> ClusterLifecycle::stopServer(NodeId server) {
    return execute(command::Stop{command::selectNode(server)});
}

std::optional<Error> ClusterLifecycle::restartServer(NodeId server) {
    if (auto error = checkConfig(NodeSet::of(server))) return error;
    const auto now = report();
    if (!now) return now.error();
    if (auto error = serversWhere(*now, isUp).contains(server) ? stopServer(server) : std::nullopt) return error;
    return launchServers(NodeSet::of(server));
}

Result<NodeId> ClusterLifecycle::addServer(bool isObserver) {
    if (auto error = checkConfig()) return *error;
    const auto before = report();
    if (!before) return before.error();
    if (auto error = execute(command::AddServer{isObserver})) return *error;
    const auto now = report();
    if (!now) return now.error();
    const NodeId server = now->servers.last().id;
    if (server <= before->servers.last().id) return plainError(tr("another command has removed the new server"));
    const auto hasJoined = [isObserver](const ServerStatus& status) {
        return status.isMember && (!isObserver || status.role == trace::Role::Observing);
    };
    const auto error = waitUntilServing(NodeSet::of(server), hasJoined);
    if (!error) return server;
    (void)removeServer(server);
    return *error;
}

/// Also waits for the election that follows the removal of a leader.
std::optional<Error> ClusterLifecycle::removeServer(NodeId server) {
    if (auto error = execute(command::RemoveServer{command::selectNode(server)})) return error;
    for (const QDeadlineTimer deadline(ServingTimeoutMs); !deadline.hasExpired(); QThread::msleep(PollIntervalMs)) {
        const auto now = report();
        if (!now) return withLoggedErrors(now.error());
        const auto isLeader = [](const ServerStatus& s) { return s.isHealthy() && s.role == trace::Role::Leading; };
        if (std::ranges::count(now->servers, server, &ServerStatus::id) == 0 &&
            std::ranges::any_of(now->servers, isLeader))
            return std::nullopt;
    }
    return plainError(
        tr("the removal of server %1 is incomplete after 60 s; it will continue when the cluster has a quorum")
            .arg(server.value));
}

std::optional<Error> ClusterLifecycle::launchServers(NodeSet servers) {
    auto now = report();
    if (!now) return now.error();
    std::optional<Error> failure;
    for (const NodeId server : servers.intersect(serversWhere(*now, std::not_fn(isUp))).nodes()) {
        const auto error = execute(command::Restart{command::selectNode(server)});
        if (error) servers.erase(server);
        if (!failure) failure = error;
    }
    if (m_membership.isQuorum(servers.unite(serversWhere(*now, isUp)))) {
        const auto error = waitUntilServing(servers);
        return failure ? failure : error;
    }
    if (failure) return failure;
    printDiagnostic(tr("The server will not serve clients until a quorum of servers is running."));
    return std::nullopt;
}

std::optional<Error> ClusterLifecycle::waitUntilServing(NodeSet servers,
                                                        const std::function<bool(const ServerStatus&)>& isReady) {
    // Frequent reports would slow down servers that take long to load their data.
    const auto intervalMs = [](qint64 remainingMs) { return PollIntervalMs + (ServingTimeoutMs - remainingMs) / 100; };
    for (const QDeadlineTimer deadline(ServingTimeoutMs);;
         QThread::msleep(static_cast<ulong>(intervalMs(deadline.remainingTime())))) {
        const auto now = report();
        if (!now) return withLoggedErrors(now.error());
        for (const NodeId server : servers.nodes())
            if (std::ranges::count(now->servers, server, &ServerStatus::id) == 0)
                return plainError(tr("another command has removed server %1").arg(server.value));
        bool isDone = true;
        for (const ServerStatus& server : now->servers) {
            if (!servers.contains(server.id) || (server.isHealthy() && (!isReady || isReady(server)))) continue;
            isDone = false;
            const QString problem = !isUp(server)           ? tr("server %1 has exited")
                                    : server.isFrozen       ? tr("server %1 is frozen")
                                    : deadline.hasExpired() ? tr("server %1 is not serving after 60 s")
                                                            : QString();
            if (!problem.isEmpty()) return withLoggedErrors(plainError(problem.arg(server.id.value)));
        }
        if (isDone) return std::nullopt;
    }
}

Error ClusterLifecycle::withLoggedErrors(const Error& error) {
    QString out = translated(error);
    std::set<NodeId> reported;
    for (const LogEntry& entry : m_log.read())
        if (entry.level == LogEntry::Level::Error && entry.server && reported.insert(entry.server).second)
            out += u"; "_s + tr("server %1 logged: %2").arg(entry.server.value).arg(entry.message);
    return plainError(out);
}

}  // namespace qs::app
