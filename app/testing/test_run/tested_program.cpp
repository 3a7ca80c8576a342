#include "app/testing/test_run/tested_program.h"

#include <QCoreApplication>
#include <QDir>
#include <QHostAddress>
#include <QRandomGenerator>
#include <algorithm>
#include <numeric>

#include "app/testing/test_run/run_setup.h"
#include "engine/base/containers.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Returns a loopback address that no concurrent run has. A process ID has at most 22 bits.
QString privateAddress() {
    const quint32 first = QHostAddress(u"127.64.0.0"_s).toIPv4Address();
    return QHostAddress(first + static_cast<quint32>(QCoreApplication::applicationPid())).toString();
}

/// Returns a null string for 0, which removes a variable that this process has inherited.
QString numberOrNull(std::size_t number) {
    return number == 0 ? QString() : QString::number(number);
}

std::vector<std::size_t> instanceNumbers(const RunOptions& options) {
    if (options.instanceCount == 0) return {0};

    std::vector<std::size_t> out(options.instanceCount);
    std::iota(out.begin(), out.end(), 1);
    return out;
}

}  // namespace

TestedProgram::TestedProgram(const RunOptions& options, Setup setup, RunTrace& trace, const InstanceTracker& tracker)
    : m_options(options), m_setup(std::move(setup)), m_trace(trace), m_tracker(tracker) {}

// --- Starting and stopping

Result<void> TestedProgram::start(const QString& hosts, analysis::FaultAudit& audit) {
    m_audit = &audit;
    m_variables = {{"ZOOKEEPER_HOSTS", hosts},
                   {"QUORUMSCOPE_RUN_ADDRESS", privateAddress()},
                   {"QUORUMSCOPE_INSTANCES", numberOrNull(m_options.instanceCount)}};
    if (!m_setup.directory.isEmpty()) {
        const QString directory = m_setup.directory + u"/program"_s;
        if (!QDir().mkpath(directory)) return Error{directory.toStdString(), "cannot create the directory"};
        m_variables["QUORUMSCOPE_RUN_DIR"] = directory;
    }

    for (const auto& [probe, command] : m_options.probes) {
        if (isMonitored(probe)) continue;

        const auto instances = probe == Probe::Ready ? instanceNumbers(m_options) : std::vector<std::size_t>{0};
        for (const std::size_t instance : instances)
            m_probes[probe].emplace_back(probe, command, probeVariables(instance));
    }
    return m_options.program.isEmpty() ? Result<void>() : startInstances();
}

/// The order is random. Otherwise, the runs without faults would suggest that the first instance wins every race.
Result<void> TestedProgram::startInstances() {
    using enum process::ProgramProcess::Output;
    auto output = m_options.printsJson ? StandardError : StandardOutput;
    if (m_setup.keepsOutput) output = CapturedOutput;

    std::vector<ProgramInstance*> order;
    for (const std::size_t number : instanceNumbers(m_options)) {
        const process::ProgramProcess::Options options{
            .arguments = m_options.program,
            .variables = variablesOf(number),
            .readsInput = !m_options.readsStatements() && m_instances.empty(),
            .output = output,
            .hasOwnSession = m_options.terminatesProgram || m_options.printsJson};
        order.push_back(&m_instances.emplace_back(number, options, [this] { onProcessExited(); }));
    }

    if (m_options.startsInOrder) return order.front()->start();

    std::ranges::shuffle(order, *QRandomGenerator::global());
    for (ProgramInstance* instance : order)
        QS_TRY(instance->start());
    return {};
}

std::map<std::string, QString> TestedProgram::variablesOf(std::size_t instance) const {
    std::map<std::string, QString> out = m_variables;
    out[net::InstanceEnvVar] = numberOrNull(instance);
    return out;
}

void TestedProgram::terminate() {
    m_isTerminated = true;
    for (const ProgramInstance& instance : m_instances)
        instance.process().beginTermination();
    for (const ProgramInstance& instance : m_instances)
        instance.process().terminate();
}

void TestedProgram::onProcessExited() {
    for (ProgramInstance& instance : m_instances) {
        if (instance.isKilled() || !instance.hasStarted()) continue;
        if (!instance.process().isRunning()) m_firstProcessEnd = std::min(m_firstProcessEnd, m_trace.now());

        // A shell leaves orphans whose exit codes mean nothing. A daemon matters if a client has gone with it.
        if (const auto failure = instance.takeDaemonFailure()) {
            m_trace.await([this, failure] {
                if (m_audit->hasLostClient()) m_daemonFailure = failure;
            });
        }
    }
    if (state().hasProcesses) return emit stateChanged();

    // The simulator's present is known only once its trace has arrived.
    const bool runsInRealTime = !isOneOf<backend::SimulatorBackendOptions>(m_options.ensemble);
    if (runsInRealTime) m_audit->setExitTime(m_trace.now());
    m_trace.await([this] {
        if (!state().hasProcesses) m_audit->setExitTime(std::min(m_audit->exitTime(), m_trace.now()));
        emit stateChanged();
    });
}

// --- Commands

Result<void> TestedProgram::carryOut(const command::Command& command) {
    if (const auto* named = std::get_if<command::NameClient>(&command)) {
        onNamed(*named);
        const std::size_t next = command::instanceOf(named->name);
        const bool startsNext =
            !m_isTerminated && next > 0 && next < m_instances.size() && !m_instances[next].hasStarted();
        return startsNext ? m_instances[next].start() : Result<void>();
    }

    const auto& action = std::get<command::ClientAction>(command);
    if (!m_instances.empty()) return actOnInstance(action);
    actOnProcess(action);
    return {};
}

void TestedProgram::onNamed(const command::NameClient& named) {
    const qint64 process = net::processKeyOf(named.processId);
    m_processOfClient[named.name] = process;

    // A daemon may also pass the variables of the run on to a process.
    const ProgramUnderTest program = programUnderTest(m_options);
    const bool lacksInstance = m_options.instanceCount > 0 && net::instanceNumberOf(process, program) == 0;
    const bool isOwn = net::belongsTo(process, program) && !lacksInstance;
    const bool hasExited = named.processId != 0 && net::processKeyOf(named.processId) == 0;
    if (!isOwn && !hasExited) m_hasForeignSession = true;
}

Result<void> TestedProgram::actOnInstance(const command::ClientAction& action) {
    using Kind = command::ClientAction::Kind;
    const auto found = std::ranges::find(m_instances, command::instanceOf(action.client), &ProgramInstance::number);
    if (found == m_instances.end()) return Error{action.client, "the run has not started this client's process"};
    ProgramInstance& instance = *found;

    if (action.kind == Kind::Restart) {
        m_audit->setExitTime(VirtualTime::never());
        m_firstProcessEnd = VirtualTime::never();
        return instance.start();
    }
    if (action.kind == Kind::Thaw) {
        instance.process().thaw();
        return {};
    }

    m_hasWorkloadMetFault = true;
    if (action.kind == Kind::Freeze) {
        instance.process().freeze();
    } else {
        instance.kill();
        onProcessExited();
    }
    return {};
}

void TestedProgram::actOnProcess(const command::ClientAction& action) {
    using Kind = command::ClientAction::Kind;
    const qint64 root = m_processOfClient[action.client];
    if (root == 0) return;  // It has exited.

    const ProgramUnderTest processes{.root = root, .run = root};
    if (action.kind == Kind::Thaw) return process::thawProcesses(processes);

    m_setup.cleanup->thawAtExit(root);
    process::freezeProcesses(processes);
    if (action.kind == Kind::Kill) process::killProcesses(processes);
}

// --- State

ProgramState TestedProgram::state() const {
    ProgramState out{.firstProcessEnd = m_firstProcessEnd,
                     .daemonFailure = m_daemonFailure,
                     .hasWorkloadFailed = m_workloadFailure.has_value(),
                     .hasForeignSession = m_hasForeignSession};
    for (const ProgramInstance& instance : m_instances) {
        if (!instance.hasStarted()) continue;

        const process::ProgramProcess& process = instance.process();
        const bool awaitsRestart = m_tracker.awaitsRestart(instance.number()) && !m_isTerminated;
        if (process.isRunning() || awaitsRestart) out.isRunning = true;
        if (process.hasProcesses() || awaitsRestart) out.hasProcesses = true;
        if (instance.isKilled()) out.hasKilledInstance = true;
        if (!instance.isKilled() && !process.hasProcesses()) out.hasExitedInstance = true;
        if (!out.failure) out.failure = instance.failure();
        if (!out.lateFailure) out.lateFailure = instance.lateFailure();
    }
    return out;
}

QByteArray TestedProgram::output() const {
    QByteArray out;
    for (const ProgramInstance& instance : m_instances) {
        if (!out.isEmpty() && !out.endsWith('\n')) out += '\n';
        out += instance.output();
    }
    return out.left(process::ProgramProcess::MaxCapturedBytes);
}

// --- Probes

std::map<std::string, QString> TestedProgram::probeVariables(std::size_t instance) const {
    std::map<std::string, QString> out = variablesOf(instance);
    out[net::ProbeEnvVar] = u"1"_s;
    return out;
}

Result<bool> TestedProgram::poll(Probe probe, bool hasExited) {
    if (!m_probes.contains(probe)) return Error{{}, fmt::format("this step requires the option --{}", toString(probe))};
    if (probe == Probe::Ready) return pollReady(hasExited);
    if (probe == Probe::Workload) return pollWorkload();
    return m_probes.at(probe).front().pollSuccess(hasExited);
}

Result<bool> TestedProgram::pollReady(bool hasExited) {
    std::deque<ProbeCommand>& commands = m_probes.at(Probe::Ready);
    Result<bool> isReady = commands[m_readyCount].pollSuccess(hasExited);
    if (!isReady || !*isReady) return isReady;

    m_readyCount = (m_readyCount + 1) % commands.size();
    return m_readyCount == 0;
}

Result<bool> TestedProgram::pollWorkload() {
    ProbeCommand& command = m_probes.at(Probe::Workload).front();
    if (!command.isRunning()) {
        m_hasWorkloadMetFault = std::ranges::any_of(
            m_instances, [this](const ProgramInstance& each) { return m_tracker.isKilledOrFrozen(each.number()); });
    }

    Result<bool> isDone = command.pollExit();
    if (!isDone || !*isDone || !command.failure()) return isDone;

    if (m_hasWorkloadMetFault) {
        m_wasWorkloadInterrupted = true;
    } else if (!m_workloadFailure) {
        m_workloadFailure = command.failure();
    }
    return true;
}

void TestedProgram::runFinalCheck() {
    auto* found = findValue(m_probes, Probe::Check);
    if (found && !found->front().hasFinalResult()) found->front().runToEnd();
}

std::map<Probe, QString> TestedProgram::failedProbes() const {
    std::map<Probe, QString> out;
    for (const auto& [probe, commands] : m_probes)
        for (const ProbeCommand& command : commands)
            if (command.failure()) out[probe] = *command.failure();

    out.erase(Probe::Workload);
    if (m_workloadFailure) out[Probe::Workload] = *m_workloadFailure;
    return out;
}

}  // namespace qs::testing

#include "moc_tested_program.cpp"
