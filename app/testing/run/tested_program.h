// The program that a run starts, with the commands of --ready and --check that probe it.
#pragma once

#include "app/testing/run/check_command.h"
#include "app/testing/run/run_options.h"
#include "app/testing/run/run_trace.h"
#include "app/testing/run/verdict.h"

namespace qs::testing {

class TestedProgram : public QObject {
    Q_OBJECT
public:
    /// `options` and `trace` must outlive this object.
    TestedProgram(const RunOptions& options, RunTrace& trace);

    /// Starts the program, if the options name one. `hosts` is the connect string. `audit` learns when the program
    /// exits, and must outlive this object.
    Result<void> start(const QString& hosts, analysis::FaultAudit& audit);
    /// See ProgramProcess::terminate().
    void terminate() { m_process.terminate(); }
    ProgramState state() const;

    // See CheckCommand::poll().
    Result<bool> pollReady(bool hasExited) { return m_ready.poll(m_hosts, hasExited); }
    Result<bool> pollCheck(bool hasExited) { return m_check.poll(m_hosts, hasExited); }

signals:
    /// One of the processes has exited. After the last one, this waits until the trace has caught up.
    void stateChanged();

private:
    void onProcessExited();

    const RunOptions& m_options;
    RunTrace& m_trace;
    analysis::FaultAudit* m_audit = nullptr;  ///< Set by start().
    QString m_hosts;
    process::ProgramProcess m_process;
    CheckCommand m_ready{"--ready", m_options.readyCommand};
    CheckCommand m_check{"--check", m_options.checkCommand};
    VirtualTime m_firstProcessEnd = VirtualTime::never();
    std::optional<process::ProcessFailure> m_daemonFailure;
};

}  // namespace qs::testing
