#include "app/common/process/program_process.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QThread>
#include <algorithm>
#include <csignal>
#include <cstring>
#include <set>

#include "app/common/process/diagnostic.h"
#include "app/common/process/output_stream.h"
#include "app/common/process/reaper.h"
#include "app/common/strings/to_qstring.h"

namespace qs::process {

namespace {

constexpr int ProgramExitTimeoutMs = 5'000;
constexpr int ExitPollMs = 5;

/// Signals parents before their children, so that a wrapper does not report the death of its child as an error. Returns
/// false if no process has received the signal.
bool sendSignal(std::vector<qint64> processes, int number) {
    std::ranges::sort(processes);
    bool any = false;
    for (const qint64 process : processes)
        if (net::isProcessRunning(process) && ::kill(net::pidOf(process), number) == 0) any = true;
    return any;
}

/// A process can fork between the scan and the signal, so this repeats until it finds no new one.
template <class Scan>
void freezeAll(Scan scan) {
    std::set<qint64> frozen;
    for (std::vector<qint64> found = scan(); !found.empty();) {
        sendSignal(found, SIGSTOP);
        frozen.insert(found.begin(), found.end());

        found = scan();
        std::erase_if(found, [&frozen](qint64 each) { return frozen.contains(each); });
    }
}

}  // namespace

void killProcesses(const ProgramUnderTest& program) {
    const QDeadlineTimer deadline(ProgramExitTimeoutMs);
    while (sendSignal(net::processesOf(program), SIGKILL) && !deadline.hasExpired())
        QThread::msleep(ExitPollMs);
}

void freezeProcesses(const ProgramUnderTest& program) {
    freezeAll([&program] { return net::processesOf(program); });
}

void thawProcesses(const ProgramUnderTest& program) {
    sendSignal(net::processesOf(program), SIGCONT);
}

QProcessEnvironment environmentWith(const std::map<std::string, QString>& variables) {
    QProcessEnvironment out = QProcessEnvironment::systemEnvironment();
    for (const auto& [name, value] : variables) {
        if (value.isNull()) {
            out.remove(toQString(name));
        } else {
            out.insert(toQString(name), value);
        }
    }
    out.insert(QLatin1String(net::RunEnvVar), QString::number(net::processKeyOf(::getpid())));
    return out;
}

ProgramProcess::ProgramProcess() {
    connect(&m_reaper, &QProcess::channelReadyRead, this, [this](int channel) {
        m_reaper.setCurrentReadChannel(channel);
        QByteArray& captured = m_captured.at(static_cast<std::size_t>(channel));
        captured.append(m_reaper.readAll());

        // A log often repeats the effect of a problem until it has pushed out the cause.
        constexpr QByteArrayView Gap = "\n[...]\n";
        const qsizetype excess = captured.size() - MaxCapturedBytes;
        if (excess > 0) captured.replace(MaxCapturedBytes / 2, excess + Gap.size(), Gap);
    });

    connect(&m_reports, &QSocketNotifier::activated, this, &ProgramProcess::readReports);
    connect(&m_reaper, &QProcess::finished, this, [this] {
        endRelays();
        readReports();
        if (isRunning()) return onExit(m_firstPid, SIGKILL);  // Somebody has killed the reaper.
        if (!m_isTerminating) emit exited();
    });
}

ProgramProcess::~ProgramProcess() {
    kill();
    m_reports.setEnabled(false);
    if (m_reports.isValid()) ::close(static_cast<int>(m_reports.socket()));
}

Result<void> ProgramProcess::start(const Options& options) {
    m_name = options.arguments.first().toStdString();
    const auto failure = [this](const std::string& reason) { return Error{"cannot start " + m_name, reason}; };

    int ends[2] = {-1, -1};
    if (::pipe(ends) != 0) return failure(std::strerror(errno));
    for (const int end : ends)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    const auto [readEnd, writeEnd] = ends;
    m_reports.setSocket(readEnd);

    m_reaper.setProcessEnvironment(environmentWith(options.variables));
    if (options.output != Output::Captured) m_reaper.setProcessChannelMode(QProcess::ForwardedChannels);
    if (options.output == Output::CapturedOutput) m_reaper.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    m_reaper.setInputChannelMode(options.readsInput ? QProcess::ForwardedInputChannel : QProcess::ManagedInputChannel);
    m_reaper.setChildProcessModifier([options, descriptors = beginRelays(options.output), reports = writeEnd] {
        ::fcntl(reports, F_SETFD, 0);
        if (options.hasOwnSession) ::setsid();
        ::dup2(descriptors.output, STDOUT_FILENO);
        ::dup2(descriptors.errors, STDERR_FILENO);
    });

    m_reaper.start(QCoreApplication::applicationFilePath(),
                   QStringList{toQString(ReaperOption), QString::number(writeEnd)} + options.arguments);
    ::close(writeEnd);
    m_tree.run = m_tree.root = net::processKeyOf(m_reaper.processId());
    if (!options.input.isEmpty()) m_reaper.write(options.input);
    m_reaper.closeWriteChannel();
    if (!m_reaper.waitForStarted()) return failure(m_reaper.errorString().toStdString());

    // The first report says whether the program has started. The later ones arrive through the event loop.
    ReaperReport started{.pid = 0, .status = ECHILD};  // This remains if the reaper exits without a report.
    while (::read(readEnd, &started, sizeof started) < 0 && errno == EINTR) {
    }
    ::fcntl(readEnd, F_SETFL, O_NONBLOCK);
    if (started.status != 0) {
        kill();
        return failure(std::strerror(started.status));
    }

    m_firstPid = started.pid;
    m_reports.setEnabled(true);
    return {};
}

ProgramProcess::OutputDescriptors ProgramProcess::beginRelays(Output mode) {
    if (mode == Output::Captured) return {};

    const int errors = m_relays.emplace_back(&standardError())->beginRelay();
    if (mode == Output::CapturedOutput) return {.errors = errors};
    if (mode == Output::StandardError) return {.output = errors, .errors = errors};

    standardOutput().shareCursor();
    return {.output = m_relays.emplace_back(&standardOutput())->beginRelay(), .errors = errors};
}

void ProgramProcess::endRelays() {
    for (OutputStream* stream : std::exchange(m_relays, {}))
        stream->endRelay();
}

void ProgramProcess::readReports() {
    while (m_reports.isEnabled()) {
        ReaperReport report;
        const auto count = ::read(static_cast<int>(m_reports.socket()), &report, sizeof report);
        if (count < 0) return;
        if (count == 0) return m_reports.setEnabled(false);  // The reaper has closed the pipe.

        onExit(report.pid, report.status);
    }
}

void ProgramProcess::onExit(int pid, int status) {
    const bool isFirst = pid == m_firstPid;
    const bool wasKilled = WIFSIGNALED(status);
    const ProcessFailure failure{.program = m_name,
                                 .code = wasKilled ? WTERMSIG(status) : WEXITSTATUS(status),
                                 .wasKilled = wasKilled,
                                 .isBackground = !isFirst,
                                 .followsSigterm = m_isTerminating};

    if (failure.code != 0 && !isExpected(failure)) {
        std::optional<ProcessFailure>& background = isRunning() ? m_daemonFailure : m_lateFailure;
        std::optional<ProcessFailure>& kept = isFirst ? m_failure : background;
        if (!kept) kept = failure;
    }

    if (isFirst) m_firstPid = 0;
    if (!m_isTerminating) emit exited();
}

bool ProgramProcess::isExpected(const ProcessFailure& failure) const {
    const int code = failure.code;
    // A shell or a JVM reports a fatal signal as 128 plus its number.
    const bool wasStopped = code == SIGTERM || code == (failure.wasKilled ? SIGKILL : 128 + SIGTERM);
    if (!failure.isBackground) return m_isTerminating && wasStopped;

    // A program often stops its helpers just before it exits. After terminate(), helpers fail for lack of their parent.
    if (m_isTerminating || wasStopped) return true;
    return failure.wasKilled && (code == SIGPIPE || code == SIGINT || code == SIGHUP);
}

void ProgramProcess::requestExit() const {
    if (isRunning()) ::kill(m_firstPid, SIGTERM);
}

void ProgramProcess::freeze() {
    m_isFrozen = true;
    freezeAll([this] { return descendants(); });
}

void ProgramProcess::thaw() {
    if (std::exchange(m_isFrozen, false)) sendSignal(descendants(), SIGCONT);
}

void ProgramProcess::beginTermination() {
    if (!hasProcesses() || std::exchange(m_isTerminating, true)) return;
    requestExit();

    // A stopped process cannot handle SIGTERM, whether freeze() or the user has stopped it.
    m_isFrozen = false;
    sendSignal(descendants(), SIGCONT);
}

void ProgramProcess::terminate() {
    if (!hasProcesses()) return;
    beginTermination();

    // The servers need this thread to consume their trace, and the program may still use them.
    const auto waitWhile = [](int timeoutMs, const auto& condition) {
        const QDeadlineTimer deadline(timeoutMs);
        while (condition() && !deadline.hasExpired()) {
            QCoreApplication::processEvents();
            QThread::msleep(ExitPollMs);
        }
    };

    // A service stops its own workers, but a wrapper such as mvn or a shell does not.
    waitWhile(ProgramExitTimeoutMs, [this] { return isRunning(); });
    sendSignal(descendants(), SIGTERM);
    const bool isOnlyFirstLeft = isRunning() && descendants().size() == 1;  // That process has already had its time.
    waitWhile(isOnlyFirstLeft ? 0 : ProgramExitTimeoutMs, [this] { return hasProcesses(); });

    if (hasProcesses())
        printDiagnostic(QStringLiteral("warning: killing the program, which has not exited after SIGTERM"));
    kill();
}

std::vector<qint64> ProgramProcess::descendants() const {
    std::vector<qint64> out = m_tree.root == 0 ? std::vector<qint64>() : net::processesOf(m_tree);
    std::erase(out, m_tree.root);
    return out;
}

/// The reaper dies last, so that no process can escape by losing its parent.
void ProgramProcess::kill() {
    m_isTerminating = true;
    if (isRunning()) ::kill(m_firstPid, SIGKILL);

    const QDeadlineTimer deadline(ProgramExitTimeoutMs);
    // Only the reaper's exit shows that all processes are gone. A scan can miss a dying process and its children.
    while (hasProcesses() && !deadline.hasExpired()) {
        sendSignal(descendants(), SIGKILL);
        m_reaper.waitForFinished(ExitPollMs);
    }

    m_reaper.kill();
    m_reaper.waitForFinished();
    endRelays();
}

}  // namespace qs::process

#include "moc_program_process.cpp"
