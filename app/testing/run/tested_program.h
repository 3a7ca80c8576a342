// The program that a run starts, with the commands that probe it.
#pragma once

#include "app/testing/run/run_options.h"
#include "app/testing/run/run_trace.h"
#include "app/testing/run/verdict.h"

namespace qs::testing {

class TestedProgram : public QObject {
    Q_OBJECT
public:
    struct Setup {
        QString directory;         ///< The run's temporary directory, or empty if it has none.
        bool keepsOutput = false;  ///< The standard output goes to output() instead of being printed.
    };

    /// `options` and `trace` must outlive this object.
    TestedProgram(const RunOptions& options, Setup setup, RunTrace& trace);

    /// Starts the program, if the options name one. `hosts` is the connect string. `audit` learns when the program
    /// exits, and must outlive this object.
    Result<void> start(const QString& hosts, analysis::FaultAudit& audit);
    /// See ProgramProcess::terminate().
    void terminate() { m_process.terminate(); }
    ProgramState state() const;
    /// See ProgramProcess::captured().
    const QByteArray& output() const { return m_process.captured(QProcess::StandardOutput); }

    /// Returns true once the probe's step is complete. See ProbeCommand.
    Result<bool> poll(Probe probe, bool hasExited);
    /// Runs the command of --check, unless there is none or it has already run after the program's exit.
    void runFinalCheck();
    /// Returns the end of the output of each probe whose last attempt has failed.
    std::map<Probe, QString> failedProbes() const;

signals:
    /// One of the processes has exited. After the last one, this waits until the trace has caught up.
    void stateChanged();

private:
    void onProcessExited();

    const RunOptions& m_options;
    const Setup m_setup;
    RunTrace& m_trace;
    analysis::FaultAudit* m_audit = nullptr;  ///< Set by start().
    process::ProgramProcess m_process;
    std::map<Probe, ProbeCommand> m_probes;  ///< Set by start().
    VirtualTime m_firstProcessEnd = VirtualTime::never();
    std::optional<process::ProcessFailure> m_daemonFailure;
    bool m_hasWorkloadFailed = false;
};

}  // namespace qs::testing
