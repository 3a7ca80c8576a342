// Stores a cluster's trace for GUIs that attach later or read slowly. The trace is stored as TraceChunk messages in
// unlinked temporary files, which are deleted when this process exits.
#pragma once

#include <QTemporaryFile>
#include <map>
#include <string>

#include "app/backend/daemon/daemon_protocol.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::app {

class TraceSpool {
public:
    /// `directory` must exist by the first append(). Beyond about `maxBytes`, the oldest messages are dropped.
    TraceSpool(const QString& directory, const trace::EnsembleSettings& settings, qint64 maxBytes);

    /// Stores the batch. After a write error, the whole trace is discarded and nothing more is stored.
    void append(const trace::Batch& batch);
    /// Returns the number of bytes appended so far, including those that have been dropped.
    qint64 size() const { return m_size; }
    /// Returns a one-line explanation if the trace cannot be read from `offset` on, or an empty text otherwise.
    Text unavailableReason(qint64 offset) const;
    /// Returns whole messages from `offset`, at least one and at most `maxBytes` otherwise. Returns an empty array on a
    /// read error. `offset` must be available and at a message boundary.
    QByteArray read(qint64 offset, qint64 maxBytes);

private:
    const QString m_fileTemplate;
    const qint64 m_maxBytes;
    std::map<qint64, QTemporaryFile> m_files;  ///< Keyed by the offset of their first byte.
    qint64 m_size = 0;
    std::string m_sections;
    trace::StreamWriter m_writer;
    Text m_error;
};

}  // namespace qs::app
