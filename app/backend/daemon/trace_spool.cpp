#include "app/backend/daemon/trace_spool.h"

#include <cerrno>

#include <QFile>

#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

TraceSpool::TraceSpool(const QString& directory, const trace::EnsembleSettings& settings, qint64 maxBytes)
    : m_fileTemplate(directory + u"/trace-XXXXXX"_s), m_maxBytes(maxBytes), m_writer(m_sections, settings) {}

void TraceSpool::append(const trace::Batch& batch) {
    constexpr qint64 MaxFiles = 4;
    if (!m_error.empty()) return;
    m_writer.write(batch);
    const QByteArray message = daemon_protocol::encode(
        daemon_protocol::TraceChunk{batch.endTime, QByteArray::fromRawData(m_sections.data(), std::ssize(m_sections))});
    m_sections.clear();
    if (m_files.empty() || m_size - m_files.rbegin()->first >= m_maxBytes / MaxFiles) {
        if (std::ssize(m_files) == MaxFiles) m_files.erase(m_files.begin());
        QTemporaryFile& next = m_files.try_emplace(m_size, m_fileTemplate).first->second;
        if (next.open()) QFile::remove(next.fileName());
    }
    auto& [start, file] = *m_files.rbegin();
    if (file.isOpen() && file.seek(m_size - start) && file.write(message) == message.size() && file.flush()) {
        m_size += message.size();
        return;
    }
    m_error = makeText<Phrase::TraceNotStored>((m_fileTemplate + u": "_s + qt_error_string(errno)).toStdString());
    m_files.clear();  // A partial trace is useless, and the servers may need the disk space.
}

Text TraceSpool::unavailableReason(qint64 offset) const {
    const bool isDropped = !m_files.empty() && offset < m_files.begin()->first;
    return isDropped ? makeText<Phrase::TraceTooLong>(m_maxBytes >> 20) : m_error;
}

QByteArray TraceSpool::read(qint64 offset, qint64 maxBytes) {
    const auto from = [offset, part = std::prev(m_files.upper_bound(offset))](qint64 count) {
        part->second.seek(offset - part->first);
        return part->second.read(count);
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
