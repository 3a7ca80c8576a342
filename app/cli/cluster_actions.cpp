#include "app/cli/cluster_actions.h"

#include <QDateTime>
#include <QEventLoop>
#include <QFileInfo>
#include <algorithm>

#include "app/cli/cluster_queries.h"
#include "app/cluster/backup/backup.h"
#include "app/cluster/daemon/daemon_backend.h"
#include "app/cluster/files/cluster_config.h"
#include "app/cluster/history/cluster_history.h"
#include "app/cluster/lifecycle/cluster_lifecycle.h"
#include "app/common/monotonic_clock.h"
#include "app/common/plain_error.h"
#include "app/model/store/text.h"
#include "app/model/store/znode_text.h"
#include "app/net/listen_address.h"
#include "app/process/diagnostic.h"
#include "app/recording/recording_files.h"
#include "app/testing/run/statement_reader.h"
#include "engine/base/io/read_file.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

int report(const Error& error, int exitCode) {
    return failWith(translated(error).toStdString(), exitCode);
}

/// Replaces "-" with the lines of standard input, without comments.
Result<QStringList> withStandardInput(QStringList settings) {
    if (settings.removeAll(u"-") == 0) return settings;
    const auto text = io::readStandardInput(io::MaxConfigBytes);
    if (!text) return text.error();
    const qsizetype given = settings.size();
    for (const QString& line : QString::fromStdString(*text).split(u'\n'))
        if (!line.trimmed().isEmpty() && !line.trimmed().startsWith(u'#')) settings << line.trimmed();
    if (settings.size() == given) return Error{"standard input", "expected KEY=VALUE, found no settings"};
    return settings;
}

/// One command for one existing cluster.
class ClusterCommand {
    Q_DECLARE_TR_FUNCTIONS(ClusterCommand)
public:
    ClusterCommand(Cluster cluster, const CommandLineOptions& options)
        : m_cluster(std::move(cluster)),
          m_options(options),
          m_server(options.server == 0 ? NodeId() : NodeId{static_cast<quint16>(options.server)}) {}

    int run() {
        using enum ClusterAction;
        if (const int status = checkServer(); status != 0) return status;
        const ClusterAction action = m_options.clusterAction;
        const auto isAssignment = [](const QString& setting) { return setting.contains(u'='); };
        const bool changesConfig =
            std::ranges::any_of(m_options.settings, isAssignment) || !m_options.removedKeys.isEmpty();
        if (action == Status) return printClusterStatus(m_cluster, m_options.printsJson);
        if (action == Address) return printClusterAddress(m_cluster, m_options.printsJson);
        if (action == Logs) return printClusterLogs(m_cluster, m_options);
        if (action == Config && !changesConfig)
            return printClusterConfig(m_cluster, m_options.settings, m_options.printsJson);
        if (action == Exec) return execute();
        if (action == Record) return record();
        if (action == Create && !m_options.startsCluster)
            return succeed(tr("Created cluster '%1'.").arg(m_cluster.name()));
        const auto lock = FileLock::acquire(m_cluster.commandLockPath());
        if (!lock) return report(lock.error(), ExitRefused);
        if (!*lock) return refuse(tr("cluster '%1' is busy with another command; try again").arg(m_cluster.name()));
        m_cluster.finishInterruptedChange();
        if (const auto error = m_options.selectsLeader ? selectLeader().failure() : std::nullopt)
            return report(*error, ExitRefused);
        ClusterLifecycle lifecycle(m_cluster, **lock);
        if (action == Config) return configure();
        if (action == Remove) return remove(lifecycle);
        if (action == AddServer || action == RemoveServer) return resize(lifecycle);
        return action == Stop ? stop(lifecycle) : start(lifecycle);
    }

private:
    static int succeed(const QString& message) { return printLine(message), 0; }
    static int refuse(const QString& message) { return failWith(message.toStdString(), ExitRefused); }

    int checkServer() const {
        if (m_options.server == 0) return 0;
        const auto set = m_cluster.servers();
        if (!set || set->servers.contains(m_server)) return 0;
        return failWith(tr("cluster '%1' has no server %2").arg(m_cluster.name()).arg(m_options.server).toStdString());
    }

    Result<void> selectLeader() {
        const auto daemon = DaemonConnection::open(m_cluster);
        const auto now = daemon ? (*daemon)->report() : daemon.error();
        if (!now) return now.error();
        m_server = now->leader;
        if (m_server) return {};
        return plainError(tr("cluster '%1' has no leader").arg(m_cluster.name()));
    }

    void warnOfIgnoredJvmFlags() const {
        const QString setting = inheritedJvmFlags();
        const auto set = m_cluster.servers();
        if (setting.isEmpty() || !set || !set->isApache()) return;

        const auto entries = readConfigEntries(*set);
        const auto hasFlags = [&setting](const ConfigEntry& each) {
            return QString(each.key + u'=' + each.value).startsWith(setting);
        };
        if (!entries || std::ranges::any_of(*entries, hasFlags)) return;
        printDiagnostic(tr("SERVER_JVMFLAGS applies only when a cluster is created. To change the Java options, run "
                           "'quorumscope cluster config %1 jvmFlags=OPTIONS'.")
                            .arg(m_cluster.name()));
    }

    /// Handles `create --start`, `start` and `restart`, and prints the connect string.
    int start(ClusterLifecycle& lifecycle) const {
        warnOfIgnoredJvmFlags();
        const bool restarts = m_options.clusterAction == ClusterAction::Restart;
        const auto started = m_options.isRolling ? lifecycle.restartRolling()
                             : m_server
                                 ? (restarts ? lifecycle.restartServer(m_server) : lifecycle.startServer(m_server))
                             : restarts ? lifecycle.restart()
                                        : lifecycle.start(m_options.ownerPid);
        if (const auto error = started.failure()) {
            logToCluster(m_cluster, LogEntry::Level::Warn, translated(*error));
            return report(*error, ExitRefused);
        }
        if (const auto set = m_cluster.servers(); set && !exposureWarning(set->listenAddress).isEmpty()) {
            printDiagnostic(exposureWarning(set->listenAddress));
            printDiagnostic(tr("To accept only local connections, set the client address to 127.0.0.1 "
                               "(clientPortAddress and the server lines) in %1.")
                                .arg(set->configPaths().join(u", ")));
        }
        return printClusterAddress(m_cluster, false);
    }

    int stop(ClusterLifecycle& lifecycle) const {
        if (!m_server && m_cluster.state() == Cluster::State::Stopped)
            return succeed(tr("Cluster '%1' is already stopped.").arg(m_cluster.name()));
        if (const auto error = (m_server ? lifecycle.stopServer(m_server) : lifecycle.stop()).failure())
            return report(*error, ExitRefused);
        return succeed(m_server ? tr("Stopped server %1.").arg(m_server.value)
                                : tr("Stopped cluster '%1'.").arg(m_cluster.name()));
    }

    int resize(ClusterLifecycle& lifecycle) const {
        if (m_options.clusterAction == ClusterAction::AddServer) {
            const auto added = lifecycle.addServer(m_options.addsObserver);
            if (!added) return report(added.error(), ExitRefused);
            printLine(tr("Added server %1.").arg(added->value));
        } else {
            if (const auto error = lifecycle.removeServer(m_server).failure()) return report(*error, ExitRefused);
            printLine(tr("Removed server %1.").arg(m_server.value));
        }
        return printClusterAddress(m_cluster, false);
    }

    int remove(ClusterLifecycle& lifecycle) const {
        const auto set = m_cluster.servers();
        auto error = m_cluster.state() == Cluster::State::Running ? lifecycle.stop().failure() : std::nullopt;
        if (!error) error = m_cluster.remove().failure();
        if (error) return report(*error, ExitRefused);
        QStringList kept;
        if (QFileInfo::exists(m_cluster.directory())) kept << m_cluster.directory();
        for (const auto& [id, server] : set ? set->servers : ServerEntries())
            kept << server.configPath << server.dataDir;
        kept.removeIf([](const QString& path) { return !QFileInfo::exists(path); });
        if (kept.isEmpty()) return succeed(tr("Removed cluster '%1'.").arg(m_cluster.name()));
        return succeed(
            tr("Removed cluster '%1'. Your own files were kept: %2").arg(m_cluster.name(), kept.join(u", ")));
    }

    int configure() const {
        if (m_options.printsJson) return failWith("--json cannot be used with a change");
        const auto set = m_cluster.servers();
        const auto changed = set ? m_cluster.configure({m_options.settings, m_options.removedKeys}) : set.error();
        if (!changed) return report(changed.error(), ExitBadInput);
        if (!*changed) return succeed(tr("The configuration is unchanged."));
        if (!set->ownsData) printLine(tr("Changed %1.").arg(set->configPaths().join(u", ")));
        QStringList keys = m_options.removedKeys;
        for (const QString& setting : m_options.settings)
            keys << setting.section(u'=', 0, 0);
        logToCluster(m_cluster, LogEntry::Level::Info, u"changed the configuration: "_s + keys.join(u", "));
        const ClusterStatus status = readClusterStatus(m_cluster, DaemonConnection::DefaultTimeoutMs);
        if (status.state != Cluster::State::Running) return succeed(tr("Saved. The change applies at the next start."));
        const bool canRoll = allowsRollingRestart(status.report, set->membership);
        return succeed(tr("Saved. To apply the change, run 'quorumscope cluster restart %1'.")
                           .arg(m_cluster.name() + (canRoll ? u" --rolling"_s : QString())));
    }

    int execute() const {
        if (m_options.command == u"help") return succeed(commandHelp());
        const bool isStatus = m_options.command == u"status";
        const auto command = command::parse(m_options.command.toStdString());
        if (!command && !isStatus) return report(command.error(), ExitBadInput);
        const auto daemon = DaemonConnection::open(m_cluster);
        const auto result = daemon
                                ? (*daemon)->execute(daemon_protocol::Request{isStatus ? QString() : m_options.command})
                                : daemon.error();
        if (!result) return report(result.error(), ExitRefused);
        if (!command || !std::holds_alternative<command::ClientRequest>(*command)) return succeed(translated(*result));
        const auto response = (*daemon)->receive<daemon_protocol::ClientResponse>();
        if (!response) return refuse(tr("the request was submitted, but has no response yet"));
        const bool isOk = response->error == tree::ErrorCode::Ok && !response->connectionLoss && !response->withdrawn;
        return isOk ? succeed(translated(response->summary)) : refuse(translated(response->summary));
    }

    int record() const {
        const auto recording = m_cluster.state() == Cluster::State::Running ? receiveHistory() : readHistory();
        if (!recording) return report(recording.error(), ExitRefused);
        const auto contents = (*recording)->contents();
        const auto error = contents
                               ? saveRecording(*contents, m_options.recordingPath, [](int) { return true; }).failure()
                               : contents.error();
        if (error) return report(*error, ExitBadInput);
        trace::Recording& saved = **recording;
        const auto wallTime = [&saved](VirtualTime time) {
            return QDateTime::fromMSecsSinceEpoch(saved.header().startUnixMs + time.ms())
                .toString(u"yyyy-MM-dd HH:mm:ss");
        };
        return succeed(tr("Saved %1, from %2 to %3.")
                           .arg(m_options.recordingPath, wallTime(saved.summary(saved.firstSegment()).startTime),
                                wallTime(saved.summary(saved.lastSegment()).endTime)));
    }

    using RecordingPtr = std::shared_ptr<trace::Recording>;

    Result<RecordingPtr> readHistory() const {
        auto history = openHistory(m_cluster.historyDirectory());
        if (!history) return history.error();
        return std::make_shared<trace::Recording>(std::move(history).value());
    }

    /// Returns the history of a running cluster up to the present, which its files lag behind.
    Result<RecordingPtr> receiveHistory() const {
        const auto set = m_cluster.servers();
        if (!set) return set.error();
        QS_TRY(DaemonConnection::open(m_cluster));
        const VirtualTime end = monotonicNow();
        DaemonBackend backend({m_cluster, *set});
        QEventLoop loop;
        RecordingPtr out;
        std::optional<Error> failure;
        QObject::connect(&backend, &Backend::failed, &loop, [&](const Text& reason) {
            failure = Error{{}, reason};
            loop.quit();
        });
        QObject::connect(&backend, &Backend::recordingOpened, &loop, [&out](const RecordingPtr& recording) {
            (out = recording)->setFileFactory([] { return trace::makeMemoryFile(); });
        });
        QObject::connect(&backend, &Backend::blockReceived, &loop, [&](const QByteArray& block) {
            const auto progress = out->appendBlock(block.toStdString());
            if (!progress) failure = progress.error();
            if (!progress || *backend.clockOrigin() + progress->endTime >= end) return loop.quit();
            backend.acknowledge();
        });
        QTimer::singleShot(0, &backend, &DaemonBackend::start);
        loop.exec();
        backend.stop();
        return failure ? Result<RecordingPtr>(*failure) : out;
    }

    const Cluster m_cluster;
    const CommandLineOptions& m_options;
    NodeId m_server;  ///< Null if the command applies to the whole cluster.
};

/// Creates the cluster, with the data of a backup if the options name one.
Result<Cluster> createCluster(const CommandLineOptions& options) {
    ClusterPlan plan = clusterPlanOf(options);
    plan.historyMiB = options.historyMiB;
    if (options.restorePaths.isEmpty()) return Cluster::create(options.clusterName, plan);
    const auto backup = readBackup(options.restorePaths, options.restoreZxid);
    if (!backup) return backup.error();
    plan.restoredTree = backup->tree;
    auto out = Cluster::create(options.clusterName, plan);
    if (!out) return out;
    for (const Error& warning : backup->warnings)
        printDiagnostic(translated(warning));
    const QString summary =
        ClusterCommand::tr("Restored %n znode(s) as of zxid %1.", nullptr, static_cast<int>(backup->tree.size()))
            .arg(longZxidText(backup->tree.lastZxid()));
    printDiagnostic(summary);
    logToCluster(*out, LogEntry::Level::Info, summary);
    return out;
}

}  // namespace

ClusterPlan clusterPlanOf(const CommandLineOptions& options) {
    const QStringList timeouts = options.usesProductionTimeouts ? productionTimeouts() : QStringList();
    return {options.voterCount,
            options.observerCount,
            options.protocol,
            options.clientPort.value_or(0),
            !options.skipsPortCheck,
            options.listenAddress,
            timeouts + options.settings,
            options.existingConfigs,
            options.apacheHome};
}

int runClusterCommand(CommandLineOptions options) {
    if (options.clusterAction == ClusterAction::List) return printClusterList(options.printsJson);
    const auto settings = withStandardInput(options.settings);
    if (!settings) return report(settings.error(), ExitBadInput);
    options.settings = *settings;
    const bool isValidName = Cluster::nameError(options.clusterName).isEmpty();
    if (options.ignoresMissing && isValidName && !Cluster::names().contains(options.clusterName)) return 0;
    const auto cluster =
        options.clusterAction == ClusterAction::Create ? createCluster(options) : Cluster::open(options.clusterName);
    return cluster ? ClusterCommand(*cluster, options).run() : report(cluster.error(), ExitBadInput);
}

}  // namespace qs::app
