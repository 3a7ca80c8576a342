// One run of a fault test. It plays a scenario with `quorumscope run`, exactly as a user who reproduces a finding does.
#pragma once

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTemporaryDir>

#include "app/common/process/program_process.h"
#include "app/testing/fault_test/fault_test_options.h"
#include "app/testing/fault_test/judgment.h"

namespace qs::testing {

/// Returns the command that plays a scenario against the program. It writes a recording unless `trace` is empty.
QStringList trialCommand(const FaultTestOptions& options, const QString& scenario, const QString& trace = {});
/// Returns a complete scenario file with these steps.
std::string trialScenario(const FaultTestOptions& options, const std::string& title, const std::string& steps);

class FaultTrial {
    Q_DECLARE_TR_FUNCTIONS(FaultTrial)
public:
    /// The trial has its own directory in `parent`. Its destruction kills its processes and deletes that directory.
    FaultTrial(const FaultTestOptions& options, const QString& parent);

    /// `limit` is the time limit of the steps.
    Result<void> start(const std::string& steps, VirtualTime limit);
    /// Call this regularly. It enforces the limits on time and size, and returns true once the trial has ended.
    bool poll();
    qint64 elapsedMs() const { return m_age.elapsed(); }

    // These require that the trial has ended.
    /// Fails if the program or the cluster could not run, or if the servers have violated an invariant.
    Result<RunResult> result() const;
    bool hasViolation() const;
    QString recordingPath() const { return m_directory.filePath(QStringLiteral("run.qsrec")); }

private:
    /// Returns nullopt if the run has printed no verdict. A fixture never does.
    std::optional<RunOutcome> outcome() const;
    bool wasSkipped() const;
    QByteArray programOutput() const;
    Result<RunResult::Ending> ending() const;
    QString describe(const RunOutcome& outcome, const ProgramHistory& history) const;
    /// Returns a description of the limit on size that the trial has exceeded, or an empty string.
    QString findExceededLimit() const;

    const FaultTestOptions& m_options;
    QTemporaryDir m_directory;
    process::ProgramProcess m_process;
    QElapsedTimer m_age;
    QDeadlineTimer m_deadline{QDeadlineTimer::Forever};
    QDeadlineTimer m_killTime{QDeadlineTimer::Forever};
    QDeadlineTimer m_nextSizeCheck{0};
    std::optional<RunResult::Ending> m_stopReason;  ///< Set if poll() has stopped the run.
    QString m_exceededLimit;
};

}  // namespace qs::testing
