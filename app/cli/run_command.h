// `quorumscope run`. It plays a scenario in real time, so that clients can connect (app/testing/test_run), or with
// --fast in the simulator alone (engine/simulation/cli/fast_run.h).
#pragma once

#include "app/cli/ensemble_arguments.h"
#include "app/testing/test_run/run_options.h"
#include "engine/simulation/cli/fast_run.h"

namespace qs::cli {

class RunParser {
public:
    RunParser(Command program, QString& junitReportPath);
    Q_DISABLE_COPY_MOVE(RunParser)

    Command command() const { return m_command; }
    bool isFast() const { return fastOption() != nullptr; }

    // These return the parsed options, or throw a UsageError. `program` is what follows "--".

    /// Requires: !isFast().
    testing::RunOptions finish(const QStringList& program) const;
    /// Requires: isFast().
    FastRunOptions finishFast(const QStringList& program) const;

private:
    /// Returns the given option that makes the run fast, or null if there is none.
    const char* fastOption() const;
    decltype(testing::RunOptions::ensemble) chooseEnsemble(bool hasProgram) const;

    const Command m_command;
    testing::RunOptions m_options;
    FastRunOptions m_fastOptions;
    EnsembleArguments m_ensemble;
    QString m_backend;
    QString m_clusterName;
    bool m_isFast = false;
};

}  // namespace qs::cli
