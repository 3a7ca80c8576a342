#include "app/cli/program_process.h"

#include <unistd.h>

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QThread>
#include <algorithm>
#include <csignal>

#include "app/cli/diagnostic.h"
#include "engine/base/format.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

namespace {

constexpr int ProgramExitTimeoutMs = 5'000;
constexpr int ExitPollMs = 5;
constexpr int ChildPollMs = 100;

/// Signals parents before their children, so that a wrapper does not report the death of its child as an error. Returns
/// false if no process has received the signal.
bool sendSignal(std::vector<qint64> processes, int number) {
    std::ranges::sort(processes);
    bool any = false;
    for (const qint64 process : processes)
        if (isProcessRunning(process) && ::kill(pidOf(process), number) == 0) any = true;
    return any;
}

}  // namespace

void killProcesses(const ProgramUnderTest& program) {
    const QDeadlineTimer deadline(ProgramExitTimeoutMs);
    while (sendSignal(program.processes(), SIGKILL) && !deadline.hasExpired())
        QThread::msleep(ExitPollMs);
}

ProgramProcess::ProgramProcess() : m_tree{.run = processKeyOf(::getpid())} {
    connect(&m_process, &QProcess::finished, this, &ProgramProcess::onFinished);
    connect(&m_childTimer, &QTimer::timeout, this, [this] {
        if (!m_tree.processes().empty()) return;
        m_childTimer.stop();
        emit exited();
    });
}

Result<void> ProgramProcess::start(const Options& options) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("ZOOKEEPER_HOSTS"), options.hosts);
    environment.insert(QLatin1String(RunEnvVar), QString::number(m_tree.run));
    m_process.setProcessEnvironment(environment);
    m_process.setProcessChannelMode(QProcess::ForwardedChannels);
    m_process.setInputChannelMode(options.readsInput ? QProcess::ForwardedInputChannel : QProcess::ManagedInputChannel);
    m_process.setChildProcessModifier([options, parent = ::getpid()] {
        if (platform::HasLocalClusters) platform::exitWithParent(parent);
        if (options.hasOwnSession) ::setsid();
        if (!options.writesOutput) ::dup2(STDERR_FILENO, STDOUT_FILENO);
    });
    m_process.start(options.arguments.first(), options.arguments.mid(1));
    m_tree.root = processKeyOf(m_process.processId());
    m_process.closeWriteChannel();
    if (m_process.waitForStarted()) return {};
    return Error{"cannot start " + m_process.program().toStdString(), m_process.errorString().toStdString()};
}

/// For a process that a signal has killed, `code` is the number of that signal.
void ProgramProcess::onFinished(int code, QProcess::ExitStatus status) {
    const bool wasKilled = status == QProcess::CrashExit;
    const bool isExpected = m_isTerminating && (code == SIGTERM || code == (wasKilled ? SIGKILL : 128 + SIGTERM));
    if ((wasKilled || code != 0) && !isExpected)
        m_failure = fmt::format("the program {} {} {}{}", m_process.program().toStdString(),
                                wasKilled ? "was killed by signal" : "exited with code", code,
                                m_isTerminating ? " after SIGTERM" : "");
    if (m_isTerminating) return;
    if (!m_tree.processes().empty()) m_childTimer.start(ChildPollMs);
    emit exited();
}

void ProgramProcess::terminate() {
    if (!hasProcesses()) return;
    m_isTerminating = true;
    m_childTimer.stop();
    std::vector<qint64> processes = m_tree.processes();
    std::erase(processes, m_tree.root);
    // The servers need this thread to consume their trace, and the program may still use them.
    const auto waitWhile = [](int timeoutMs, const auto& condition) {
        for (const QDeadlineTimer deadline(timeoutMs); condition() && !deadline.hasExpired();
             QThread::msleep(ExitPollMs))
            QCoreApplication::processEvents();
    };
    const auto isAnyRunning = [&] { return isRunning() || std::ranges::any_of(processes, isProcessRunning); };
    // A service stops its own workers, but a wrapper such as mvn or a shell does not.
    m_process.terminate();
    waitWhile(ProgramExitTimeoutMs, [this] { return isRunning(); });
    if (sendSignal(processes, SIGTERM)) waitWhile(ProgramExitTimeoutMs, isAnyRunning);
    if (isAnyRunning())
        printDiagnostic(QStringLiteral("warning: killing the program, which has not exited after SIGTERM"));
    killProcesses(m_tree);
    sendSignal(processes, SIGKILL);  // One that has lost both its parent and its environment cannot be found again.
    m_process.kill();
    m_process.waitForFinished();
}

}  // namespace qs::app

#include "moc_program_process.cpp"
