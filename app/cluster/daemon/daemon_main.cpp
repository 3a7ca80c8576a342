#include "app/cluster/daemon/daemon_main.h"

#include <fcntl.h>
#include <unistd.h>

#include <QDir>
#include <QFileSystemWatcher>
#include <QTimer>
#include <cerrno>
#include <ranges>

#include "app/backend/local/local_backend.h"
#include "app/cluster/daemon/daemon_server.h"
#include "app/cluster/directory/cluster_history.h"
#include "app/cluster/directory/cluster_log.h"
#include "app/cluster/directory/cluster_progress.h"
#include "app/common/monotonic_clock.h"
#include "app/common/process/cleanup_process.h"
#include "app/common/process/diagnostic.h"
#include "app/common/process/quit_signals.h"
#include "app/common/strings/to_qstring.h"
#include "engine/analysis/history/lookup.h"
#include "engine/base/phrases.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;

namespace {

void detachFromCaller(int keptDescriptor) {
    process::detachFromSession(STDERR_FILENO + 1, keptDescriptor);
    qputenv("QUORUMSCOPE_HOME", QFile::encodeName(QFileInfo(Cluster::rootDirectory()).path()));  // It may be relative.
    QDir::setCurrent(u"/"_s);
}

void redirect(int descriptor, const QString& path, int flags) {
    const int file = ::open(QFile::encodeName(path).constData(), flags | O_NOFOLLOW, 0600);
    if (file < 0) return;
    ::dup2(file, descriptor);
    ::close(file);
}

class Daemon : public QObject {
public:
    /// Writes the exit code for the calling process to `readyPipe`.
    Daemon(const Cluster& cluster, const FileLock& lock, const backend::LocalBackendOptions& options,
           const ClusterProgress& progress, int readyPipe)
        : m_cluster(cluster),
          m_lock(lock),
          m_lockWatcher({cluster.daemonLockPath()}),
          m_backend(std::make_unique<backend::LocalBackend>(options)),
          m_dispatcher(m_backend),
          m_history(cluster.historyDirectory(), {settingsOf(options), unixMsAt(*m_backend.backend().clockOrigin())},
                    cluster.maxHistoryBytes(), progress.historyFile),
          m_lastWrite(progress.lastWrite),
          m_labelCount(progress.labelCount),
          m_progress(cluster),
          m_server(cluster, m_history.recording(), m_backend, m_dispatcher),
          m_readyPipe(readyPipe) {
        const auto* backend = qobject_cast<const backend::LocalBackend*>(&m_backend.backend());
        connect(backend, &backend::Backend::endpointsChanged, this, &Daemon::listen);
        connect(backend, &backend::Backend::startFailed, this, &Daemon::fail);
        connect(backend, &backend::Backend::failed, this, &Daemon::fail);
        connect(backend, &backend::Backend::batchReady, this, &Daemon::onBatch);
        connect(backend, &backend::LocalBackend::lastWriteChanged, this, [this](const analysis::LastWrite& write) {
            m_lastWrite = write;
            saveProgress();
        });
        connect(backend, &backend::LocalBackend::labelCountChanged, this, [this](std::uint32_t count) {
            m_labelCount = count;
            saveProgress();
        });
        connect(backend, &backend::Backend::messageLogged, this, [this](const Text& line) {
            if (line.phrase != Phrase::ClientResponse) log(LogEntry::Level::Warn, line.english);
        });
        connect(backend, &backend::Backend::commandFinished, this,
                [this](const trace::CommandPtr& command, bool ok, const Text& text) {
                    // Client requests are left out, because they contain znode data.
                    if (ok && command && !command::drivesBuiltInClient(*command))
                        log(LogEntry::Level::Info, command::format(*command) + ": " + text.english);
                });
        connect(&m_quit, &process::QuitSignals::quitRequested, this, [] { QCoreApplication::exit(0); });
        connect(&m_ownerTimer, &QTimer::timeout, this, &Daemon::checkOwner);
        connect(&m_ownerTimer, &QTimer::timeout, this, &Daemon::checkLock);
        connect(&m_lockWatcher, &QFileSystemWatcher::fileChanged, this, &Daemon::checkLock);
    }

    int run() {
        constexpr int OwnerCheckIntervalMs = 250;

        logEarlierCrash();
        log(LogEntry::Level::Info, "starting the cluster; daemon PID " + std::to_string(::getpid()));
        m_ownerTimer.start(OwnerCheckIntervalMs);
        m_backend.start();

        const int status = QCoreApplication::exec();

        // The backend's last signals are still queued. They must reach the history and the clients before the reason.
        m_isStopping = true;
        m_server.close();
        m_backend.stop();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
        m_server.announceStop(m_failure.empty() ? makeText<Phrase::ClusterStopped>() : m_failure);
        m_history.close();
        saveProgress();
        log(LogEntry::Level::Info, "the cluster has stopped");
        return status;
    }

private:
    /// The process that has started the daemon waits until the daemon listens or exits.
    bool isCallerWaiting() const { return m_readyPipe >= 0; }

    void log(LogEntry::Level level, const std::string& message) const {
        logToCluster(m_cluster, level, toQString(message));
    }

    /// Only a daemon that was killed leaves its socket behind.
    void logEarlierCrash() const {
        if (!QFileInfo::exists(m_cluster.directory() + u'/' + Cluster::SocketName)) return;

        std::string message = "the previous daemon did not shut down";
        if (const QStringList files = historyFiles(m_cluster.historyDirectory()); !files.isEmpty())
            message += "; the history ends at " +
                       QFileInfo(files.last()).lastModified().toString(u"yyyy-MM-dd HH:mm:ss").toStdString() + ", in " +
                       files.last().toStdString();
        log(LogEntry::Level::Warn, message);
    }

    void listen() {
        const bool isStarting = isCallerWaiting() && !m_isStopping && m_failure.empty();
        if (!isStarting) return;
        if (const auto error = m_server.listen().failure()) return fail(error->text);

        // Report success to the calling process, whose standard error is no longer needed.
        redirect(STDERR_FILENO, m_cluster.logPath(), O_WRONLY | O_CREAT | O_APPEND);
        [[maybe_unused]] const auto written = ::write(m_readyPipe, "\0", 1);
        ::close(std::exchange(m_readyPipe, -1));
    }

    void fail(const Text& reason) {
        m_failure = reason;
        log(LogEntry::Level::Error, reason.english);
        if (isCallerWaiting()) process::printError(reason.english);
        QCoreApplication::exit(process::ExitRefused);
    }

    /// The backend reads and checks the traces on its own thread, and continues while this one writes a checkpoint.
    void onBatch(const trace::BatchPtr& batch) {
        m_backend.backend().acknowledge();
        for (const trace::Violation& each : batch->violations)
            log(LogEntry::Level::Error, "invariant " + each.checkerId + " violated: " + each.text.english);

        m_history.append(*batch);
        saveProgress();
        const std::string problem = m_history.problem();
        if (problem != m_historyProblem) {
            m_historyProblem = problem;
            m_server.setHistoryProblem(toQString(problem));
            if (!problem.empty()) log(LogEntry::Level::Warn, "the history is not being stored: " + problem);
        }
        m_server.publishTrace();
    }

    void saveProgress() {
        m_progress.save({.lastWrite = m_lastWrite, .historyFile = m_history.fileNumber(), .labelCount = m_labelCount});
    }

    /// No command can reach a daemon whose directory has been deleted. Another cluster may already have the same path,
    /// so nothing more may be written there. The kernel kills the servers when this process exits.
    void checkLock() const {
        if (!m_lock.isAt(m_cluster.daemonLockPath())) ::_exit(process::ExitRefused);
    }

    void checkOwner() const {
        const qint64 owner = m_cluster.owner();
        if (owner == 0) return;

        // A process that has exited has no executable, even before its parent has reaped it.
        std::error_code error;
        (void)std::filesystem::read_symlink("/proc/" + std::to_string(owner) + "/exe", error);
        if (error != std::errc::no_such_file_or_directory) return;

        log(LogEntry::Level::Info, "the process that owns the cluster has exited");
        QCoreApplication::exit(0);
    }

    const Cluster m_cluster;
    const FileLock& m_lock;
    QFileSystemWatcher m_lockWatcher;
    process::QuitSignals m_quit;
    backend::BackendHandle m_backend;
    backend::CommandDispatcher m_dispatcher;
    HistoryWriter m_history;
    analysis::LastWrite m_lastWrite;
    std::uint32_t m_labelCount;
    ProgressWriter m_progress;
    DaemonServer m_server;
    QTimer m_ownerTimer;
    int m_readyPipe;  ///< -1 once the daemon is listening
    std::string m_historyProblem;
    Text m_failure;
    bool m_isStopping = false;
};

/// Returns nothing if the history is off or damaged, which must not prevent the start.
std::vector<analysis::TracedSession> sessionsLeftOpen(const Cluster& cluster) {
    const Result<HistoryPart> previous = openHistory(cluster.historyDirectory());
    if (!previous) return {};

    const auto sessions = analysis::findOpenSessions(*previous->recording);
    return sessions ? *sessions : std::vector<analysis::TracedSession>();
}

/// Returns the last write of the newest readable run in which a server has served.
analysis::LastWrite lastWriteInHistory(const Cluster& cluster) {
    std::vector<StoredRun> runs = groupByRun(historyFiles(cluster.historyDirectory()));
    for (StoredRun& run : runs | std::views::reverse) {
        while (!run.paths.isEmpty()) {
            const Result<HistoryPart> part = takeLastPart(run.paths);
            if (!part) continue;

            const auto write = analysis::findLastWrite(*part->recording);
            if (write && *write) return **write;
        }
    }
    return {};
}

}  // namespace

int runDaemon(const Cluster& cluster, int argc, char** argv) {
    int ready[2] = {-1, -1};
    const pid_t child = ::pipe(ready) == 0 ? ::fork() : -1;
    if (child < 0)
        return process::failWith("cannot start the daemon: " + qt_error_string(errno).toStdString(),
                                 process::ExitRefused);

    // The calling process waits for the daemon's exit code.
    if (child > 0) {
        ::close(ready[1]);
        char status = process::ExitRefused;  // The pipe closes without data if the daemon exits.
        [[maybe_unused]] const auto count = ::read(ready[0], &status, 1);
        return status;
    }

    // The child process becomes the daemon.
    detachFromCaller(ready[1]);
    ::fcntl(ready[1], F_SETFD, FD_CLOEXEC);
    redirect(STDIN_FILENO, u"/dev/null"_s, O_RDONLY);
    redirect(STDOUT_FILENO, u"/dev/null"_s, O_WRONLY);

    const QCoreApplication application(argc, argv);
    const auto lock = FileLock::acquire(cluster.daemonLockPath());
    if (!lock) return process::failWith(lock.error());
    if (!*lock)
        return process::failWith(makeText<Phrase::ClusterAlreadyRunning>(cluster.directory().toStdString()).english);

    const auto servers = cluster.servers();
    if (!servers) return process::failWith(servers.error());
    (*lock)->setNote(Cluster::daemonLockNote(servers->membership));

    const std::optional<ClusterProgress> saved = readProgress(cluster);
    const ClusterProgress progress = saved ? *saved : ClusterProgress{.lastWrite = lastWriteInHistory(cluster)};
    const backend::LocalBackendOptions options{.servers = *servers,
                                               .inheritedSessions = sessionsLeftOpen(cluster),
                                               .inheritedWrite = progress.lastWrite,
                                               .inheritedLabelCount = progress.labelCount};
    return Daemon(cluster, **lock, options, progress, ready[1]).run();
}

}  // namespace qs::cluster
