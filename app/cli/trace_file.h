// Writes the trace of a run to a file, batch after batch. Format: engine/trace/stream/stream_writer.h.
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
    /// Prepares to write the file `name`; errorString() reports a failure. An existing file stays intact until the
    /// first batch has been written.
    TraceFile(const QString& name, const trace::EnsembleSettings& setting);

    /// Appends the batch. False: the file could not be written; errorString() says why.
    bool write(const trace::Batch& batch);
    /// The reason for which the file cannot be written, in one line; empty: no error so far.
    const QString& errorString() const { return m_errorString; }

private:
    void fail(const Error& error);

    std::optional<io::OutputFile> m_file;
    std::string m_bytes;  ///< encoded bytes that are not written yet
    trace::StreamWriter m_writer;
    QString m_errorString;
};

}  // namespace qs::app
