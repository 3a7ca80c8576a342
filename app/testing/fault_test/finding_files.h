// Keeps the scenario, the recording and the output of each failed run of a fault test.
#pragma once

#include "app/testing/fault_test/fault_report.h"
#include "app/testing/fault_test/fault_test_options.h"

namespace qs::testing {

class FindingFiles {
public:
    /// `options` must outlive this object. The directory is created on first use. Of the default directories, the 20
    /// newest are kept.
    explicit FindingFiles(const FaultTestOptions& options);

    /// Saves the files, and stores their names in `run`. The recording opens at the fault. After 512 MiB, only the
    /// scenarios are saved. If the command that reproduces the run may have one of the `secrets`, it becomes a script.
    Result<void> keep(FaultRun& run, const RunResult& result, const QString& recording, const std::string& steps,
                      const ProtectedData& secrets);
    /// Saves the output of the program and of its failed probes. Returns the name of the file.
    Result<QString> keepOutput(const RunResult& result, const QString& name);
    /// Copies a recording, with another verdict if one is given. Returns the name of the copy.
    Result<QString> keepRecording(const QString& recording, const QString& name,
                                  const std::optional<trace::Verdict>& verdict = {});
    /// Deletes the files of a run that has turned out not to be a failure.
    void discard(const FaultRun& run) const;

private:
    QString pathOf(const QString& name) const;

    const FaultTestOptions& m_options;
    QString m_directory;
    qint64 m_savedBytes = 0;
};

}  // namespace qs::testing
