#include "app/cli/cluster_actions.h"

#include <algorithm>

#include "app/cli/cluster_queries.h"
#include "app/cluster/backup/backup.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/directory/cluster_config.h"
#include "app/cluster/lifecycle/cluster_lifecycle.h"
#include "app/common/net/listen_address.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/model/store/znode_text.h"
#include "app/testing/test_run/statement_reader.h"
#include "engine/base/io/read_file.h"
#include "engine/base/phrases.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

int report(const Error& error, int exitCode) {
    return process::failWith(translated(error).toStdString(), exitCode);
}

/// Replaces "-" with the lines of standard input, without comments.
Result<QStringList> withStandardInput(QStringList settings) {
    if (settings.removeAll(u"-") == 0) return settings;
    const auto text = io::readStandardInput(io::MaxConfigBytes);
    if (!text) return text.error();
    const qsizetype given = settings.size();
    for (const QString& line : toQString(*text).split(u'\n'))
        if (!line.trimmed().isEmpty() && !line.trimmed().startsWith(u'#')) settings << line.trimmed();
    if (settings.size() == given) return Error{"standard input", "expected KEY=VALUE, found no settings"};
    return settings;
}

/// Naming something that does not exist is invalid input, as in the other commands.
int exitCodeOfRefusal(const Text& refusal) {
    constexpr std::array Unknown{Phrase::NoSuchNode, Phrase::NoSuchSite, Phrase::NoSuchClient,
                                 Phrase::NoSuchClientAmong, Phrase::NoSuchSession};
    return std::ranges::count(Unknown, refusal.phrase) > 0 ? process::ExitBadInput : process::ExitRefused;
}

/// Returns true if every server that the selection may mean is running, or with `isRunning` false, is down.
bool areAll(const command::NodeSelection& servers, bool isRunning, cluster::DaemonConnection& daemon) {
    const auto differs = [&](const ServerStatus& server) {
        const auto maySelect = [&server](const command::NodeSelector& each) {
            return each.kind != command::NodeSelector::Kind::Node || each.node == server.id;
        };
        return (server.pid != 0) != isRunning && std::ranges::any_of(servers.set, maySelect);
    };
    const auto status = daemon.report();
    return status && std::ranges::none_of(status->servers, differs);
}

/// Returns true if the daemon has refused the command only because the requested state holds. The daemon must refuse
/// such a command, because it would test nothing in a scenario.
bool alreadyHolds(const command::Command& command, const Text& refusal, cluster::DaemonConnection& daemon) {
    const bool isAboutOneServer = refusal.phrase == Phrase::NodeNotEligible;
    const bool hasReason = isAboutOneServer || refusal.phrase == Phrase::NoEligibleNode;
    const Phrase reason = hasReason ? refusal.parts.back().phrase : refusal.phrase;

    // One server of a list makes the whole command fail, so the others may still need the change.
    const auto coversAll = [&](const command::NodeSelection& servers) {
        return !isAboutOneServer || servers.set.size() == 1;
    };

    const auto areDown = [&](const command::NodeSelection& servers) {
        return reason == Phrase::IsAlreadyDown && (coversAll(servers) || areAll(servers, false, daemon));
    };

    if (const auto* kill = std::get_if<command::Kill>(&command)) return areDown(kill->nodes);
    if (const auto* stop = std::get_if<command::Stop>(&command)) return areDown(stop->nodes);
    if (const auto* start = std::get_if<command::Restart>(&command)) {
        if (reason == Phrase::IsRunning && coversAll(start->nodes)) return true;

        const bool mayBeRunning = reason == Phrase::IsRunning || reason == Phrase::IsRunningOrCannotStart;
        return mayBeRunning && areAll(start->nodes, true, daemon);
    }

    const auto* change = std::get_if<command::SetFault>(&command);
    if (!change || reason == Phrase::None || !coversAll(change->from)) return false;
    if (reason == Phrase::IsDownOrFrozen) return areAll(change->from, true, daemon);

    const FaultResponses& own = change->fault.type().responses;
    const std::array unchanged{own.alreadyActive, own.notActive, Phrase::AlreadyInEffect, Phrase::LacksFault,
                               Phrase::FaultNotActive};
    return std::ranges::count(unchanged, reason) > 0;
}

/// One command for one existing cluster.
class ClusterCommand {
    Q_DECLARE_TR_FUNCTIONS(ClusterCommand)
public:
    ClusterCommand(cluster::Cluster cluster, const ClusterOptions& options)
        : m_cluster(std::move(cluster)),
          m_options(options),
          m_server(options.server == 0 ? NodeId() : NodeId{static_cast<quint16>(options.server)}) {}

    int run() {
        using enum ClusterAction;
        if (const int status = checkServer(); status != 0) return status;
        const ClusterAction action = m_options.action;
        const auto isAssignment = [](const QString& setting) { return setting.contains(u'='); };
        const bool changesConfig =
            std::ranges::any_of(m_options.settings, isAssignment) || !m_options.removedKeys.isEmpty();
        if (action == Status) return printClusterStatus(m_cluster, m_options.printsJson);
        if (action == Address) return printClusterAddress(m_cluster, m_options.printsJson);
        if (action == Logs) return printClusterLogs(m_cluster, m_options);
        if (action == Config && !changesConfig)
            return printClusterConfig(m_cluster, m_options.settings, m_options.printsJson);
        if (action == Exec) return execute();
        if (action == RecordReads) return recordReads();
        if (action == Create && !m_options.startsCluster)
            return succeed(tr("Created cluster '%1'.").arg(m_cluster.name()));

        const auto lock = cluster::FileLock::acquire(m_cluster.commandLockPath());
        if (!lock) return report(lock.error(), process::ExitRefused);
        if (!*lock) return refuse(tr("cluster '%1' is busy with another command; try again").arg(m_cluster.name()));
        m_cluster.finishInterruptedChange();
        if (action == Stop && m_cluster.state() == cluster::Cluster::State::Crashed)
            return succeed(tr("Cluster '%1' is not running, because its daemon has crashed.").arg(m_cluster.name()));
        if (action == Stop && m_cluster.state() == cluster::Cluster::State::Stopped)
            return succeed(tr("Cluster '%1' is already stopped.").arg(m_cluster.name()));

        cluster::ClusterLifecycle lifecycle(m_cluster, **lock);
        if (m_options.selectsLeader) {
            const auto leader = lifecycle.findLeader();
            if (!leader) return report(leader.error(), process::ExitRefused);
            m_server = *leader;
            if (!m_server) return refuse(tr("cluster '%1' has no leader").arg(m_cluster.name()));
        }

        if (action == Config) return configure(lifecycle);
        if (action == Remove) return remove(lifecycle);
        if (action == AddServer || action == RemoveServer) return resize(lifecycle);
        return action == Stop ? stop(lifecycle) : start(lifecycle);
    }

private:
    static int succeed(const QString& message) {
        printLine(message);
        return 0;
    }

    static int refuse(const QString& message) { return process::failWith(message.toStdString(), process::ExitRefused); }

    int checkServer() const {
        if (m_options.server == 0) return 0;
        const auto set = m_cluster.servers();
        if (!set || set->servers.contains(m_server)) return 0;
        return process::failWith(
            tr("cluster '%1' has no server %2").arg(m_cluster.name()).arg(m_options.server).toStdString());
    }

    Result<void> startOrRestart(cluster::ClusterLifecycle& lifecycle) const {
        if (m_options.action != ClusterAction::Restart)
            return m_server ? lifecycle.startServer(m_server) : lifecycle.start(m_options.ownerPid);
        if (m_options.isRolling) return lifecycle.restartRolling();
        return m_server ? lifecycle.restartServer(m_server) : lifecycle.restart();
    }

    /// Handles `create --start`, `start` and `restart`, and prints the connect string.
    int start(cluster::ClusterLifecycle& lifecycle) const {
        if (lifecycle.ignoresInheritedJvmFlags()) {
            process::printDiagnostic(
                tr("SERVER_JVMFLAGS applies only when a cluster is created. To change the Java options, run "
                   "'quorumscope cluster config %1 jvmFlags=OPTIONS'.")
                    .arg(m_cluster.name()));
        }

        if (const auto error = startOrRestart(lifecycle).failure()) {
            cluster::logToCluster(m_cluster, cluster::LogEntry::Level::Warn, translated(*error));
            return report(*error, process::ExitRefused);
        }
        if (const auto set = m_cluster.servers(); set && !net::exposureWarning(set->listenAddress).isEmpty()) {
            process::printDiagnostic(net::exposureWarning(set->listenAddress));
            process::printDiagnostic(tr("To accept only local connections, set the client address to 127.0.0.1 "
                                        "(clientPortAddress and the server lines) in %1.")
                                         .arg(set->configPaths().join(u", ")));
        }
        return printClusterAddress(m_cluster, false);
    }

    int stop(cluster::ClusterLifecycle& lifecycle) const {
        if (m_server) {
            const auto wasUp = lifecycle.stopServer(m_server);
            if (!wasUp) return report(wasUp.error(), process::ExitRefused);
            return succeed((*wasUp ? tr("Stopped server %1.") : tr("Server %1 is already down.")).arg(m_server.value));
        }

        if (const auto error = lifecycle.stop().failure()) return report(*error, process::ExitRefused);
        return succeed(tr("Stopped cluster '%1'.").arg(m_cluster.name()));
    }

    int resize(cluster::ClusterLifecycle& lifecycle) const {
        if (m_options.action == ClusterAction::AddServer) {
            const auto added = lifecycle.addServer(m_options.addsObserver);
            if (!added) return report(added.error(), process::ExitRefused);
            printLine(tr("Added server %1.").arg(added->value));
        } else {
            if (const auto error = lifecycle.removeServer(m_server).failure())
                return report(*error, process::ExitRefused);
            printLine(tr("Removed server %1.").arg(m_server.value));
        }
        return printClusterAddress(m_cluster, false);
    }

    int remove(cluster::ClusterLifecycle& lifecycle) const {
        const auto kept = lifecycle.remove();
        if (!kept) return report(kept.error(), process::ExitRefused);
        if (kept->isEmpty()) return succeed(tr("Removed cluster '%1'.").arg(m_cluster.name()));
        return succeed(
            tr("Removed cluster '%1'. Your own files were kept: %2").arg(m_cluster.name(), kept->join(u", ")));
    }

    int configure(cluster::ClusterLifecycle& lifecycle) const {
        if (m_options.printsJson) return process::failWith("--json cannot be used with a change");
        const auto set = m_cluster.servers();
        const auto changed = set ? lifecycle.configure({m_options.settings, m_options.removedKeys}) : set.error();
        if (!changed) return report(changed.error(), process::ExitBadInput);
        if (!*changed) return succeed(tr("The configuration is unchanged."));
        if (!set->ownsData) printLine(tr("Changed %1.").arg(set->configPaths().join(u", ")));

        const cluster::ClusterStatus status =
            cluster::readClusterStatus(m_cluster, cluster::DaemonConnection::DefaultTimeoutMs);
        if (status.state != cluster::Cluster::State::Running)
            return succeed(tr("Saved. The change applies at the next start."));
        const bool canRoll = backend::allowsRollingRestart(status.report, set->membership);
        return succeed(tr("Saved. To apply the change, run 'quorumscope cluster restart %1'.")
                           .arg(m_cluster.name() + (canRoll ? u" --rolling"_s : QString())));
    }

    int listCommands() const {
        const auto set = m_cluster.servers();
        if (!set) return report(set.error(), process::ExitBadInput);
        return succeed(testing::commandHelp(set->isApache() ? FaultSupport::ApacheServers : FaultSupport::OwnServers));
    }

    int execute() const {
        if (m_options.command == u"help") return listCommands();

        const bool isStatus = m_options.command == u"status";
        const auto command = command::parse(m_options.command.toStdString());
        if (!command && !isStatus) return report(command.error(), process::ExitBadInput);

        const auto daemon = cluster::DaemonConnection::open(m_cluster);
        if (!daemon) return report(daemon.error(), process::ExitRefused);

        const cluster::daemon_protocol::Request request{isStatus ? QString() : m_options.command};
        const auto result = (*daemon)->execute(request);
        if (!result && command && alreadyHolds(*command, result.error().text, **daemon))
            return succeed(translated(result.error()));
        if (!result) return report(result.error(), exitCodeOfRefusal(result.error().text));

        const bool awaitsResponse = command && std::holds_alternative<command::ClientRequest>(*command);
        if (!awaitsResponse) return succeed(translated(*result));

        const auto response = (*daemon)->receive<cluster::daemon_protocol::ClientResponse>();
        if (!response) return refuse(tr("the request was submitted, but has no response yet"));

        const bool isOk = response->error == tree::ErrorCode::Ok && !response->connectionLoss && !response->withdrawn;
        return isOk ? succeed(translated(response->summary)) : refuse(translated(response->summary));
    }

    int recordReads() const {
        const auto daemon = cluster::DaemonConnection::open(m_cluster);
        const Result<void> changed = daemon ? (*daemon)->setReadTracing(m_options.recordsReads) : daemon.error();
        const auto status = changed ? (*daemon)->report() : changed.error();
        if (!status) return report(status.error(), process::ExitRefused);

        if (m_options.recordsReads) return succeed(tr("All reads are being recorded."));
        if (status->tracesReads) return succeed(tr("All reads are recorded until the running test ends."));
        return succeed(tr("Reads that set no watch are not being recorded."));
    }

    const cluster::Cluster m_cluster;
    const ClusterOptions& m_options;
    NodeId m_server;  ///< Null if the command applies to the whole cluster.
};

/// Creates the cluster, with the data of a backup if the options name one.
Result<cluster::Cluster> createCluster(const ClusterOptions& options) {
    if (options.restorePaths.isEmpty()) return cluster::Cluster::create(options.name, options.plan);

    const auto backup = cluster::readBackup(options.restorePaths, options.restoreZxid);
    if (!backup) return backup.error();
    cluster::ClusterPlan plan = options.plan;
    plan.restoredTree = backup->tree;
    auto out = cluster::Cluster::create(options.name, plan);
    if (!out) return out;

    for (const Error& warning : backup->warnings)
        process::printDiagnostic(translated(warning));
    const QString summary =
        ClusterCommand::tr("Restored %n znode(s) as of zxid %1.", nullptr, static_cast<int>(backup->tree.size()))
            .arg(model::longZxidText(backup->tree.lastZxid()));
    process::printDiagnostic(summary);
    cluster::logToCluster(*out, cluster::LogEntry::Level::Info, summary);
    return out;
}

/// Clusters may share ports that the user has chosen, as long as only one of them runs.
Result<cluster::Cluster> createAndWarnOfSharedPorts(const ClusterOptions& options) {
    const cluster::ClusterPlan& plan = options.plan;
    QStringList rivals;
    if (plan.clientPort != 0) rivals = cluster::Cluster::namesUsingPorts(plan.clientPort, plan.voters + plan.observers);

    auto out = createCluster(options);
    if (!out) return out;

    for (const QString& rival : rivals) {
        process::printDiagnostic(
            ClusterCommand::tr("Cluster '%1' shares ports with this cluster, so only one of them can run at a time.")
                .arg(rival));
    }
    return out;
}

}  // namespace

int runClusterCommand(ClusterOptions options) {
    if (options.action == ClusterAction::List) return printClusterList(options.printsJson);

    QStringList& settings = options.action == ClusterAction::Create ? options.plan.settings : options.settings;
    const auto expanded = withStandardInput(settings);
    if (!expanded) return report(expanded.error(), process::ExitBadInput);
    settings = *expanded;

    const bool isValidName = cluster::Cluster::nameError(options.name).isEmpty();
    if (options.ignoresMissing && isValidName && !cluster::Cluster::names().contains(options.name)) return 0;
    const auto cluster = options.action == ClusterAction::Create ? createAndWarnOfSharedPorts(options)
                                                                 : cluster::Cluster::open(options.name);
    return cluster ? ClusterCommand(*cluster, options).run() : report(cluster.error(), process::ExitBadInput);
}

}  // namespace qs::cli
