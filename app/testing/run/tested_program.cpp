#include "app/testing/run/tested_program.h"

#include <QCoreApplication>
#include <QDir>
#include <QHostAddress>

#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Returns a loopback address that no concurrent run has. A process ID has at most 22 bits.
QString privateAddress() {
    const quint32 first = QHostAddress(u"127.64.0.0"_s).toIPv4Address();
    return QHostAddress(first + static_cast<quint32>(QCoreApplication::applicationPid())).toString();
}

}  // namespace

TestedProgram::TestedProgram(const RunOptions& options, Setup setup, RunTrace& trace)
    : m_options(options), m_setup(std::move(setup)), m_trace(trace) {
    connect(&m_process, &process::ProgramProcess::exited, this, &TestedProgram::onProcessExited);
}

Result<void> TestedProgram::start(const QString& hosts, analysis::FaultAudit& audit) {
    m_audit = &audit;
    std::map<std::string, QString> variables{{"ZOOKEEPER_HOSTS", hosts}, {"QUORUMSCOPE_RUN_ADDRESS", privateAddress()}};
    if (!m_setup.directory.isEmpty()) {
        const QString directory = m_setup.directory + u"/program"_s;
        if (!QDir().mkpath(directory)) return Error{directory.toStdString(), "cannot create the directory"};
        variables["QUORUMSCOPE_RUN_DIR"] = directory;
    }

    for (const auto& [probe, command] : m_options.probes)
        m_probes.try_emplace(probe, probe, command, variables);
    if (m_options.program.isEmpty()) return {};

    using enum process::ProgramProcess::Output;
    auto output = m_options.printsJson ? StandardError : StandardOutput;
    if (m_setup.keepsOutput) output = CapturedOutput;
    return m_process.start({.arguments = m_options.program,
                            .variables = variables,
                            .readsInput = !m_options.readsStatements(),
                            .output = output,
                            .hasOwnSession = m_options.terminatesProgram || m_options.printsJson});
}

ProgramState TestedProgram::state() const {
    return {.isRunning = m_process.isRunning(),
            .hasProcesses = m_process.hasProcesses(),
            .firstProcessEnd = m_firstProcessEnd,
            .failure = m_process.failure(),
            .lateFailure = m_process.lateFailure(),
            .daemonFailure = m_daemonFailure,
            .hasWorkloadFailed = m_hasWorkloadFailed};
}

Result<bool> TestedProgram::poll(Probe probe, bool hasExited) {
    const auto found = m_probes.find(probe);
    if (found == m_probes.end()) return Error{{}, fmt::format("this step requires the option --{}", toString(probe))};
    ProbeCommand& command = found->second;
    if (probe != Probe::Workload) return command.pollSuccess(hasExited);

    const Result<bool> isDone = command.pollExit();
    if (command.failure()) m_hasWorkloadFailed = true;
    return isDone;
}

void TestedProgram::runFinalCheck() {
    const auto check = m_probes.find(Probe::Check);
    if (check != m_probes.end() && !check->second.hasFinalResult()) check->second.runToEnd();
}

std::map<Probe, QString> TestedProgram::failedProbes() const {
    std::map<Probe, QString> out;
    for (const auto& [probe, command] : m_probes)
        if (command.failure()) out[probe] = *command.failure();
    return out;
}

void TestedProgram::onProcessExited() {
    if (!m_process.isRunning()) m_firstProcessEnd = std::min(m_firstProcessEnd, m_trace.now());

    // A shell leaves orphans whose exit codes mean nothing. A daemon matters if a client has gone with it.
    if (const auto failure = m_process.takeDaemonFailure()) {
        m_trace.await([this, failure] {
            if (m_audit->hasLostClient()) m_daemonFailure = failure;
        });
    }
    if (m_process.hasProcesses()) return emit stateChanged();

    // The simulator's present is known only once its trace has arrived.
    const bool runsInRealTime = !isOneOf<backend::SimulatorBackendOptions>(m_options.ensemble);
    if (runsInRealTime) m_audit->setExitTime(m_trace.now());
    m_trace.await([this] {
        m_audit->setExitTime(std::min(m_audit->exitTime(), m_trace.now()));
        emit stateChanged();
    });
}

}  // namespace qs::testing

#include "moc_tested_program.cpp"
