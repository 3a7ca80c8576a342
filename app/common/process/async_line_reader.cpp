#include "app/common/process/async_line_reader.h"

#include <unistd.h>

#include <cerrno>

namespace qs::process {

AsyncLineReader::AsyncLineReader(int descriptor, QObject* parent)
    : QObject(parent), m_notifier(descriptor, QSocketNotifier::Read) {
    connect(&m_notifier, &QSocketNotifier::activated, this, &AsyncLineReader::read);
}

void AsyncLineReader::setEnabled(bool enabled) {
    m_notifier.setEnabled(enabled && !m_ended);
}

void AsyncLineReader::read() {
    // The descriptor stays in blocking mode, because it is shared with the parent process. A single read does not block
    // once the notifier has reported input.
    char buffer[4096];
    const ssize_t count = ::read(static_cast<int>(m_notifier.socket()), buffer, sizeof buffer);
    if (count < 0 && (errno == EINTR || errno == EAGAIN)) return;

    if (count < 0) {
        emit readFailed(errno);
        m_pending.clear();
        return finish();
    }

    const std::string_view text = m_decoder.decode({buffer, static_cast<std::size_t>(count)});
    m_pending.append(text.data(), std::ssize(text));
    splitLines();
    if (count == 0) finish();
}

void AsyncLineReader::splitLines() {
    qsizetype from = 0;
    for (qsizetype end = m_pending.indexOf('\n'); end >= 0; end = m_pending.indexOf('\n', from)) {
        const QByteArray text = m_pending.mid(from, end - from);
        from = end + 1;

        if (m_skipping || text.size() > MaxLineBytes) {
            m_skipping = false;
            emit lineTooLong();
        } else {
            emit lineRead(text);
        }
    }

    m_pending.remove(0, from);
    if (m_pending.size() > MaxLineBytes) {
        m_skipping = true;
        m_pending.clear();
    }
}

void AsyncLineReader::finish() {
    m_ended = true;
    m_notifier.setEnabled(false);

    if (m_skipping) emit lineTooLong();
    if (!m_skipping && !m_pending.isEmpty()) emit lineRead(m_pending);
    emit inputEnded();
}

}  // namespace qs::process

#include "moc_async_line_reader.cpp"
