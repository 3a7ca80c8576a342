#include "app/cli/headless_run.h"

#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include <QCoreApplication>
#include <QDir>
#include <QTimer>
#include <cerrno>
#include <cstring>
#include <utility>

#include "app/backend/net/client_socket.h"
#include "app/backend/net/listen_address.h"
#include "app/backend/recording/recording_files.h"
#include "app/cli/diagnostic.h"
#include "app/common/plain_error.h"
#include "engine/base/platform/platform.h"
#include "engine/base/printable.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

// How long to wait for a leader before executing commands without one.
constexpr int StartTimeoutMs = 30'000;
constexpr int ReattachTimeoutMs = 5'000;  ///< how long to wait for a leader in a cluster that was already running
constexpr int ProgramExitTimeoutMs = 5'000;
constexpr int TraceTimeoutMs = 10'000;
/// The disk space for the recent trace, which the steps need if a server catches up on old transactions.
constexpr std::uint64_t RecentTraceBytes = std::uint64_t{64} << 20U;

/// Writes to standard output. Returns 0 on success, or the errno value. EINTR means that SIGINT or SIGTERM arrived
/// while standard output was full.
int writeAll(const QByteArray& bytes) {
    qsizetype done = 0;
    while (done < bytes.size()) {
        const ssize_t count =
            ::write(STDOUT_FILENO, bytes.constData() + done, static_cast<size_t>(bytes.size() - done));
        if (count > 0) done += count;
        if (count < 0 && errno != EINTR && errno != EAGAIN) return errno;
        if (done == bytes.size()) break;
        if (QuitSignals::lastSignalNumber() != 0) return EINTR;
        pollfd output{STDOUT_FILENO, POLLOUT, 0};  // The parent process may have made the descriptor non-blocking.
        ::poll(&output, 1, -1);
    }
    return 0;
}

simulator::SimulatorConfig ensembleOf(const AnyBackendOptions& kind) {
    if (const auto* simulator = std::get_if<SimulatorBackendOptions>(&kind)) return simulator->config;
    const trace::EnsembleSettings settings = settingsOf(kind);
    simulator::SimulatorConfig out;
    out.protocol = settings.protocol;
    out.voterCount = settings.membership.voters.size();
    out.observerCount = settings.membership.observers.size();
    return out;
}

/// Returns the report for a scenario that ends early because the program has failed.
scenario::ScenarioReport interruptedReport(const scenario::Scenario& played, std::vector<trace::CheckerStatus> checks) {
    scenario::ScenarioReport out;
    for (const trace::CheckerStatus& check : checks) {
        const auto expectsIt = [&check](const scenario::ScenarioStep& step) {
            const auto* expected = std::get_if<scenario::ExpectViolation>(&step.action);
            return expected && expected->checkId == check.id;
        };
        if (std::ranges::none_of(played.steps, expectsIt)) out.unexpectedViolationCount += check.violationCount;
    }
    out.checkerStatuses = std::move(checks);
    return out;
}

}  // namespace

HeadlessRun::HeadlessRun(const AnyBackendOptions& kind, std::unique_ptr<TraceFile> trace,
                         const std::optional<scenario::Scenario>& play, Program program)
    : m_trace(std::move(trace)),
      m_backend(makeBackend(kind)),
      m_dispatcher(m_backend),
      m_scenario(play),
      m_program(std::move(program)),
      m_listenAddress(listenAddressOf(kind)),
      m_capabilities(capabilitiesOf(kind)),
      m_isLeaderless(!traitsOf(settingsOf(kind).protocol).hasLeader) {
    if (!m_capabilities.canPlayScenarios)
        m_localRunner = std::make_unique<LocalScenarioRunner>(settingsOf(kind), m_backend, m_dispatcher,
                                                              std::bind_front(&HeadlessRun::onStepsEnded, this));
    if (const auto* named = std::get_if<DaemonBackendOptions>(&kind)) {
        for (const auto& [id, server] : named->servers.servers)
            m_endpoints.append({id, server.ports.clientPort});
    } else if (m_localRunner || m_trace) {
        const auto origin = m_backend.backend().clockOrigin();
        const trace::RecordingHeader header{settingsOf(kind), origin ? unixMsAt(*origin) : 0,
                                            m_capabilities.tracesAllReads};
        startRecording(std::make_shared<trace::Recording>(header, nullptr, 0));
        m_recorder.emplace(*m_recording, trace::Recorder::LongSegmentRecords);
    }
    connectBackend();
    if (!m_scenario) {
        m_statements = std::make_unique<StatementReader>(ensembleOf(kind), m_dispatcher);
        connectStatements();
    }
    connect(&m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        onProgramEnded(status == QProcess::CrashExit ? u"was killed by a signal"_s
                       : code != 0                   ? u"exited with code %1"_s.arg(code)
                                                     : QString());
    });
    connect(&m_quit, &QuitSignals::quitRequested, this, [this] {
        const bool isIncomplete = m_scenario || m_process.state() != QProcess::NotRunning;
        if (!m_finished) m_result.reset();
        finish(isIncomplete ? 128 + QuitSignals::lastSignalNumber() : m_statements->exitCode());
    });
}

HeadlessRun::~HeadlessRun() = default;

void HeadlessRun::connectStatements() {
    const StatementReader* reader = m_statements.get();
    connect(reader, &StatementReader::responseReady, this, &HeadlessRun::print);
    connect(reader, &StatementReader::stepsRequested, this, &HeadlessRun::playSteps);
    connect(reader, &StatementReader::requestSent, this, [this](const std::string& client) {
        if (m_localRunner) m_localRunner->onRequestSent(client);
    });
    connect(reader, &StatementReader::readFailed, this,
            [this](int error) { failStream("read standard input", error); });
    connect(reader, &StatementReader::ended, this, [this] { endAfterProgram(m_statements->exitCode()); });
}

void HeadlessRun::connectBackend() {
    Backend* backend = &m_backend.backend();
    connect(backend, &Backend::endpointsChanged, this, &HeadlessRun::onEndpoints);
    connect(backend, &Backend::leaderChanged, this, [this](NodeId leader) {
        if (leader) begin();
    });
    connect(backend, &Backend::batchReady, this, &HeadlessRun::onBatch);
    connect(backend, &Backend::recordingOpened, this, [this](const std::shared_ptr<trace::Recording>& recording) {
        startRecording(recording);
        onProgress(recording->progress());
    });
    connect(backend, &Backend::blockReceived, this, &HeadlessRun::onBlock);
    connect(&backend->scenarioSignals, &ScenarioSignals::scenarioEnded, this, &HeadlessRun::onStepsEnded);
    connect(&backend->serverSignals, &ServerSignals::clientResponseReceived, this,
            [this](const client::ResponseWithClientName& response) {
                if (m_localRunner) m_localRunner->observe(response);
            });
    connect(&backend->serverSignals, &ServerSignals::serverPaused, this, [this](NodeId server, VirtualTime time) {
        if (m_localRunner) m_localRunner->onServerPaused(server, time);
    });
    connect(backend, &Backend::messageLogged, this,
            [](const Text& line) { printDiagnostic(QString::fromStdString(line.english)); });
    connect(backend, &Backend::startFailed, this, [this](const Text& text) { finish(failWith(text.english)); });
    connect(backend, &Backend::failed, this, [this](const Text& text) {
        if (m_finished) return;
        m_hasEnsembleFailed = true;
        m_result.reset();
        printError("the ensemble stopped: " + text.english);
        // Finish from the event loop, so that the response to the command that caused the failure is printed first.
        QTimer::singleShot(0, this, [this] { finish(ExitRefused); });
    });
}

void HeadlessRun::start() {
    if (const QString warning = exposureWarning(m_listenAddress); !warning.isEmpty()) printDiagnostic(warning);
    m_backend.start();
    const int timeoutMs = m_capabilities.runsInBackground ? ReattachTimeoutMs : StartTimeoutMs;
    QTimer::singleShot(timeoutMs, this, [this, timeoutMs] {
        if (m_hasBegun || m_finished) return;
        printDiagnostic(u"no leader elected within %1 s; running commands anyway"_s.arg(timeoutMs / 1000));
        begin();
    });
}

void HeadlessRun::stop() {
    m_process.disconnect(this);
    m_processGroup != 0 ? void(::kill(-m_processGroup, SIGTERM)) : m_process.terminate();
    if (!m_process.waitForFinished(ProgramExitTimeoutMs)) m_process.kill();
    m_process.waitForFinished();
    m_backend.stop();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
    if (m_trace && m_trace->hasStarted() && !m_trace->close(*m_recording)) failTrace();
}

void HeadlessRun::onEndpoints(const QList<ReplicaEndpoint>& endpoints) {
    if (!endpoints.isEmpty()) m_endpoints = withLastKnownPorts(endpoints, m_endpoints);
    if (m_isLeaderless && !m_endpoints.isEmpty()) begin();
}

void HeadlessRun::begin() {
    if (std::exchange(m_hasBegun, true) || m_finished) return;
    if (m_localRunner && m_capabilities.runsInBackground) m_localRunner->ignoreEarlierHistory();
    // A trigger must be armed before a client learns the connect string.
    if (m_localRunner && m_scenario) return m_localRunner->play(*m_scenario, [this] { announce(); });
    announce();
    if (m_statements && !m_finished) m_statements->start();
}

void HeadlessRun::announce() {
    const QString hosts = connectString(m_endpoints, advertisedHost(m_listenAddress));
    print(u"serving "_s + hosts);
    if (m_program.arguments.isEmpty() || m_finished) return;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"ZOOKEEPER_HOSTS"_s, hosts);
    m_process.setProcessEnvironment(environment);
    m_process.setProcessChannelMode(QProcess::ForwardedChannels);
    m_process.setInputChannelMode(m_statements ? QProcess::ManagedInputChannel : QProcess::ForwardedInputChannel);
    if constexpr (platform::HasLocalClusters)
        m_process.setChildProcessModifier([this, parent = ::getpid()] {
            platform::exitWithParent(parent);
            if (m_program.isTerminated) ::setsid();  // A wrapper such as mvn does not pass on SIGTERM to its children.
        });
    m_process.start(m_program.arguments.first(), m_program.arguments.mid(1));
    if (platform::HasLocalClusters && m_program.isTerminated)
        m_processGroup = static_cast<pid_t>(m_process.processId());
    m_process.closeWriteChannel();
    if (m_process.waitForStarted()) return m_endingStatus ? endAfterProgram(*m_endingStatus) : void();
    m_result.reset();
    finish(failWith(u"cannot start %1: %2"_s.arg(m_program.arguments.first(), m_process.errorString()).toStdString()));
}

// --- Steps

void HeadlessRun::playSteps(const scenario::Scenario& steps) {
    if (m_capabilities.canPlayScenarios) return m_backend.call(&ScenarioControl::playSteps, steps);
    if (const auto problem = LocalScenarioRunner::validate(steps, m_localRunner->coverage()).failure())
        return m_statements->refuseSteps(QString::fromStdString(problem->text.english));
    m_localRunner->play(steps, [] {});
}

void HeadlessRun::onStepsEnded(const scenario::ScenarioReport& report) {
    if (m_finished) return;
    if (m_statements) return m_statements->onStepsEnded(report);
    m_result = {*m_scenario, report};
    m_endingStatus = report.exitCode();
    // A short scenario can end before the first election, and thus before the program has started.
    if (m_hasBegun || m_program.arguments.isEmpty() || report.exitCode() != 0) endAfterProgram(report.exitCode());
}

void HeadlessRun::onProgramEnded(const QString& failure) {
    if (m_finished) return;
    if (!failure.isEmpty()) m_programFailure = u"the program %1 %2"_s.arg(m_program.arguments.first(), failure);
    if (m_endingStatus) return endAfterProgram(*m_endingStatus);
    if (failure.isEmpty()) return;
    if (m_scenario) m_result = {*m_scenario, interruptedReport(*m_scenario, m_checks)};
    endAfterProgram(m_result ? m_result->report.exitCode() : 0);
}

void HeadlessRun::endAfterProgram(int status) {
    m_endingStatus = status;
    if (status == 0 && !m_program.isTerminated && m_process.state() != QProcess::NotRunning) return;
    if (m_finished || isWaitingForTrace()) return;
    // A violation can follow the last statement.
    if (m_statements) status = std::max(status, m_statements->exitCode());
    if (m_result && !m_programFailure.isEmpty()) {
        auto& [played, report] = *m_result;
        std::vector<scenario::ScenarioStep>& steps = played.steps.detach();
        steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(report.completedStepCount),
                     {0, 0, scenario::RunCommand{m_program.arguments.first().toStdString()}});
        report.failure = plainError(m_programFailure);
        report.isRealTime = !m_capabilities.hasTimeControl;
    } else if (!m_programFailure.isEmpty()) {
        printError(m_programFailure.toStdString());
    }
    if (m_result) print(QString::fromStdString(scenario::toText(m_result->scenario, m_result->report)).trimmed());
    finish(m_programFailure.isEmpty() ? status : std::max(status, ExitRefused));
}

/// The trace of a local cluster arrives late. Without its last records, the run could miss a violation.
bool HeadlessRun::isWaitingForTrace() {
    if (m_capabilities.hasTimeControl || m_hasWholeTrace) return false;
    if (m_endTime) return true;
    m_endTime = monotonicNow();
    QTimer::singleShot(TraceTimeoutMs, this, &HeadlessRun::stopWaitingForTrace);
    return true;
}

void HeadlessRun::stopWaitingForTrace() {
    if (!std::exchange(m_hasWholeTrace, true)) endAfterProgram(m_endingStatus.value_or(0));
}

/// Fails the run if an invariant that held during the scenario is violated while the run waits for the program.
void HeadlessRun::checkLateViolations(const trace::Batch& batch) {
    scenario::ScenarioReport& report = m_result->report;
    for (const trace::Violation& violation : batch.violations) {
        const auto check = std::ranges::find(report.checkerStatuses, violation.checkerId, &trace::CheckerStatus::id);
        if (check == report.checkerStatuses.end() || check->violationCount > 0) continue;
        check->violationCount = report.unexpectedViolationCount = 1;
        return endAfterProgram(ExitViolation);
    }
}

// --- The trace

void HeadlessRun::startRecording(const std::shared_ptr<trace::Recording>& recording) {
    m_recording = recording;
    recording->setFileFactory(temporaryRecordingFiles(QDir::tempPath()));
    recording->setMaxDiskBytes(m_trace ? m_trace->retainedBytes() : RecentTraceBytes);
}

void HeadlessRun::onBatch(const trace::BatchPtr& batch) {
    m_backend.backend().acknowledge();
    if (m_recorder) m_recorder->append(*batch);
    onProgress(*batch);
}

void HeadlessRun::onBlock(const QByteArray& block) {
    m_backend.backend().acknowledge();
    const auto progress = m_recording->appendBlock({block.constData(), static_cast<std::size_t>(block.size())});
    if (progress) return onProgress(*progress);
    if (!m_finished) finish(failWith("cannot read the cluster's trace: " + progress.error().message(), ExitRefused));
}

void HeadlessRun::onProgress(const trace::Batch& batch) {
    for (const trace::Violation& violation : batch.violations)
        printDiagnostic(u"invariant %1 violated at record %2: %3"_s.arg(
            QString::fromStdString(violation.checkerId), QString::number(violation.recordSeq),
            QString::fromStdString(violation.text.english)));
    // The counts include the violations before the checkpoint at which the trace of a named cluster begins.
    for (const trace::CheckerStatus& check : batch.checkerStatuses)
        if (m_statements && check.violationCount > 0) m_statements->onViolation(std::string(check.id));
    if (!batch.checkerStatuses.empty()) m_checks = batch.checkerStatuses;
    if (m_result && !m_finished) checkLateViolations(batch);
    if (m_localRunner) m_localRunner->follow(*m_recording, m_checks);
    if (m_trace && !m_trace->write(*m_recording)) {
        failTrace();
        finish(ExitBadInput);
    }
    if (m_endTime && m_backend.backend().clockOrigin().value_or(*m_endTime) + batch.endTime >= *m_endTime)
        stopWaitingForTrace();
}

void HeadlessRun::failTrace() {
    printError(std::exchange(m_trace, nullptr)->error());
    m_hasOutputError = true;
}

// --- Output

/// Prints a line to standard output. A write error ends an interactive run. A scenario continues after a write error,
/// because its exit code still reports the result.
void HeadlessRun::print(const QString& line) {
    const int error = writeAll(QByteArray::fromStdString(toPrintableLines(line.toStdString()) + '\n'));
    if (error == 0) return;
    failStream("write to standard output", error);
    if (!m_scenario) finish(0);
}

void HeadlessRun::failStream(const char* what, int error) {
    if (std::exchange(m_hasOutputError, true)) return;
    printDiagnostic(QString::asprintf("quorumscope: cannot %s: %s", what, std::strerror(error)));
}

void HeadlessRun::finish(int status) {
    if (std::exchange(m_finished, true)) return;
    if (m_statements) m_statements->stop();
    QCoreApplication::exit(status);
}

}  // namespace qs::app

#include "moc_headless_run.cpp"
