// Writes a run's recording to a file while the run proceeds, so that the file is useful even if the run is killed.
#pragma once

#include <QString>
#include <optional>

#include "engine/base/io/output_file.h"
#include "engine/trace/recording/recording.h"

namespace qs::backend {

class TraceFile {
public:
    static constexpr std::uint64_t DefaultMaxBytes = std::uint64_t{1} << 30U;

    /// Prepares to write the file `name`, which only its owner can read. Check error() for failure. An existing file
    /// stays intact until the first write().
    explicit TraceFile(const QString& name, std::uint64_t maxBytes = DefaultMaxBytes);

    /// Appends what is new in the recording, which must be the same in every call. When the file reaches the limit, it
    /// is replaced with what the recording still has. Returns false on a write error.
    bool write(trace::Recording& recording);
    bool hasStarted() const { return m_reader.has_value(); }
    /// Appends the rest, and marks the file as complete. Requires: hasStarted().
    bool close(trace::Recording& recording);
    /// Returns the limit for the recording's own files, which determines how much survives a replacement.
    std::uint64_t retainedBytes() const { return m_maxBytes / 2; }
    /// Returns a one-line error message, or an empty string if no error has occurred.
    const std::string& error() const { return m_error; }

private:
    Result<void> open();
    Result<void> startFile(trace::Recording& recording);
    Result<void> appendNewBlocks(trace::Recording& recording);
    bool check(const Result<void>& written);

    const QString m_name;
    const std::uint64_t m_maxBytes;
    std::optional<io::OutputFile> m_file;
    bool m_canReplace = false;  ///< False for a pipe or a device, which has no limit.
    std::optional<trace::BlockReader> m_reader;
    std::uint64_t m_size = 0;
    std::uint64_t m_lastSeq = 0;
    std::string m_error;
};

/// Saves the recording of a failed run as `path`, and returns the file's name. If `path` is empty, the file goes to the
/// directory quorumscope-failures, which keeps the 20 newest recordings of each scenario.
Result<QString> saveFailedRun(const trace::Recording& recording, QString path, const QString& scenarioName);

}  // namespace qs::backend
