#include "app/backend/daemon/trace_spool.h"

#include <QFile>

#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

TraceSpool::TraceSpool(const QString& directory, const trace::EnsembleSettings& settings, qint64 maxBytes)
    : m_file(directory + u"/trace-XXXXXX"_s), m_maxBytes(maxBytes), m_writer(m_sections, settings) {}

bool TraceSpool::append(const trace::Batch& batch) {
    if (!m_error.empty()) return false;
    if (!m_file.isOpen()) {
        if (!m_file.open()) {
            m_error = makeText<Phrase::TraceNotStored>(
                (m_file.fileTemplate() + u": "_s + m_file.errorString()).toStdString());
            return false;
        }
        QFile::remove(m_file.fileName());
    }
    m_writer.write(batch);
    const QByteArray message = daemon_protocol::encode(daemon_protocol::TraceChunk{
        batch.endTime, QByteArray(m_sections.data(), static_cast<qsizetype>(m_sections.size()))});
    m_sections.clear();
    if (m_size + message.size() > m_maxBytes) {
        m_error = makeText<Phrase::TraceTooLong>(m_maxBytes >> 20);
    } else if (!m_file.seek(m_size) || m_file.write(message) != message.size() || !m_file.flush()) {
        m_error = makeText<Phrase::TraceNotStored>(m_file.errorString().toStdString());
    } else {
        m_size += message.size();
        return true;
    }
    m_file.resize(0);  // A partial trace is useless, and the servers may need the disk space.
    m_size = 0;
    return false;
}

QByteArray TraceSpool::read(qint64 offset, qint64 maxBytes) {
    const auto from = [this, offset](qint64 count) {
        m_file.seek(offset);
        return m_file.read(count);
    };
    QByteArray out = from(std::min(std::max(maxBytes, daemon_protocol::LengthFieldBytes), m_size - offset));
    qint64 end = 0;
    for (qint64 next = 0; end + daemon_protocol::LengthFieldBytes <= out.size(); end = next) {
        next = end + daemon_protocol::frameSize(QByteArrayView(out).sliced(end));
        if (next <= out.size()) continue;
        if (end == 0) return from(next);  // The first message alone exceeds `maxBytes`.
        break;
    }
    out.truncate(end);
    return out;
}

}  // namespace qs::app
