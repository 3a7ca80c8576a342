#include "app/testing/run/tested_program.h"

namespace qs::testing {

TestedProgram::TestedProgram(const RunOptions& options, RunTrace& trace) : m_options(options), m_trace(trace) {
    connect(&m_process, &process::ProgramProcess::exited, this, &TestedProgram::onProcessExited);
}

Result<void> TestedProgram::start(const QString& hosts, analysis::FaultAudit& audit) {
    m_hosts = hosts;
    m_audit = &audit;
    if (m_options.program.isEmpty()) return {};

    using enum process::ProgramProcess::Output;
    return m_process.start({.arguments = m_options.program,
                            .variables = {{"ZOOKEEPER_HOSTS", hosts}},
                            .readsInput = !m_options.readsStatements(),
                            .output = m_options.printsJson ? StandardError : StandardOutput,
                            .hasOwnSession = m_options.terminatesProgram || m_options.printsJson});
}

ProgramState TestedProgram::state() const {
    return {.isRunning = m_process.isRunning(),
            .hasProcesses = m_process.hasProcesses(),
            .firstProcessEnd = m_firstProcessEnd,
            .failure = m_process.failure(),
            .lateFailure = m_process.lateFailure(),
            .daemonFailure = m_daemonFailure};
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
