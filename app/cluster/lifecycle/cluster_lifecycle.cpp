#include "app/cluster/lifecycle/cluster_lifecycle.h"

#include <signal.h>

#include <QFileInfo>
#include <QProcess>
#include <QStorageInfo>
#include <QThread>
#include <algorithm>
#include <tuple>

#include "app/cluster/daemon/daemon_backend.h"
#include "app/common/process/command_error.h"
#include "app/common/process/diagnostic.h"
#include "app/common/process/quit_signals.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "engine/base/phrases.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;

namespace {

constexpr int PollIntervalMs = 5;
constexpr int ServingTimeoutMs = 60'000;
constexpr int RejoinTimeoutMs = 20'000;
constexpr int ElectionTimeoutMs = 10'000;
constexpr int DaemonExitTimeoutMs = 20'000;
/// A file system with less free space counts as full. A server that fails frees the blocks of its temporary files.
constexpr qint64 FullDiskBytes = qint64{64} << 10;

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

/// Returns the voter whose removal disturbs least. One that is not serving has no clients, and removing the leader
/// would cause an election. Of the others, the newest is in the fewest connect strings.
NodeId chooseVoterToRemove(const QList<ServerStatus>& voters) {
    const auto rank = [](const ServerStatus& server) {
        return std::tuple(!server.isHealthy(), server.role != trace::Role::Leading, server.id);
    };
    return std::ranges::max_element(voters, {}, rank)->id;
}

/// Returns false if the daemon is still running after the timeout.
bool waitForDaemonExit(const Cluster& cluster, int timeoutMs) {
    const QDeadlineTimer deadline(timeoutMs);
    while (cluster.state() == Cluster::State::Running) {
        if (deadline.hasExpired()) return false;
        QThread::msleep(PollIntervalMs);
    }
    return true;
}

}  // namespace

ClusterLifecycle::ClusterLifecycle(const Cluster& cluster, FileLock& lock)
    : m_cluster(cluster), m_lock(lock), m_log(cluster) {
    m_log.read(1);  // Skips what has been logged so far.
}

Result<ServersReport> ClusterLifecycle::report() {
    if (!m_daemon) {
        auto opened = DaemonConnection::open(m_cluster);
        QS_TRY(opened);
        m_daemon = std::move(opened).value();
    }
    return m_daemon->report();
}

Result<void> ClusterLifecycle::execute(const command::Command& command) {
    QS_TRY(report());
    QS_TRY(m_daemon->execute(daemon_protocol::Request{toQString(command::format(command))}));
    return {};
}

Result<NodeId> ClusterLifecycle::findLeader() {
    const auto now = report();
    QS_TRY(now);
    return now->leader;
}

bool ClusterLifecycle::ignoresInheritedJvmFlags() const {
    const QString setting = inheritedJvmFlags();
    const auto set = m_cluster.servers();
    if (setting.isEmpty() || !set || !set->isApache()) return false;

    const auto entries = readConfigEntries(*set);
    const auto hasFlags = [&setting](const ConfigEntry& each) {
        return QString(each.key + u'=' + each.value).startsWith(setting);
    };
    return entries && std::ranges::none_of(*entries, hasFlags);
}

// --- The whole cluster

Result<bool> ClusterLifecycle::configure(const ConfigChange& change) {
    auto changed = m_cluster.configure(change);
    if (!changed || !*changed) return changed;

    QStringList keys = change.removedKeys;
    for (const QString& setting : change.settings)
        keys << setting.section(u'=', 0, 0);
    logToCluster(m_cluster, LogEntry::Level::Info, u"changed the configuration: "_s + keys.join(u", "));
    return true;
}

Result<QStringList> ClusterLifecycle::remove() {
    const auto set = m_cluster.servers();
    if (m_cluster.state() == Cluster::State::Running) QS_TRY(stop());
    QS_TRY(m_cluster.remove());

    QStringList kept{m_cluster.directory()};
    for (const auto& [id, server] : set ? set->servers : backend::ServerEntries())
        kept << server.configPath << server.dataDir;
    kept.removeIf([](const QString& path) { return !QFileInfo::exists(path); });
    return kept;
}

Result<void> ClusterLifecycle::start(qint64 ownerPid) {
    const auto running = report();
    if (running) {
        const NodeSet down = serversWhere(*running, [](const ServerStatus& s) { return s.isMember && !isUp(s); });
        if (down.empty()) return waitUntilServing(serversWhere(*running, isUp));

        QS_TRY(checkConfig());
        return launchServers(down);
    }

    // The daemon may have been shutting down.
    if (!waitForDaemonExit(m_cluster, DaemonExitTimeoutMs / 4)) return running.error();

    QS_TRY(m_cluster.setOwner(ownerPid));
    return launchDaemon();
}

Result<void> ClusterLifecycle::launchDaemon() {
    m_daemon.reset();
    QS_TRY(m_cluster.checkEntries());
    const auto set = m_cluster.servers();
    QS_TRY(set);
    if (const Text busy = backend::findBusyPort(*set); !busy.empty()) return Error{{}, busy};

    // Servers that cannot start are tolerated if the others form a quorum.
    m_membership = set->membership;
    const NodeSet startable = set->startableServers().intersect(m_membership.allMembers());
    const auto problem = set->checkServers(m_membership.allMembers()).failure();
    if (problem && !m_membership.isQuorum(startable)) return problem;

    QProcess launcher;
    process::requestStructuredError(launcher);
    launcher.start(quorumscopeProgramPath(), {u"cluster"_s, u"daemon"_s, m_cluster.name()});
    if (!launcher.waitForFinished(ServingTimeoutMs)) return plainError(launcher.errorString());
    const bool hasStarted = launcher.exitStatus() == QProcess::NormalExit && launcher.exitCode() == 0;
    if (!hasStarted) {
        const QString reason = process::readStructuredError(launcher);
        return withLoggedErrors(reason.isEmpty() ? Error{{}, makeText<Phrase::DaemonExited>()} : plainError(reason));
    }

    QS_TRY(waitUntilServing(startable));
    if (!problem) return {};
    return plainError(tr("%1; the cluster is serving without this server").arg(translated(*problem)));
}

/// Uses a signal instead of a message, so that it also stops the daemon of another version.
Result<void> ClusterLifecycle::stop() {
    const auto daemon = FileLock::holderOf(m_cluster.daemonLockPath());
    if (!daemon) return DaemonConnection::checkRunning(m_cluster);

    const auto pid = static_cast<pid_t>(daemon->pid);
    if (pid == 0 || (::kill(pid, SIGTERM) != 0 && errno != ESRCH))
        return Error{{}, makeText<Phrase::DaemonUnreachable>()};
    ::kill(pid, SIGCONT);  // A frozen daemon cannot handle the signal.

    if (!waitForDaemonExit(m_cluster, DaemonExitTimeoutMs))
        return plainError(tr("the daemon (PID %1) did not exit").arg(pid));
    return {};
}

Result<void> ClusterLifecycle::restart() {
    const auto set = m_cluster.servers();
    QS_TRY(set);
    const auto now = report();
    QS_TRY(set->checkServers(now ? serversWhere(*now, isRunningMember) : set->membership.allMembers()));

    QS_TRY(stop());
    return launchDaemon();
}

Result<void> ClusterLifecycle::restartRolling() {
    const process::QuitSignals interruption;
    auto now = report();
    QS_TRY(now);
    const NodeSet all = serversWhere(*now, isRunningMember);
    QS_TRY(checkConfig(all));

    // Each call uses the latest report, because the loop below replaces `now`.
    const auto checkQuorum = [&](NodeId without) -> Result<void> {
        NodeSet serving = serversWhere(*now, &ServerStatus::isHealthy);
        serving.erase(without);
        if (m_membership.isQuorum(serving)) return {};
        return plainError(
            tr("too few other servers are serving to keep a quorum while server %1 restarts").arg(without.value));
    };
    for (const NodeId server : m_membership.allMembers().nodes())
        QS_TRY(checkQuorum(server));

    logToCluster(m_cluster, LogEntry::Level::Info, u"rolling restart started"_s);
    for (NodeSet remaining = all; !remaining.empty();) {
        // The leader can change at any time, so the order is not fixed in advance.
        const NodeSet others = remaining.intersect(
            serversWhere(*now, [](const ServerStatus& server) { return server.role != trace::Role::Leading; }));
        const NodeId server = (others.empty() ? remaining : others).nodes().front();

        const RestartProgress progress{all.size() - remaining.size(), all.size(), server.value};
        if (process::QuitSignals::lastSignalNumber() != 0) {
            logToCluster(m_cluster, LogEntry::Level::Warn, u"rolling restart canceled"_s);
            return plainError(tr("canceled after %1 of %2 servers").arg(progress.done).arg(progress.total));
        }

        QS_TRY(checkQuorum(server));
        m_lock.setNote(progress.toNote());
        process::printDiagnostic(
            tr("Restarting server %1 (%2 of %3)").arg(server.value).arg(progress.done + 1).arg(progress.total));

        const NodeSet serving = serversWhere(*now, &ServerStatus::isHealthy);
        QS_TRY(restartServer(server));
        QS_TRY(waitUntilServing(serving));

        remaining.erase(server);
        now = report();
        QS_TRY(now);
    }

    logToCluster(m_cluster, LogEntry::Level::Info, u"rolling restart finished"_s);
    return {};
}

// --- Servers

Result<void> ClusterLifecycle::checkConfig(NodeSet starting) {
    const auto now = report();
    QS_TRY(now);
    const auto set = m_cluster.servers();
    QS_TRY(set);

    m_membership = set->membership;
    if (!now->needsClusterRestart) return set->checkServers(starting);
    return plainError(tr("the ports, members or timeouts have changed, and all servers must adopt them at once; run "
                         "'quorumscope cluster restart %1'")
                          .arg(m_cluster.name()));
}

Result<void> ClusterLifecycle::startServer(NodeId server) {
    QS_TRY(checkConfig());
    return launchServers(NodeSet::of(server));
}

Result<bool> ClusterLifecycle::stopServer(NodeId server) {
    const auto now = report();
    QS_TRY(now);
    if (!serversWhere(*now, isUp).contains(server)) return false;

    QS_TRY(execute(command::Stop{command::selectNode(server)}));
    return true;
}

Result<void> ClusterLifecycle::restartServer(NodeId server) {
    QS_TRY(checkConfig(NodeSet::of(server)));
    QS_TRY(stopServer(server));
    return launchServers(NodeSet::of(server));
}

Result<NodeId> ClusterLifecycle::addServer(bool isObserver) {
    QS_TRY(checkConfig());
    const auto before = report();
    QS_TRY(before);

    QS_TRY(execute(command::AddServer{isObserver}));
    const auto now = report();
    QS_TRY(now);

    // A report is ordered by ID, and a new server has the highest one.
    const NodeId server = now->servers.last().id;
    if (server <= before->servers.last().id) return plainError(tr("another command has removed the new server"));

    const auto hasJoined = [isObserver](const ServerStatus& status) {
        return status.isMember && (!isObserver || status.role == trace::Role::Observing);
    };
    const auto error = waitUntilServing(NodeSet::of(server), hasJoined).failure();
    if (!error) return server;

    (void)removeServer(server);
    return *error;
}

/// Also waits for the election that follows the removal of a leader, and for the other servers to serve again. A cut
/// link can prevent the latter, which is not an error.
Result<void> ClusterLifecycle::removeServer(NodeId server) {
    const auto before = report();
    QS_TRY(before);
    const auto isRejoining = [serving = serversWhere(*before, &ServerStatus::isHealthy)](const ServerStatus& s) {
        return serving.contains(s.id) && isUp(s) && !s.isServing;
    };
    const auto isLeader = [](const ServerStatus& s) { return s.isHealthy() && s.role == trace::Role::Leading; };

    QS_TRY(execute(command::RemoveServer{command::selectNode(server)}));
    const QDeadlineTimer rejoinDeadline(RejoinTimeoutMs);
    for (const QDeadlineTimer deadline(ServingTimeoutMs); !deadline.hasExpired(); QThread::msleep(PollIntervalMs)) {
        const auto now = report();
        if (!now) return withLoggedErrors(now.error());

        const bool isRemoved = !std::ranges::contains(now->servers, server, &ServerStatus::id);
        const bool haveOthersSettled = std::ranges::none_of(now->servers, isRejoining) || rejoinDeadline.hasExpired();
        if (isRemoved && std::ranges::any_of(now->servers, isLeader) && haveOthersSettled) return {};
    }
    return plainError(
        tr("the removal of server %1 is incomplete after 60 s; it will continue when the cluster has a quorum")
            .arg(server.value));
}

Result<void> ClusterLifecycle::resize(int voterCount) {
    const auto set = m_cluster.servers();
    QS_TRY(set);
    if (const Text reason = set->fixedMembershipReason(); !reason.empty()) return Error{{}, reason};

    for (;;) {
        const auto now = waitForStableMembership();
        QS_TRY(now);

        QList<ServerStatus> voters = now->servers;
        voters.removeIf([this](const ServerStatus& server) { return m_membership.observers.contains(server.id); });
        if (voters.size() == voterCount) return {};

        if (voters.size() < voterCount) {
            const auto added = addServer(/*isObserver=*/false);
            QS_TRY(added);
            process::printDiagnostic(tr("Added server %1.").arg(added->value));
        } else {
            // A server that has just been cut off still looks healthy, so the wrong one might be removed.
            if (!now->faults.isEmpty()) return plainError(tr("the cluster has active faults; heal them first"));

            const NodeId leaving = chooseVoterToRemove(voters);
            QS_TRY(removeServer(leaving));
            process::printDiagnostic(tr("Removed server %1.").arg(leaving.value));
        }
    }
}

Result<ServersReport> ClusterLifecycle::waitForStableMembership() {
    QS_TRY(checkConfig());

    for (const QDeadlineTimer deadline(ElectionTimeoutMs);; QThread::msleep(PollIntervalMs)) {
        auto now = report();
        QS_TRY(now);
        if (now->hasQuorum && std::ranges::all_of(now->servers, &ServerStatus::isMember)) return now;

        const bool canRecover = m_membership.isQuorum(serversWhere(*now, isUp));
        if (canRecover && !deadline.hasExpired()) continue;

        if (now->hasQuorum) return plainError(tr("another server is still joining or leaving the cluster"));
        return plainError(tr("the cluster has no quorum; restart its crashed servers or heal its faults first"));
    }
}

Result<void> ClusterLifecycle::launchServers(NodeSet servers) {
    auto now = report();
    QS_TRY(now);

    std::optional<Error> failure;
    for (const NodeId server : servers.intersect(serversWhere(*now, std::not_fn(isUp))).nodes()) {
        const auto error = execute(command::Restart{command::selectNode(server)}).failure();
        if (error) servers.erase(server);
        if (!failure) failure = error;
    }

    // Wait for the servers that did start, but report a failure to start in preference to a failure to serve.
    if (m_membership.isQuorum(servers.unite(serversWhere(*now, isUp)))) {
        const Result<void> serving = waitUntilServing(servers);
        return failure ? failure : serving;
    }

    if (failure) return failure;
    process::printDiagnostic(tr("The server will not serve clients until a quorum of servers is running."));
    return {};
}

Result<void> ClusterLifecycle::waitUntilServing(NodeSet servers,
                                                const std::function<bool(const ServerStatus&)>& isReady) {
    const QDeadlineTimer deadline(ServingTimeoutMs);
    for (;;) {
        const auto now = report();
        // The daemon exits once all servers have failed, possibly before this process has seen any of them exit.
        const bool hasExitedUnseen = !m_daemon && m_cluster.state() != Cluster::State::Running;
        if (!now && (hasExitedUnseen || now.error().text.phrase == Phrase::DaemonExited))
            return withLoggedErrors(plainError(tr("the cluster daemon has exited before the servers were serving")));
        if (!now) return withLoggedErrors(now.error());

        for (const NodeId server : servers.nodes())
            if (!std::ranges::contains(now->servers, server, &ServerStatus::id))
                return plainError(tr("another command has removed server %1").arg(server.value));

        bool isDone = true;
        for (const ServerStatus& server : now->servers) {
            if (!servers.contains(server.id)) continue;
            const bool isServing = server.isHealthy() && (!isReady || isReady(server));
            if (isServing) continue;
            isDone = false;

            const auto fail = [&](const QString& problem) {
                return withLoggedErrors(plainError(problem.arg(server.id.value)));
            };
            if (!isUp(server)) return fail(tr("server %1 has exited"));
            if (server.isFrozen) return fail(tr("server %1 is frozen"));
            if (deadline.hasExpired()) return fail(tr("server %1 is not serving after 60 s"));
        }
        if (isDone) return {};

        // Frequent reports would slow down servers that take long to load their data.
        const qint64 elapsedMs = ServingTimeoutMs - deadline.remainingTime();
        QThread::msleep(static_cast<ulong>(PollIntervalMs + elapsedMs / 100));
    }
}

Error ClusterLifecycle::withLoggedErrors(const Error& error) {
    QString out = translated(error);
    std::set<NodeId> reported;
    for (const LogEntry& entry : m_log.read())
        if (entry.level == LogEntry::Level::Error && entry.server && reported.insert(entry.server).second)
            out += u"; "_s + tr("server %1 logged: %2").arg(entry.server.value).arg(entry.message);

    // On a full disk, the servers cannot log why they have failed.
    const QStorageInfo storage(m_cluster.directory());
    if (storage.isValid() && storage.bytesAvailable() < FullDiskBytes)
        out += u"; "_s + tr("the file system of %1 is full").arg(m_cluster.directory());
    return plainError(out);
}

}  // namespace qs::cluster
