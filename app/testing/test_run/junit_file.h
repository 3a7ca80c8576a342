// The file given by --junit. A report from an earlier run must never be mistaken for the result of this run.
//
// No cleanup code runs after SIGKILL, so an earlier report is renamed to NAME.quorumscope-old before the run starts. It
// keeps that name if the run does not finish. A file that is not a JUnit report is never renamed.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "engine/base/io/directory_entry.h"

namespace qs::testing {

class JunitFile {
public:
    /// An empty `path` means that no report was requested. All methods then do nothing.
    explicit JunitFile(QString path) : m_path(std::move(path)) {}

    /// Renames an earlier report.
    Result<void> renameEarlierReport();
    /// Saves the report and deletes the earlier one. If the save fails, the earlier report is restored.
    Result<void> save(const std::string& xml);

private:
    QString m_path;
    std::optional<io::DirectoryEntry> m_renamed;  ///< The original location of the renamed report, if any.
};

}  // namespace qs::testing
