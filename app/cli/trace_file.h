// Writes a run's trace to a file, one batch at a time. engine/trace/README.md specifies the format.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "engine/base/io/output_file.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::app {

class TraceFile {
public:
    /// Prepares to write the file `name`. Check errorString() for failure. An existing file stays intact until the
    /// first batch has been written.
    TraceFile(const QString& name, const trace::EnsembleSettings& settings);

    /// Appends the batch. Returns false on a write error; see errorString().
    bool write(const trace::Batch& batch);
    /// Returns a one-line error message, or an empty string if no error has occurred.
    const QString& errorString() const { return m_errorString; }

private:
    void fail(const Error& error);

    std::optional<io::OutputFile> m_file;
    std::string m_bytes;  ///< encoded but not yet written
    trace::StreamWriter m_writer;
    QString m_errorString;
};

}  // namespace qs::app
