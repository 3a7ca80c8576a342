#include "app/testing/test_run/test_run.h"

#include <fmt/ranges.h>

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <csignal>
#include <cstring>
#include <utility>

#include "app/backend/local/unsupported_commands.h"
#include "app/common/monotonic_clock.h"
#include "app/common/net/peer_program.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/test_run/hidden_values.h"
#include "app/testing/test_run/program_history.h"
#include "app/testing/test_run/report_output.h"
#include "app/testing/test_run/run_setup.h"
#include "engine/base/format.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

using namespace Qt::StringLiterals;
using cluster::AnyBackendOptions;

namespace {

constexpr int StartTimeoutMs = 120'000;  ///< How long new servers may take to start.
constexpr int LeaderTimeoutMs = 5'000;   ///< How long to wait for a leader in a cluster that was already running.
constexpr int ExitHintDelayMs = 10'000;  ///< After this time, the run says that it is waiting for the program.
constexpr int OwnerCheckIntervalMs = 100;

simulator::SimulatorConfig ensembleOf(const AnyBackendOptions& kind) {
    if (const auto* simulator = std::get_if<backend::SimulatorBackendOptions>(&kind)) return simulator->config;

    const trace::EnsembleSettings settings = cluster::settingsOf(kind);
    simulator::SimulatorConfig out;
    out.protocol = settings.protocol;
    out.voterCount = settings.membership.voters.size();
    out.observerCount = settings.membership.observers.size();
    return out;
}

backend::RunScope scopeOf(const RunOptions& options, const AnyBackendOptions& kind) {
    return {.program = programUnderTest(options),
            .isTest = options.isTest(),
            .needsAllServers = !cluster::capabilitiesOf(kind).runsInBackground};
}

RunTrace::Options traceOptionsOf(const RunOptions& options, const AnyBackendOptions& kind,
                                 const backend::Backend& backend) {
    const Capabilities capabilities = cluster::capabilitiesOf(kind);
    // A LocalScenarioRunner reads the recording.
    RunTrace::Options out{.header = {}, .keepsRecentTrace = options.isTest() || !capabilities.canPlayScenarios};
    if (capabilities.runsInBackground) return out;

    const auto origin = backend.clockOrigin();
    out.header = {.settings = cluster::settingsOf(kind),
                  .startUnixMs = origin ? unixMsAt(*origin) : 0,
                  .tracesAllReads = capabilities.tracesAllReads || options.isTest()};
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

FaultSupport faultSupportOf(const AnyBackendOptions& kind) {
    if (std::holds_alternative<backend::SimulatorBackendOptions>(kind)) return FaultSupport::Simulator;
    return backend::localFaultSupport(cluster::settingsOf(kind).coverage);
}

QJsonValue idOrNull(NodeId node) {
    return node ? QJsonValue(node.value) : QJsonValue();
}

}  // namespace

TestRun::TestRun(const RunOptions& options, const AnyBackendOptions& kind,
                 std::unique_ptr<backend::TraceFile> traceFile, const std::optional<scenario::Scenario>& play,
                 TestedProgram::Setup setup)
    : m_options(options),
      m_scenario(play),
      m_processes(programUnderTest(options)),
      m_output(options),
      m_ensemble(kind, scopeOf(options, kind)),
      m_trace(traceOptionsOf(options, kind, m_ensemble.backend().backend()), m_ensemble.backend(),
              m_ensemble.dispatcher(), std::move(traceFile)),
      m_instances(cluster::settingsOf(kind).membership.allMembers(), options.stepDownTime),
      m_program(options, std::move(setup), m_trace, m_instances),
      m_monitor(options, m_trace, m_program, m_instances) {
    if (m_ensemble.isShared()) m_trace.ignoreViolationsBefore(VirtualTime::never());
    connectEnsemble();
    if (!m_ensemble.capabilities().canPlayScenarios) connectLocalRunner(kind);

    if (!m_scenario) {
        m_statements = std::make_unique<StatementReader>(ensembleOf(kind), faultSupportOf(kind),
                                                         m_ensemble.dispatcher(), options.program.value(0));
        connectStatements();
    }

    connect(&m_trace, &RunTrace::grown, this, &TestRun::onTraceGrown);
    connect(&m_trace, &RunTrace::processed, this, &TestRun::advance);
    connect(&m_trace, &RunTrace::sourceFailed, this, &TestRun::failEnsemble);
    connect(&m_trace, &RunTrace::fileFailed, this,
            [this](const std::string& message) { abort(process::failWith(message)); });
    connect(&m_program, &TestedProgram::stateChanged, this, &TestRun::advance);
    connect(&m_monitor, &SafetyMonitor::stateChanged, this, &TestRun::advance);
    connect(&m_quit, &process::QuitSignals::quitRequested, this, &TestRun::onSignal);
}

TestRun::~TestRun() = default;

void TestRun::connectEnsemble() {
    connect(&m_ensemble, &RunEnsemble::serving, this, &TestRun::enter);
    connect(&m_ensemble, &RunEnsemble::refused, this, &TestRun::failEnsemble);

    backend::Backend* backend = &m_ensemble.backend().backend();
    connect(&backend->scenarioSignals, &backend::ScenarioSignals::scenarioEnded, this, &TestRun::onStepsEnded);
    connect(backend, &backend::Backend::messageLogged, this, [](const Text& line) {
        if (process::QuitSignals::lastSignalNumber() != 0) return;  // Ctrl+C also stops the servers.
        process::printDiagnostic(toQString(line.english));
    });
    connect(backend, &backend::Backend::startFailed, this,
            [this](const Text& text) { abort(process::failWith(text.english)); });
    connect(backend, &backend::Backend::failed, this, [this](const Text& text) {
        // End from the event loop, so that the response to the command that caused the failure is printed first.
        m_hasEnsembleFailed = true;
        QTimer::singleShot(0, this, [this, text] { failEnsemble("the ensemble stopped: " + text.english); });
    });
}

void TestRun::connectLocalRunner(const AnyBackendOptions& kind) {
    m_localRunner = std::make_unique<LocalScenarioRunner>(
        cluster::settingsOf(kind), m_ensemble.backend(), m_ensemble.dispatcher(),
        LocalScenarioRunner::ProgramAccess{.holds = std::bind_front(&TestRun::probeProgram, this),
                                           .resolveName = std::bind_front(&TestRun::resolveName, this)},
        std::bind_front(&TestRun::onStepsEnded, this));
    if (const auto* local = std::get_if<backend::LocalBackendOptions>(&kind)) m_localRunner->watchLogs(local->servers);
    if (const auto* named = std::get_if<cluster::DaemonBackendOptions>(&kind)) m_localRunner->watchLogs(named->servers);

    const backend::ServerSignals* servers = &m_ensemble.backend().backend().serverSignals;
    connect(servers, &backend::ServerSignals::clientResponseReceived, this,
            [this](const client::ResponseWithClientName& response) {
                if (m_stage < Stage::Judging) m_localRunner->observe(response);
            });
    connect(servers, &backend::ServerSignals::serverPaused, this, [this](NodeId server, VirtualTime time) {
        if (m_stage < Stage::Judging) m_localRunner->onServerPaused(server, time);
    });
}

void TestRun::connectStatements() {
    const StatementReader* reader = m_statements.get();
    const bool hasOwner = m_options.ownerPid != 0;
    connect(reader, &StatementReader::responseReady, this,
            [this, hasOwner](bool ok, const QString& text, QJsonObject details) {
                // An owner decides for itself whether a refused statement fails its test.
                if (!ok && !hasOwner && !m_steps.failure) m_steps.failure = {m_trace.now(), text.toStdString()};
                details.insert(u"leader", idOrNull(m_ensemble.leader()));
                m_output.printResponse(ok, text, details);
                if (const int exitCode = m_output.abortCode()) abort(exitCode);
            });
    connect(reader, &StatementReader::stepsRequested, this, &TestRun::playSteps);
    connect(reader, &StatementReader::queryReceived, this,
            [this](StatementReader::Query query, const std::string& argument) {
                m_trace.await([=, this] { respondToQuery(query, argument); });
            });
    connect(reader, &StatementReader::commandExecuted, this, [this](const command::Command& command) {
        const auto* request = std::get_if<command::ClientRequest>(&command);
        if (request && m_localRunner) m_localRunner->onRequestSent(request->client);
        if (m_options.terminatesProgram && command::injectsFault(command))
            m_steps.unawaitedFault = command::format(command);
    });
    connect(reader, &StatementReader::readFailed, this,
            [this](int error) { m_output.fail(fmt::format("cannot read standard input: {}", std::strerror(error))); });
    connect(reader, &StatementReader::ended, this, [this, hasOwner](bool hasQuit) {
        const bool isDiscarded = hasOwner && !hasQuit;  // The owner may also have crashed.
        if (isDiscarded) return abort(process::ExitBadInput);
        onAllStepsEnded();
    });
}

int TestRun::exec() {
    QTimer ownerTimer;
    connect(&ownerTimer, &QTimer::timeout, this, [this] {
        if (m_processes.root == 0 || !net::isProcessRunning(m_processes.root)) abort(process::ExitBadInput);
    });
    if (m_options.ownerPid != 0) ownerTimer.start(OwnerCheckIntervalMs);

    m_ensemble.start();
    const bool startsServers = isOneOf<cluster::ClusterPlan>(m_options.ensemble);
    QTimer::singleShot(startsServers ? StartTimeoutMs : LeaderTimeoutMs, this, &TestRun::onStartTimeout);
    QCoreApplication::exec();

    m_program.terminate();
    m_ensemble.backend().stop();
    closeTraceFile();
    return m_exitCode == 0 && m_output.hasFailed() ? process::ExitBadInput : m_exitCode;
}

// --- Starting

void TestRun::onStartTimeout() {
    if (m_stage < Stage::Playing && isOneOf<cluster::ClusterPlan>(m_options.ensemble))
        return failEnsemble(fmt::format("the servers did not start within {} s", StartTimeoutMs / 1000));
    if (m_stage != Stage::Starting) return;

    if (m_options.program.isEmpty())
        process::printDiagnostic(
            u"no leader elected within %1 s; running commands anyway"_s.arg(LeaderTimeoutMs / 1000));
    enter();
}

void TestRun::enter() {
    if (m_stage != Stage::Starting) return;
    m_stage = Stage::Entering;
    m_ensemble.beginRun([this] { begin(); });
}

void TestRun::begin() {
    if (m_stage != Stage::Entering) return;
    const bool hasProgram = m_options.hasProgram();
    if (m_ensemble.isShared() && hasProgram && !m_ensemble.leader()) return failEnsemble("the cluster has no leader");

    m_stage = Stage::Playing;
    emit begun();

    analysis::FaultAudit::Options audit{.hasProgram = hasProgram};
    if (m_ensemble.isShared()) {
        m_startTime = m_trace.now();
        audit.sharedSince = m_startTime;
        m_trace.ignoreViolationsBefore(m_startTime);
        m_localRunner->ignoreEarlierHistory(m_startTime, hasProgram);
    }
    m_audit.emplace(audit);

    // A trigger must be armed before a client learns the connect string.
    if (m_localRunner && m_scenario) return m_localRunner->play(*m_scenario, [this] { announce(); });
    announce();
    if (m_statements && m_stage == Stage::Playing) m_statements->start();
}

void TestRun::announce() {
    const QString hosts = m_ensemble.hosts();
    if (!hosts.isEmpty()) m_output.printServing(hosts);
    // A scenario continues after a write error, because its exit code still reports the result.
    if (m_statements && m_output.abortCode() != 0) return abort(m_output.abortCode());
    if (m_steps.failure) return;

    if (const auto started = m_program.start(hosts, *m_audit); !started.ok())
        return abort(process::exitCodeOf(started));
    m_monitor.start(*m_audit);
}

// --- Steps

void TestRun::followGaps(const trace::Record& record) {
    const auto* gap = trace::as<trace::TraceGap>(record);
    if (gap && gap->on) {
        m_nodesInGap.insert(record.node);
        m_hasTraceGap = true;
    } else if (gap || trace::as<trace::NodeKilled>(record)) {
        m_nodesInGap.erase(record.node);
    }
}

void TestRun::onTraceGrown() {
    for (const trace::CheckerStatus& check : m_trace.checks())
        if (m_statements && check.violationCount > 0) m_statements->onViolation(std::string(check.id));

    if (m_audit) {
        const auto observe = [this](const trace::Record& record, const trace::SegmentTables& tables) {
            followGaps(record);

            const auto command = m_options.hasProgram() ? m_instances.observe(record, tables) : std::nullopt;
            if (!command) return;
            if (const auto done = m_program.carryOut(*command); !done.ok()) abort(process::exitCodeOf(done));
        };
        for (const analysis::InjectedFault& fault : m_audit->follow(*m_trace.recording(), observe)) {
            // The user may have meant to test a recovery, but such a fault tests only the program's start.
            const bool isEarly = m_options.hasProgram() && fault.time < m_audit->firstRequestTime();
            m_output.printFault(fault.time - m_startTime, fault.command, isEarly);
            if (m_ensemble.isShared()) warnOfOtherPrograms(fault.command);

            m_sessionsAtFault.clear();
            for (const auto& [id, session] : m_audit->sessions().openSessions())
                m_sessionsAtFault.insert(id);
        }
    }

    if (m_localRunner) m_localRunner->follow(*m_trace.recording(), m_trace.checks());
}

/// On a shared cluster, a service that a daemon has started for the test looks like somebody else's.
void TestRun::warnOfOtherPrograms(const std::string& fault) const {
    const auto command = command::parse(fault);
    if (!command || !command::isProgramName(command::faultedClientOf(*command))) return;
    if (isOneOf<command::ClientAction>(*command)) return;

    const std::set<std::string> others = m_localRunner->otherPrograms();
    if (others.empty()) return;
    process::printDiagnostic(
        toQString(fmt::format("warning: \"{}\" left out these sessions, which the test has not started: {}", fault,
                              fmt::join(others, ", "))));
}

void TestRun::playSteps(const scenario::Scenario& steps) {
    m_statementSteps = steps;
    for (const scenario::ScenarioStep& step : steps.steps)
        trackUnawaitedFault(step.action);
    if (!m_localRunner) return m_ensemble.backend().call(&backend::ScenarioControl::playSteps, steps);

    if (const auto problem = LocalScenarioRunner::validate(steps, m_localRunner->coverage()).failure())
        return m_statements->refuseSteps(toQString(problem->text.english));
    m_localRunner->play(steps, [] {});
}

void TestRun::trackUnawaitedFault(const scenario::StepAction& action) {
    if (!m_options.terminatesProgram) return;
    if (const auto* leader = std::get_if<scenario::ExpectLeader>(&action))
        m_nodeNames.emplace(leader->leaderBindingName, NodeId{1});

    const bool waits = isOneOf<scenario::DelayStep>(action) || scenario::timeoutOf(action) != VirtualTime();
    if (waits) m_steps.unawaitedFault.clear();

    const auto* step = std::get_if<scenario::RunCommand>(&action);
    if (!step) return;
    const auto command = command::parse(step->text, m_nodeNames);
    if (command && command::injectsFault(*command)) m_steps.unawaitedFault = step->text;
}

Result<bool> TestRun::probeProgram(const scenario::ExpectProgram& step, VirtualTime time) {
    using enum scenario::ExpectProgram::Condition;
    const RunState current = state();
    const bool hasOnlyHelpers =
        current.program.hasProcesses && !isProgramActive(current, *m_audit) && m_audit->hasConnected();
    const bool hasExited = time >= m_audit->exitTime() || hasOnlyHelpers;

    // After an error that is allowed, only the check decides.
    const bool hasFailed = programFailure(current, *m_audit).has_value();
    const bool isExcused = m_options.allowsErrors && hasFailed;
    const bool hasLostService = hasExited || (m_options.terminatesProgram && current.program.hasExitedInstance);

    switch (step.condition) {
        case Injected:
            if (!hasExited || !m_audit->isArmed()) return m_audit->hasInjected(time);
            if (current.program.hasForeignSession)
                return Error{{},
                             "the fault was never injected, because its request did not occur, or because it needs to "
                             "signal a process that the run has not started"};
            return Error{{}, "the fault was never injected, because the request of the inject command did not occur"};
        case Exit:
            if (m_options.program.isEmpty()) return Error{{}, "this step requires a program after --"};
            m_steps.isExitExpected = hasExited;
            return hasExited;
        case Check:
            // A check may expect all of the work, unless it was written for a workload that can fail.
            if (m_program.wasWorkloadInterrupted() && !m_options.allowsErrors) return true;
            return m_program.poll(Probe::Check, hasLostService);
        case Ready:
            return isExcused ? true : m_program.poll(Probe::Ready, hasLostService);
        case Workload:
            return isExcused ? true : m_program.poll(Probe::Workload, hasLostService);
        case Sessions:
            if (hasLostService && !isExcused) return Error{{}, "the program has exited"};
            return isExcused || hasSessions(step);
        case Leadership:
        case Takeover:
            // The verdict reports a failure. The other instances must still take over from one that may fail.
            if (hasFailed && (hasExited || !isExcused)) return true;
            if (hasExited) return Error{{}, "the program has exited"};
            return pollLeader(step.condition == Takeover, time);
        case Final:
            return isExcused ? true : checkFinalData(step);
        case Output:
            return isExcused ? true : checkOutput(step);
        case Ephemerals:
        case Watchers:
            break;  // The StepEvaluator decides these.
    }
    return false;
}

Result<bool> TestRun::pollLeader(bool isTakeover, VirtualTime time) {
    Result<bool> isFound = m_monitor.pollSingleLeader(isTakeover);
    if (isTakeover && isFound && *isFound) m_audit->addReaction(time);
    return isFound;
}

/// A service can look healthy for as long as the znodes of an abandoned session exist.
bool TestRun::hasSessions(const scenario::ExpectProgram& step) const {
    if (m_instances.isInjecting() && !m_options.program.isEmpty()) return false;

    std::size_t connected = 0;
    for (const auto& [id, session] : m_audit->sessions().openSessions()) {
        if (session.isConnected()) {
            ++connected;
        } else if (m_sessionsAtFault.contains(id)) {
            return false;
        }
    }
    return step.allowsCount(connected);
}

Result<std::string> TestRun::resolveName(const std::string& name) const {
    if (!command::isRoleName(name)) return name;

    const std::vector<std::size_t>& roles = m_monitor.roles();
    const std::size_t rank = command::standbyRankOf(name);
    if (roles.empty()) return Error{{}, name + " requires an earlier step \"expect leadership\""};
    if (rank >= roles.size()) return Error{{}, fmt::format("{} requires {} instances", name, rank + 1)};
    return m_instances.clientOf(roles[rank]);
}

void TestRun::thawInstances() {
    for (const std::string& client : m_instances.frozenClients()) {
        const command::ClientAction thaw{command::ClientAction::Kind::Thaw, client};
        m_ensemble.dispatcher().execute(thaw, trace::CommandSource::User);
    }
}

Result<bool> TestRun::checkFinalData(const scenario::ExpectProgram& step) const {
    if (m_ensemble.isShared()) return Error{{}, "this step requires a temporary cluster"};
    const auto history = readProgramHistory(*m_trace.recording());
    QS_TRY(history);
    QS_TRY(checkZnodeCount(
        history->data,
        {.path = step.path, .data = step.data, .count = step.count, .minVersion = step.minVersion, .acl = step.acl}));
    return true;
}

Result<bool> TestRun::checkOutput(const scenario::ExpectProgram& step) const {
    if (m_options.program.isEmpty() || !m_scenario)
        return Error{{}, "this step requires a scenario file and a program"};
    const std::optional<PrintedLines> lines = printedLinesOf(m_program.output());
    if (!lines) return Error{{}, "the program has printed too much to be examined"};

    const std::size_t count = countLines(*lines, *step.data);
    if (count == step.count) return true;
    return Error{{},
                 fmt::format("the number of printed lines that match {} is {} instead of {}",
                             command::quote(*step.data), count, step.count)};
}

void TestRun::onStepsEnded(const scenario::ScenarioReport& report) {
    if (m_stage > Stage::Playing) return;
    m_monitor.stopPolling();

    scenario::ScenarioResult result{m_scenario.value_or(m_statementSteps), report};
    const bool isReported = m_scenario || report.failure;
    if (!isReported || !quotesValues(result.scenario, report)) return onStepsReported(result);

    m_trace.await([this, result]() mutable {
        hideValues(result, readProtectedData());
        onStepsReported(result);
    });
}

void TestRun::onStepsReported(const scenario::ScenarioResult& result) {
    if (m_stage > Stage::Playing) return;

    const scenario::ScenarioReport& report = result.report;
    if (m_statements) return m_statements->onStepsEnded(report);

    for (const scenario::ScenarioStep& step : m_scenario->steps)
        trackUnawaitedFault(step.action);
    m_result = result;
    if (report.failure) m_steps.failure = {m_startTime + report.endTime, report.failure->message()};

    // In the simulator, a short scenario can end before the first election. A program still waits for the leader.
    if (m_steps.failure || m_options.program.isEmpty()) enter();
    onAllStepsEnded();
}

void TestRun::onAllStepsEnded() {
    m_trace.await([this] {
        m_steps.haveEnded = true;
        m_monitor.demandDecision();
        const bool awaitsExit = !m_options.program.isEmpty() && !m_options.terminatesProgram && !m_steps.failure;
        if (awaitsExit && !m_instances.isInjecting()) thawInstances();
        advance();
    });

    if (m_options.terminatesProgram || m_options.printsJson) return;
    QTimer::singleShot(ExitHintDelayMs, this, [this] {
        if (m_audit && isProgramActive(state(), *m_audit))
            process::printDiagnostic(
                u"waiting for the program to exit; for a service that never exits, use --terminate"_s);
    });
}

void TestRun::respondToQuery(StatementReader::Query query, const std::string& argument) {
    using enum StatementReader::Query;
    switch (query) {
        case Sessions:
            return listSessions();
        case Fail:
            if (!m_steps.failure) m_steps.failure = {m_audit->timeBeforeTeardown(m_trace.now()), argument};
            return m_statements->respondToQuery(true, {});
        case Begin:
        case BeginWithOptionalClient:
            m_audit->beginTest(m_trace.now(), query == Begin);
            m_hasTraceGap = !m_nodesInGap.empty();
            return m_statements->respondToQuery(true, {});
        case End:
            return endTest(toQString(argument));
        case Audit:
            break;
    }

    RunState current = state();
    current.steps.failure.reset();  // The caller has already seen which statements have failed.
    const Verdict verdict = judgeRun(current, *m_audit);
    m_statements->respondToQuery(verdict.hasPassed(), toQString(verdict.message));
}

void TestRun::endTest(const QString& recordingPath) {
    if (m_ensemble.isShared() || m_options.ownerPid == 0)
        return m_statements->respondToQuery(false, u"this statement requires --owner and a temporary cluster"_s);

    RunOutcome outcome{.verdict = judgeRun(state(), *m_audit), .faults = m_audit->faults()};
    outcome.exitCode = exitCodeOf(outcome.verdict.kind);
    outcome.areInvariantsChecked = m_trace.areInvariantsChecked();
    m_steps.failure.reset();

    QString problem;
    if (outcome.exitCode != 0 && !recordingPath.isEmpty()) {
        m_trace.recording()->setVerdict({outcome.verdict.time, outcome.verdict.message, outcome.faults});
        if (const auto saved = backend::saveFailedRun(*m_trace.recording(), recordingPath, {})) {
            outcome.recording = *saved;
        } else {
            problem = toQString(saved.error().message());
        }
    }

    thawInstances();
    // A command that has nothing to undo is refused. Only the end of its connection cancels a `drop response`.
    std::vector<std::string> recoveries{"heal all", "thaw all", "disk all ok", "restart all"};
    for (const std::string& client : m_audit->clientsAwaitingDrop())
        recoveries.push_back("drop client " + client);
    for (const std::string& each : recoveries)
        m_ensemble.dispatcher().execute(*command::parse(each), trace::CommandSource::User);
    m_trace.await([=, this] { m_statements->respondToQuery(true, problem, outcome.toJson()); });
}

void TestRun::listSessions() {
    QStringList names;
    QJsonArray sessions;
    for (const auto& [id, session] : m_audit->sessions().openSessions()) {
        if (session.isSuperseded) continue;
        names << toQString(session.client);
        sessions << QJsonObject{
            {u"client"_s, names.last()}, {u"id"_s, toQString(id)}, {u"server"_s, idOrNull(session.server)}};
    }

    const QJsonObject details{{u"sessions"_s, sessions},
                              {u"hasUnnoticedExpiry"_s, m_audit->hasUnnoticedExpiry(m_trace.now())}};
    m_statements->respondToQuery(true, names.join(u' '), details);
}

// --- Ending

RunState TestRun::state() const {
    const bool isViolated = m_statements ? m_statements->exitCode() == process::ExitViolation
                                         : countUnexpected(*m_scenario, m_trace.checks()) > 0;
    const bool isWatched = m_options.probes.contains(Probe::IsLeader) || m_options.probes.contains(Probe::Invariant);
    const bool hasLaterChecks = m_options.probes.contains(Probe::Check) || (isWatched && m_options.allowsErrors);
    return {.now = m_trace.endTime(),
            .startTime = m_startTime,
            .startsProgram = !m_options.program.isEmpty(),
            .terminatesProgram = m_options.terminatesProgram,
            .allowsErrors = m_options.allowsErrors,
            .outlivesFailure = m_scenario && hasLaterChecks,
            .isOver = m_stage > Stage::Playing,
            .hasUnexpectedViolation = isViolated,
            .hasTraceGap = m_hasTraceGap,
            .firstViolation = m_trace.firstViolation(),
            .monitorFailure = m_monitor.failure(),
            .mayHaveTwoLeaders = m_monitor.isUndecided(),
            .program = m_program.state(),
            .steps = m_steps};
}

ProtectedData TestRun::readProtectedData() const {
    if (!m_options.isTest()) return {};
    return m_trace.recording() ? ProtectedData::of(*m_trace.recording()) : ProtectedData::everything();
}

void TestRun::advance() {
    // Ctrl+C also reaches the program, whose death is then no failure.
    if (m_stage != Stage::Playing || process::QuitSignals::lastSignalNumber() != 0) return;
    if (!canEndRun(state(), *m_audit)) return;

    m_stage = Stage::Judging;
    if (m_statements) m_statements->stop();
    if (m_localRunner) m_localRunner->cancel();
    // conclude() processes events, which must not happen inside the handler of a backend's signal.
    m_trace.await([this] { QTimer::singleShot(0, this, &TestRun::conclude); });
}

void TestRun::conclude() {
    if (m_stage == Stage::Leaving || m_hasEnsembleFailed) return;
    leave();
    m_monitor.finish(judgeRun(state(), *m_audit).hasPassed());
    if (m_monitor.failure() && !readProtectedData().isEmpty()) m_monitor.hideOutput();

    const bool hadPassed = judgeRun(state(), *m_audit).hasPassed();
    RunOutcome outcome = judgeAndTerminate();
    const int signal = process::QuitSignals::lastSignalNumber();
    const bool isInterruptedTest = signal != 0 && hadPassed && m_options.isTest();
    if (isInterruptedTest) {
        m_result.reset();
        m_exitCode = SignalExitBase + signal;
        return QCoreApplication::exit();
    }

    const bool hasFailedStep =
        m_result && m_result->report.failure && m_result->report.completedStepCount < m_scenario->steps.size();
    if (m_result) outcome.stepEndTimes = m_result->report.stepEndTimes;
    if (hasFailedStep) outcome.failedStep = m_result->scenario.steps[m_result->report.completedStepCount].action;

    // The check may also clean up for the next run.
    const std::optional<Probe> failedProbe = outcome.failedStep ? probeOf(*outcome.failedStep) : std::nullopt;
    const bool wereStepsCutShort = m_scenario && (!m_result || m_result->report.failure);
    if (wereStepsCutShort && failedProbe != Probe::Check) m_program.runFinalCheck();

    outcome.failedProbes = m_program.failedProbes();
    outcome.failedProbes.merge(m_monitor.failedProbes(failedProbe));
    if (m_scenario) completeResult(outcome.verdict);

    const int ofStatements = m_statements && m_options.ownerPid == 0 ? m_statements->exitCode() : 0;
    outcome.exitCode = std::max(ofStatements, exitCodeOf(outcome.verdict.kind));
    // A user at a terminal has already seen the error.
    if (ofStatements != 0 && !m_options.isTest() && !m_options.printsJson) outcome.verdict.message.clear();
    report(outcome);
    m_ensemble.endRun([] { QCoreApplication::exit(); });
}

RunOutcome TestRun::judgeAndTerminate() {
    const RunState before = state();
    RunOutcome out{.verdict = judgeRun(before, *m_audit)};
    out.instances = describeInstances(out.verdict);
    const bool hasExitedEarly = m_options.terminatesProgram && before.program.hasExitedInstance;
    const bool hasOnlyHelpers = before.program.hasProcesses && !before.program.isRunning;
    if (hasOnlyHelpers && !m_options.terminatesProgram && out.verdict.hasPassed())
        process::printDiagnostic(
            u"warning: stopping the program's background processes, which are not using the cluster"_s);

    m_program.terminate();

    // The program can also fail while it shuts down. After a failed step, that is only a consequence.
    const RunState after = state();
    if (out.verdict.hasPassed()) out.verdict = judgeRun(after, *m_audit);
    const auto failure = programFailure(m_steps.failure ? before : after, *m_audit);
    out.hasProgramFailed = failure || hasExitedEarly;
    if (!failure) return out;

    out.instances.failedInstance = failure->instance;
    const bool hasExitedByItself = !failure->wasKilled && !failure->isBackground && !failure->followsSigterm;
    if (hasExitedByItself) out.programExitCode = failure->code;
    return out;
}

InstanceOutcome TestRun::describeInstances(const Verdict& verdict) const {
    InstanceOutcome out{.leaders = m_monitor.leaders(),
                        .hasForeignSession = m_program.state().hasForeignSession,
                        .wasWorkloadInterrupted = m_program.wasWorkloadInterrupted(),
                        .undecidedProbes = m_monitor.undecidedProbes()};
    if (m_options.instanceCount < 2 && !m_instances.hasDisabledAny()) return out;

    out.lanes = {.start = m_startTime, .end = m_trace.now()};
    out.lanes.lanes = m_instances.lanes(out.lanes.end);
    if (!m_audit->faults().empty()) out.lanes.faultTime = m_audit->faults().front().time;
    if (verdict.kind == VerdictKind::TwoLeaders || verdict.kind == VerdictKind::InvariantFailed)
        out.lanes.violationTime = verdict.time;
    out.lanes.focusOnFault();
    return out;
}

void TestRun::completeResult(const Verdict& verdict) {
    if (!m_result) {
        m_result = {*m_scenario, {}};
        if (quotesValues(*m_scenario, {})) hideValues(*m_result, readProtectedData());
    }
    auto& [played, summary] = *m_result;

    // A report lists the violations by itself. Any other failure needs a step to which it belongs.
    if (!verdict.hasPassed() && verdict.kind != VerdictKind::InvariantViolated) {
        if (!summary.failure) {
            std::vector<scenario::ScenarioStep>& steps = played.steps.detach();
            const scenario::RunCommand step{m_options.program.value(0, u"faults"_s).toStdString()};
            steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(summary.completedStepCount), {0, 0, step});
        }
        summary.failure = Error{{}, verdict.message};
    }

    summary.checkerStatuses = m_trace.checks();
    summary.unexpectedViolationCount = countUnexpected(played, m_trace.checks());
    summary.isRealTime = !m_ensemble.capabilities().hasTimeControl;
    if (!m_options.program.isEmpty()) summary.endTime = m_trace.endTime() - m_startTime;
}

void TestRun::report(RunOutcome outcome) {
    m_output.printProgramOutput(m_program.output());
    outcome.faults = m_audit->faults();
    outcome.areInvariantsChecked = m_trace.areInvariantsChecked();
    const bool keepsRecording = outcome.exitCode != 0 && m_options.isTest();
    const bool isKeptInTraceFile = m_trace.hasFile() && m_options.failureRecordingFile.isEmpty();

    if (keepsRecording)
        m_trace.recording()->setVerdict({outcome.verdict.time, outcome.verdict.message, outcome.faults});
    closeTraceFile();

    if (keepsRecording && isKeptInTraceFile) {
        outcome.recording = m_options.recordingFile;
    } else if (keepsRecording) {
        const QString name = m_scenario ? QFileInfo(m_options.scenarioPath).completeBaseName() : u"run"_s;
        if (const auto saved = backend::saveFailedRun(*m_trace.recording(), m_options.failureRecordingFile, name)) {
            outcome.recording = *saved;
        } else {
            process::printError("cannot keep the recording: " + saved.error().message() +
                                "; choose another place with --failure-recording");
        }
    }

    if (!outcome.failedProbes.empty() && !readProtectedData().isEmpty())
        hideProbeOutputs(outcome.failedProbes,
                         outcome.recording.isEmpty() ? m_options.recordingFile : outcome.recording);

    if (outcome.exitCode == 0 && m_output.hasFailed()) outcome.exitCode = process::ExitBadInput;
    m_exitCode = outcome.exitCode;
    m_output.printOutcome(outcome, m_result);
}

void TestRun::closeTraceFile() {
    if (const auto error = m_trace.closeFile().failure()) m_output.fail(error->message());
}

/// A CI system sends SIGTERM to a test that hangs, and the recording shows what the program was waiting for.
void TestRun::onSignal() {
    const int signal = process::QuitSignals::lastSignalNumber();
    const bool hasStartedProgram = m_stage == Stage::Playing && !m_options.program.isEmpty();
    abort(m_options.isTest() ? SignalExitBase + signal : m_statements->exitCode());
    if (signal != SIGTERM || !hasStartedProgram || !m_trace.recording()) return;

    RunState current = state();
    current.wasStopped = true;
    report({.exitCode = m_exitCode, .verdict = judgeRun(current, *m_audit)});
}

void TestRun::failEnsemble(const std::string& message) {
    m_hasEnsembleFailed = true;
    if (m_stage != Stage::Leaving) process::printError(message);
    abort(process::ExitBadInput);
}

void TestRun::abort(int exitCode) {
    QCoreApplication::exit();
    if (m_stage == Stage::Leaving) return;

    leave();
    if (m_statements) m_statements->stop();
    m_result.reset();
    m_exitCode = exitCode;
}

void TestRun::leave() {
    m_stage = Stage::Leaving;
    m_monitor.stop();
    m_trace.stop();
}

}  // namespace qs::testing

#include "moc_test_run.cpp"
