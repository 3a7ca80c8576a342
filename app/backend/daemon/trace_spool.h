// Stores the trace of an ensemble since its start, for windows that connect later: as Trace messages
// (app/backend/daemon/daemon_protocol.h) in a file without a name, which disappears with this process.
#pragma once

#include <QTemporaryFile>
#include <string>

#include "app/backend/daemon/daemon_protocol.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::app {

class TraceSpool {
public:
    /// `folder`: the folder for the file; must exist at the first append(). `most`: greatest size in bytes. A trace
    /// that would exceed it is dropped as a whole.
    TraceSpool(const QString& directory, const trace::EnsembleSettings& setting, qint64 maxBytes);

    /// Stores the batch. False: the trace is not stored any more; error() says why.
    bool append(const trace::Batch& batch);
    /// Number of bytes stored so far.
    qint64 size() const { return m_size; }
    /// The messages from `offset` on: as many whole messages as fit into `most` bytes, but at least one. Empty: the
    /// file cannot be read. Requires: a message begins at `offset`.
    QByteArray read(qint64 offset, qint64 maxBytes);
    /// The reason for which the trace is not stored any more, in one line; empty: it is still stored.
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
