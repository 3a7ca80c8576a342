#include "app/testing/run/headless_run.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <csignal>
#include <cstring>
#include <utility>

#include "app/common/monotonic_clock.h"
#include "app/common/temporary_directory.h"
#include "app/net/listen_address.h"
#include "app/net/peer_program.h"
#include "app/process/diagnostic.h"
#include "app/recording/recording_files.h"
#include "app/testing/run/program_history.h"
#include "engine/base/format.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int StartTimeoutMs = 120'000;  ///< how long new servers may take to start
constexpr int LeaderTimeoutMs = 5'000;   ///< how long to wait for a leader in a cluster that was already running
constexpr int TraceTimeoutMs = 60'000;
constexpr int RepeatIntervalMs = 10;
constexpr int LongWaitMs = 10'000;  ///< after this time, the run says what it is waiting for
constexpr int OwnerCheckIntervalMs = 100;
/// The disk space for the recent trace, which a failed run keeps.
constexpr std::uint64_t RecentTraceBytes = std::uint64_t{64} << 20U;

simulator::SimulatorConfig ensembleOf(const AnyBackendOptions& kind) {
    if (const auto* simulator = std::get_if<SimulatorBackendOptions>(&kind)) return simulator->config;
    const trace::EnsembleSettings settings = settingsOf(kind);
    simulator::SimulatorConfig out;
    out.protocol = settings.protocol;
    out.voterCount = settings.membership.voters.size();
    out.observerCount = settings.membership.observers.size();
    return out;
}

/// Returns the number of violations that no step of the scenario expects.
std::uint64_t countUnexpected(const scenario::Scenario& played, const std::vector<trace::CheckerStatus>& checks) {
    std::uint64_t out = 0;
    for (const trace::CheckerStatus& check : checks) {
        const auto expectsIt = [&check](const scenario::ScenarioStep& step) {
            const auto* expected = std::get_if<scenario::ExpectViolation>(&step.action);
            return expected && expected->checkId == check.id;
        };
        if (check.violationCount > 0 && std::ranges::none_of(played.steps, expectsIt)) out += check.violationCount;
    }
    return out;
}

/// Returns true if no other program can know the ports of the ensemble.
bool hasPrivatePorts(const RunOptions& options) {
    if (const auto* simulator = std::get_if<SimulatorBackendOptions>(&options.ensemble))
        return simulator->prefersFreePorts;
    const auto* plan = std::get_if<ClusterPlan>(&options.ensemble);
    return plan && plan->clientPort == 0;
}

QJsonValue idOrNull(NodeId node) {
    return node ? QJsonValue(node.value) : QJsonValue();
}

}  // namespace

ProgramUnderTest programUnderTest(const RunOptions& options) {
    const qint64 self = processKeyOf(QCoreApplication::applicationPid());
    const bool hasOwner = options.ownerPid != 0;
    if (!hasOwner && options.program.isEmpty()) return {.run = self};
    return {hasOwner ? processKeyOf(options.ownerPid) : self, self, hasPrivatePorts(options), hasOwner};
}

HeadlessRun::HeadlessRun(const RunOptions& options, const AnyBackendOptions& kind, std::unique_ptr<TraceFile> trace,
                         const std::optional<scenario::Scenario>& play)
    : m_options(options),
      m_scenario(play),
      m_listenAddress(listenAddressOf(kind)),
      m_capabilities(capabilitiesOf(kind)),
      m_isLeaderless(!traitsOf(settingsOf(kind).protocol).hasLeader),
      m_scope{programUnderTest(options), options.isTest(), !m_capabilities.runsInBackground},
      m_output(options),
      m_trace(std::move(trace)),
      m_backend(makeBackend(kind)),
      m_dispatcher(m_backend) {
    if (!m_capabilities.canPlayScenarios)
        m_localRunner = std::make_unique<LocalScenarioRunner>(settingsOf(kind), m_backend, m_dispatcher,
                                                              std::bind_front(&HeadlessRun::probeProgram, this),
                                                              std::bind_front(&HeadlessRun::onStepsEnded, this));
    if (const auto* local = std::get_if<LocalBackendOptions>(&kind)) m_localRunner->watchLogs(local->servers);
    if (const auto* named = std::get_if<DaemonBackendOptions>(&kind)) {
        m_localRunner->watchLogs(named->servers);
        for (const auto& [id, server] : named->servers.servers)
            m_endpoints.append({id, server.ports.clientPort});
    } else {
        const auto origin = m_backend.backend().clockOrigin();
        const trace::RecordingHeader header{settingsOf(kind), origin ? unixMsAt(*origin) : 0,
                                            m_capabilities.tracesAllReads || m_scope.isTest};
        startRecording(std::make_shared<trace::Recording>(header, nullptr, 0));
        m_recorder.emplace(*m_recording, trace::Recorder::LongSegmentRecords, trace::Recorder::Checkpoints::Rare);
    }
    connectBackend();
    if (!m_scenario) {
        m_statements = std::make_unique<StatementReader>(ensembleOf(kind), m_dispatcher, options.program.value(0));
        connectStatements();
    }
    connect(&m_program, &ProgramProcess::exited, this, &HeadlessRun::onProgramExited);
    connect(&m_quit, &QuitSignals::quitRequested, this, &HeadlessRun::onSignal);
    connect(&m_ownerTimer, &QTimer::timeout, this, [this] {
        if (m_scope.program.root == 0 || !isProcessRunning(m_scope.program.root)) abort(ExitBadInput);
    });
    if (options.ownerPid != 0) m_ownerTimer.start(OwnerCheckIntervalMs);
}

HeadlessRun::~HeadlessRun() = default;

void HeadlessRun::connectStatements() {
    const StatementReader* reader = m_statements.get();
    connect(reader, &StatementReader::responseReady, this, [this](bool ok, const QString& text, QJsonObject details) {
        // An owner decides for itself whether a refused statement fails its test.
        if (!ok && !m_failure && m_options.ownerPid == 0) m_failure = {now(), text.toStdString()};
        details.insert(u"leader", idOrNull(m_leader));
        m_output.printResponse(ok, text, details);
        if (m_output.hasFailed()) abort(ExitBadInput);
    });
    connect(reader, &StatementReader::stepsRequested, this, &HeadlessRun::playSteps);
    connect(reader, &StatementReader::queryReceived, this,
            [this](StatementReader::Query query, const std::string& argument) {
                awaitTrace([=, this] { respondToQuery(query, argument); });
            });
    connect(reader, &StatementReader::commandExecuted, this, [this](const command::Command& command) {
        const auto* request = std::get_if<command::ClientRequest>(&command);
        if (request && m_localRunner) m_localRunner->onRequestSent(request->client);
        if (m_options.terminatesProgram && command::injectsFault(command)) m_uncheckedFault = command::format(command);
    });
    connect(reader, &StatementReader::readFailed, this,
            [this](int error) { m_output.fail(fmt::format("cannot read standard input: {}", std::strerror(error))); });
    connect(reader, &StatementReader::ended, this,
            [this](bool hasQuit) { hasQuit || m_options.ownerPid == 0 ? onAllStepsEnded() : abort(ExitBadInput); });
}

void HeadlessRun::connectBackend() {
    Backend* backend = &m_backend.backend();
    connect(backend, &Backend::endpointsChanged, this, [this](const QList<ReplicaEndpoint>& endpoints) {
        if (!endpoints.isEmpty()) m_endpoints = withLastKnownPorts(endpoints, m_endpoints);
        if (m_isLeaderless && !m_endpoints.isEmpty()) enter();
    });
    connect(backend, &Backend::leaderChanged, this, [this](NodeId leader) {
        m_leader = leader;
        if (leader) enter();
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
                if (m_localRunner && m_stage < Stage::Judging) m_localRunner->observe(response);
            });
    connect(&backend->serverSignals, &ServerSignals::serverPaused, this, [this](NodeId server, VirtualTime time) {
        if (m_localRunner && m_stage < Stage::Judging) m_localRunner->onServerPaused(server, time);
    });
    connect(backend, &Backend::messageLogged, this, [this](const Text& line) {
        if (QuitSignals::lastSignalNumber() != 0) return;  // Ctrl+C also stops the servers.
        // The simulator logs a failed step, which the outcome reports as well.
        if (!m_scenario || !line.english.starts_with(m_scenario->file + ':'))
            printDiagnostic(QString::fromStdString(line.english));
    });
    connect(backend, &Backend::startFailed, this, [this](const Text& text) { abort(failWith(text.english)); });
    connect(backend, &Backend::failed, this, [this](const Text& text) {
        // End from the event loop, so that the response to the command that caused the failure is printed first.
        m_hasEnsembleFailed = true;
        QTimer::singleShot(0, this, [this, text] { failEnsemble("the ensemble stopped: " + text.english); });
    });
}

int HeadlessRun::exec() {
    if (const QString warning = exposureWarning(m_listenAddress); !warning.isEmpty()) printDiagnostic(warning);
    m_backend.start();
    QTimer::singleShot(isOneOf<ClusterPlan>(m_options.ensemble) ? StartTimeoutMs : LeaderTimeoutMs, this,
                       &HeadlessRun::onStartTimeout);
    QCoreApplication::exec();
    m_program.terminate();
    m_backend.stop();
    closeTrace();
    return m_exitCode == 0 && m_output.hasFailed() ? ExitBadInput : m_exitCode;
}

// --- Starting

template <class Parameter>
void HeadlessRun::repeatCall(void (RunControl::*method)(Parameter), const std::decay_t<Parameter>& argument,
                             const std::function<void()>& next) {
    m_dispatcher.call(method, argument, [=, this](bool ok, const Text& awaited) {
        if (!ok) return failEnsemble(awaited.english);
        if (awaited.empty()) return next();
        if (m_waitTime.isValid() && m_waitTime.hasExpired(LongWaitMs)) {
            printDiagnostic(QString::fromStdString("waiting for " + awaited.english));
            m_waitTime.invalidate();
        }
        QTimer::singleShot(RepeatIntervalMs, this, [=, this] { repeatCall(method, argument, next); });
    });
}

void HeadlessRun::onStartTimeout() {
    if (m_stage < Stage::Playing && isOneOf<ClusterPlan>(m_options.ensemble))
        return failEnsemble(fmt::format("the servers did not start within {} s", StartTimeoutMs / 1000));
    if (m_stage != Stage::Starting) return;
    if (m_options.program.isEmpty())
        printDiagnostic(u"no leader elected within %1 s; running commands anyway"_s.arg(LeaderTimeoutMs / 1000));
    enter();
}

void HeadlessRun::enter() {
    if (m_stage != Stage::Starting) return;
    m_stage = Stage::Entering;
    m_waitTime.start();
    m_localRunner ? repeatCall(&RunControl::beginRun, m_scope, [this] { begin(); }) : begin();
}

void HeadlessRun::begin() {
    if (m_stage != Stage::Entering) return;
    const bool hasProgram = m_scope.program.root != 0;
    if (m_capabilities.runsInBackground && hasProgram && !m_leader) return failEnsemble("the cluster has no leader");
    m_stage = Stage::Playing;
    emit begun();
    FaultAudit::Options audit{hasProgram};
    if (m_capabilities.runsInBackground) {
        audit.sharedSince = m_startTime = now();
        m_localRunner->ignoreEarlierHistory(m_startTime, hasProgram);
    }
    m_audit.emplace(audit);
    // A trigger must be armed before a client learns the connect string.
    if (m_localRunner && m_scenario) return m_localRunner->play(*m_scenario, [this] { announce(); });
    announce();
    if (m_statements && m_stage == Stage::Playing) m_statements->start();
}

void HeadlessRun::announce() {
    m_hosts = connectString(m_endpoints, advertisedHost(m_listenAddress));
    if (!m_hosts.isEmpty()) m_output.printServing(m_hosts);
    // A scenario continues after a write error, because its exit code still reports the result.
    if (m_statements && m_output.hasFailed()) return abort(ExitBadInput);
    if (m_options.program.isEmpty() || m_failure) return;
    const auto output =
        m_options.printsJson ? ProgramProcess::Output::StandardError : ProgramProcess::Output::StandardOutput;
    const auto started = m_program.start({m_options.program,
                                          {{"ZOOKEEPER_HOSTS", m_hosts}},
                                          !m_statements,
                                          output,
                                          m_options.terminatesProgram || m_options.printsJson});
    if (!started.ok()) abort(exitCodeOf(started));
}

// --- Steps

void HeadlessRun::playSteps(const scenario::Scenario& steps) {
    for (const scenario::ScenarioStep& step : steps.steps)
        trackUncheckedFault(step.action);
    if (m_capabilities.canPlayScenarios) return m_backend.call(&ScenarioControl::playSteps, steps);
    if (const auto problem = LocalScenarioRunner::validate(steps, m_localRunner->coverage()).failure())
        return m_statements->refuseSteps(QString::fromStdString(problem->text.english));
    m_localRunner->play(steps, [] {});
}

void HeadlessRun::trackUncheckedFault(const scenario::StepAction& action) {
    if (const auto* leader = std::get_if<scenario::ExpectLeader>(&action))
        m_nodeNames.emplace(leader->leaderBindingName, NodeId{1});
    if (isOneOf<scenario::DelayStep>(action) || scenario::timeoutOf(action) != VirtualTime()) m_uncheckedFault.clear();
    const auto* step = std::get_if<scenario::RunCommand>(&action);
    const auto command = step && m_options.terminatesProgram ? command::parse(step->text, m_nodeNames) : Error{};
    if (command && command::injectsFault(*command)) m_uncheckedFault = step->text;
}

Result<bool> HeadlessRun::probeProgram(const scenario::ExpectProgram& step, VirtualTime time) {
    using enum scenario::ExpectProgram::Condition;
    const bool hasOnlyHelpers = m_program.hasProcesses() && !isProgramActive() && !m_audit->connectTime().isNever();
    const bool hasExited = time >= m_audit->exitTime() || hasOnlyHelpers;
    switch (step.condition) {
        case Injected:
            if (hasExited && m_audit->isArmed())
                return Error{{},
                             "the fault was never injected, because the request of the inject command did not occur"};
            return m_audit->hasInjected(time);
        case Exit:
            if (m_options.program.isEmpty()) return Error{{}, "this step requires a program after --"};
            return m_isExitExpected = hasExited;
        case Ready:
            return m_ready.poll(m_hosts, hasExited);
        case Check:
            return m_check.poll(m_hosts, hasExited);
        case Final:
            break;
    }
    if (m_capabilities.runsInBackground) return Error{{}, "this step requires a temporary cluster"};
    const auto history = readProgramHistory(*m_recording);
    QS_TRY(history);
    QS_TRY(checkZnodeCount(history->data, {step.path, step.data, step.count}));
    return true;
}

void HeadlessRun::onStepsEnded(const scenario::ScenarioReport& report) {
    if (m_stage > Stage::Playing) return;
    if (m_statements) return m_statements->onStepsEnded(report);
    for (const scenario::ScenarioStep& step : m_scenario->steps)
        trackUncheckedFault(step.action);
    m_result = {*m_scenario, report};
    if (report.failure) m_failure = {m_startTime + report.endTime, report.failure->message()};
    // In the simulator, a short scenario can end before the first election. A program still waits for the leader.
    if (m_failure || m_options.program.isEmpty()) enter();
    onAllStepsEnded();
}

void HeadlessRun::onAllStepsEnded() {
    awaitTrace([this] {
        m_haveStepsEnded = true;
        advance();
    });
    QTimer::singleShot(LongWaitMs, this, [this] {
        if (isProgramActive() && !m_options.terminatesProgram && !m_options.printsJson)
            printDiagnostic(u"waiting for the program to exit; for a service that never exits, use --terminate"_s);
    });
}

void HeadlessRun::respondToQuery(StatementReader::Query query, const std::string& argument) {
    if (query == StatementReader::Query::Fail) {
        if (!m_failure) m_failure = {m_audit->timeBeforeTeardown(now()), argument};
        return m_statements->respondToQuery(true, {});
    }
    if (query == StatementReader::Query::Audit) {
        const auto problem = findProblem();
        return m_statements->respondToQuery(!problem, problem ? QString::fromStdString(problem->message) : QString());
    }
    QStringList names;
    QJsonArray sessions;
    for (const auto& [id, session] : m_audit->sessions()) {
        if (session.client.empty()) continue;
        names << QString::fromStdString(session.client);
        sessions << QJsonObject{{u"client"_s, names.last()},
                                {u"id"_s, QString::fromStdString(toString(id))},
                                {u"server"_s, idOrNull(session.server)}};
    }
    m_statements->respondToQuery(
        true, names.join(u' '),
        {{u"sessions"_s, sessions}, {u"hasUnnoticedExpiry"_s, m_audit->hasUnnoticedExpiry(now())}});
}

void HeadlessRun::onProgramExited() {
    if (!m_program.isRunning()) m_firstProcessEnd = std::min(m_firstProcessEnd, now());
    // A shell leaves orphans whose exit codes mean nothing. A daemon matters if a client has gone with it.
    if (const std::string failure = m_program.takeDaemonFailure(); !failure.empty()) {
        awaitTrace([this, failure] {
            if (m_audit->hasLostClient()) m_daemonFailure = failure;
        });
    }
    if (m_program.hasProcesses()) return advance();
    if (m_localRunner) m_audit->setExitTime(now());
    awaitTrace([this] {
        m_audit->setExitTime(std::min(m_audit->exitTime(), now()));
        advance();
    });
}

/// A background process that does not use the cluster, such as the daemon of a build tool, may never exit.
bool HeadlessRun::isProgramActive() const {
    return m_program.isRunning() || (m_program.hasProcesses() && m_audit->isUsingCluster(m_traceEnd));
}

/// What outlives the first process is only a helper, unless the program has kept using the cluster.
const std::string& HeadlessRun::programFailure() const {
    if (!m_daemonFailure.empty()) return m_daemonFailure;
    const bool hasMoved = m_program.failure().empty() && m_audit->wasConnectedAfter(m_firstProcessEnd, m_traceEnd);
    return hasMoved ? m_program.lateFailure() : m_program.failure();
}

// --- Ending

void HeadlessRun::advance() {
    // Ctrl+C also reaches the program, whose death is then no failure.
    if (m_stage != Stage::Playing || QuitSignals::lastSignalNumber() != 0) return;
    const bool willNeverConnect = m_traceEnd >= m_audit->exitTime() && m_audit->connectTime().isNever();
    const bool hasFailed =
        !programFailure().empty() || willNeverConnect || (m_haveStepsEnded && (m_failure || hasUnexpectedViolation()));
    const bool awaitsExit = isProgramActive() && !m_options.terminatesProgram;
    const bool awaitsReaction =
        m_program.hasProcesses() && m_uncheckedFault.empty() && m_traceEnd < m_audit->settleTime();
    if (!hasFailed && (!m_haveStepsEnded || awaitsExit || awaitsReaction)) return;
    m_stage = Stage::Judging;
    if (m_statements) m_statements->stop();
    if (m_localRunner) m_localRunner->cancel();
    // conclude() processes events, which must not happen inside the handler of a backend's signal.
    awaitTrace([this] { QTimer::singleShot(0, this, &HeadlessRun::conclude); });
}

bool HeadlessRun::hasUnexpectedViolation() const {
    return m_statements ? m_statements->exitCode() == ExitViolation : countUnexpected(*m_scenario, m_checks) > 0;
}

std::optional<trace::Verdict> HeadlessRun::findProblem() const {
    if (hasUnexpectedViolation()) return m_violation.value_or(trace::Verdict{m_traceEnd, "an invariant was violated"});
    if (!programFailure().empty()) return trace::Verdict{m_traceEnd, programFailure()};
    const bool hasConnected = !m_audit->connectTime().isNever();
    if (hasConnected && !m_uncheckedFault.empty() && m_program.hasProcesses())
        return trace::Verdict{
            m_traceEnd,
            fmt::format(
                "nothing was tested: --terminate would stop the program right after \"{}\"; add a wait or expect step",
                m_uncheckedFault)};
    std::optional<trace::Verdict> out = m_audit->problem(m_traceEnd);
    if (!hasConnected && !m_options.program.isEmpty())
        out->message += m_program.hasProcesses() ? " before the last step; begin with \"wait client program\""
                                                 : "; it must connect to the servers in ZOOKEEPER_HOSTS";
    // The ephemeral znodes of a dead service still satisfy the expectations for a while.
    const bool hasDied = m_options.terminatesProgram && !m_audit->exitTime().isNever() && !m_audit->sessions().empty();
    if (!out && !hasDied && m_options.terminatesProgram && m_stage > Stage::Playing && m_audit->hasVanished())
        return trace::Verdict{m_traceEnd, "the program did not come back after the last fault, so it may have crashed"};
    if (out || !hasDied || m_audit->faults().empty()) return out;
    return trace::Verdict{m_traceEnd,
                          "the program exited after a fault, although --terminate expects it to keep running"};
}

void HeadlessRun::conclude() {
    if (m_stage == Stage::Leaving || m_hasEnsembleFailed) return;
    m_stage = Stage::Leaving;
    const bool isViolated = hasUnexpectedViolation();
    std::optional<trace::Verdict> verdict = findProblem();
    RunOutcome outcome;
    outcome.hasProgramFailed = !programFailure().empty() || (m_options.terminatesProgram && !m_program.hasProcesses());
    if (m_result && m_result->report.failure && m_result->report.completedStepCount < m_scenario->steps.size())
        outcome.failedStep =
            scenario::withoutPassword(scenario::format(m_scenario->steps[m_result->report.completedStepCount].action));
    if (m_failure && !isViolated && programFailure().empty()) {
        verdict = m_failure;
        if (m_audit->exitTime() <= m_failure->time && !m_isExitExpected)
            verdict->message +=
                fmt::format(" (the program had already exited at {})", m_audit->exitTime() - m_startTime);
    }
    if (m_program.hasProcesses() && !m_program.isRunning() && !m_options.terminatesProgram && !verdict)
        printDiagnostic(u"warning: stopping the program's background processes, which are not using the cluster"_s);
    m_program.terminate();
    if (const int number = QuitSignals::lastSignalNumber(); number != 0 && !verdict && m_options.isTest()) {
        m_result.reset();
        m_exitCode = 128 + number;
        return QCoreApplication::exit();
    }
    if (!verdict) verdict = findProblem();  // The program can also report a failure while it shuts down.
    if (!m_failure && !programFailure().empty()) outcome.hasProgramFailed = true;
    if (m_scenario) {
        if (!m_result) m_result = {*m_scenario, {}};
        auto& [played, summary] = *m_result;
        if (verdict && !isViolated) {
            std::vector<scenario::ScenarioStep>& steps = played.steps.detach();
            const scenario::RunCommand step{m_options.program.value(0, u"faults"_s).toStdString()};
            if (!summary.failure)
                steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(summary.completedStepCount), {0, 0, step});
            summary.failure = Error{{}, verdict->message};
        }
        summary.checkerStatuses = m_checks;
        summary.unexpectedViolationCount = countUnexpected(played, m_checks);
        summary.isRealTime = !m_capabilities.hasTimeControl;
        if (!m_options.program.isEmpty()) summary.endTime = m_traceEnd - m_startTime;
    }
    const int ofStatements = m_statements && m_options.ownerPid == 0 ? m_statements->exitCode() : 0;
    // A user at a terminal has already seen the error.
    if (ofStatements != 0 && !m_options.isTest() && !m_options.printsJson) verdict.reset();
    outcome.exitCode = isViolated ? ExitViolation : std::max(ofStatements, verdict ? ExitRefused : 0);
    outcome.verdict = verdict.value_or(trace::Verdict());
    report(outcome);
    if (!m_capabilities.runsInBackground) return QCoreApplication::exit();
    m_waitTime.start();
    repeatCall(&RunControl::endRun, m_scope.program.run, [] { QCoreApplication::exit(); });
}

void HeadlessRun::report(RunOutcome outcome) {
    outcome.verdict.faults = m_audit->faults();
    outcome.areInvariantsChecked =
        m_checks.empty() || std::ranges::any_of(m_checks, &trace::CheckerStatus::isObservable);
    const int exitCode = outcome.exitCode;
    const bool keepsRecording = exitCode != 0 && m_options.isTest();
    if (keepsRecording) m_recording->setVerdict(outcome.verdict);
    const bool hasTraceFile = m_trace != nullptr;
    closeTrace();
    if (keepsRecording && hasTraceFile && m_options.failureTraceFile.isEmpty()) {
        outcome.recording = m_options.traceFile;
    } else if (keepsRecording) {
        const QString name = m_scenario ? QFileInfo(m_options.scenarioPath).completeBaseName() : u"run"_s;
        const auto saved = saveFailedRun(*m_recording, m_options.failureTraceFile, name);
        if (saved) outcome.recording = *saved;
        if (!saved)
            printError("cannot keep the recording: " + saved.error().message() +
                       "; choose another place with --failure-trace");
    }
    m_exitCode = outcome.exitCode = exitCode == 0 && m_output.hasFailed() ? ExitBadInput : exitCode;
    m_output.printOutcome(outcome, m_result);
}

/// A CI system sends SIGTERM to a test that hangs, and the recording shows what the program was waiting for.
void HeadlessRun::onSignal() {
    const int number = QuitSignals::lastSignalNumber();
    const bool keepsRecording =
        m_stage == Stage::Playing && m_recording && number == SIGTERM && !m_options.program.isEmpty();
    abort(m_options.isTest() ? 128 + number : m_statements->exitCode());
    if (keepsRecording) report({m_exitCode, {m_traceEnd, "the run was stopped by SIGTERM"}});
}

void HeadlessRun::failEnsemble(const std::string& message) {
    m_hasEnsembleFailed = true;
    if (m_stage != Stage::Leaving) printError(message);
    abort(ExitBadInput);
}

void HeadlessRun::abort(int exitCode) {
    QCoreApplication::exit();
    if (std::exchange(m_stage, Stage::Leaving) == Stage::Leaving) return;
    if (m_statements) m_statements->stop();
    m_result.reset();
    m_exitCode = exitCode;
}

// --- The trace

VirtualTime HeadlessRun::now() const {
    const auto origin = m_backend.backend().clockOrigin();
    return origin ? monotonicNow() - *origin : m_traceEnd;
}

void HeadlessRun::awaitTrace(const std::function<void()>& next) {
    m_dispatcher.reportStatus([this, next, time = now()](bool, const Text&) {
        if (m_stage == Stage::Leaving) return;
        if (m_traceEnd >= time) return next();
        m_traceWaiters.emplace(time, next);
        QTimer::singleShot(TraceTimeoutMs, this, [this, time] {
            if (m_traceEnd < time && m_stage != Stage::Leaving)
                failEnsemble("the cluster has stopped sending its trace");
        });
    });
}

void HeadlessRun::startRecording(const std::shared_ptr<trace::Recording>& recording) {
    m_recording = recording;
    recording->setFileFactory(temporaryRecordingFiles(findScratchDirectory()));
    recording->setMaxDiskBytes(m_trace                               ? m_trace->retainedBytes()
                               : m_localRunner || m_options.isTest() ? RecentTraceBytes
                                                                     : 0);
}

void HeadlessRun::onBatch(const trace::BatchPtr& batch) {
    m_backend.backend().acknowledge();
    if (m_stage == Stage::Leaving) return;
    m_recorder->append(*batch);
    onProgress(*batch);
}

void HeadlessRun::onBlock(const QByteArray& block) {
    m_backend.backend().acknowledge();
    if (m_stage == Stage::Leaving) return;
    const auto progress = m_recording->appendBlock({block.constData(), static_cast<std::size_t>(block.size())});
    progress ? onProgress(*progress) : failEnsemble("cannot read the cluster's trace: " + progress.error().message());
}

void HeadlessRun::onProgress(const trace::Batch& batch) {
    m_traceEnd = std::max(m_traceEnd, batch.endTime);
    for (const trace::Violation& each : batch.violations) {
        const std::string message =
            fmt::format("invariant {} violated at record {}: {}", each.checkerId, each.recordSeq, each.text.english);
        printDiagnostic(QString::fromStdString(message));
        if (!m_violation) m_violation = {m_traceEnd, message};
    }
    // The counts include the violations before the checkpoint at which the trace of a named cluster begins.
    for (const trace::CheckerStatus& check : batch.checkerStatuses)
        if (m_statements && check.violationCount > 0) m_statements->onViolation(std::string(check.id));
    if (!batch.checkerStatuses.empty()) m_checks = batch.checkerStatuses;
    if (m_audit) {
        for (const auto& [time, command] : m_audit->follow(*m_recording)) {
            // The user may have meant to test a recovery, but such a fault tests only the program's start.
            const bool isEarly = m_scope.program.root != 0 && time < m_audit->firstRequestTime();
            m_output.printFault(time - m_startTime, command, isEarly);
        }
    }
    if (m_localRunner) m_localRunner->follow(*m_recording, m_checks);
    if (m_trace && !m_trace->write(*m_recording)) return abort(failWith(std::exchange(m_trace, nullptr)->error()));
    while (m_stage != Stage::Leaving && !m_traceWaiters.empty() && m_traceWaiters.begin()->first <= m_traceEnd)
        m_traceWaiters.extract(m_traceWaiters.begin()).mapped()();
    advance();
}

void HeadlessRun::closeTrace() {
    const std::unique_ptr<TraceFile> file = std::move(m_trace);
    if (file && file->hasStarted() && !file->close(*m_recording)) m_output.fail(file->error());
}

}  // namespace qs::app

#include "moc_headless_run.cpp"
