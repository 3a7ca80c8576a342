// Stores a cluster's full trace for GUIs that attach later. The trace is stored as TraceChunk messages in an unlinked
// temporary file, which is deleted when this process exits.
#pragma once

#include <QTemporaryFile>
#include <string>

#include "app/backend/daemon/daemon_protocol.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::app {

class TraceSpool {
public:
    /// `directory` must exist by the first append(). If the trace would exceed `maxBytes`, the whole trace is
    /// discarded.
    TraceSpool(const QString& directory, const trace::EnsembleSettings& settings, qint64 maxBytes);

    /// Stores the batch. Returns false if the trace is no longer being stored; see error().
    bool append(const trace::Batch& batch);
    /// Number of bytes stored so far.
    qint64 size() const { return m_size; }
    /// Returns as many whole messages from `offset` as fit in `maxBytes`, but at least one. Returns an empty array on a
    /// read error. `offset` must be at a message boundary.
    QByteArray read(qint64 offset, qint64 maxBytes);
    /// Returns a one-line explanation if the trace is no longer being stored, or an empty text otherwise.
    const Text& error() const { return m_error; }

private:
    QTemporaryFile m_file;
    qint64 m_maxBytes;
    qint64 m_size = 0;
    std::string m_sections;
    trace::StreamWriter m_writer;
    Text m_error;
};

}  // namespace qs::app
