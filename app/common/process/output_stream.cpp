#include "app/common/process/output_stream.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QSocketNotifier>
#include <QTimer>
#include <cerrno>
#include <climits>
#include <utility>

#include "app/common/process/quit_signals.h"

namespace qs::process {

namespace {

constexpr int UnfinishedLineTimeoutMs = 5'000;
constexpr qsizetype MaxWaitingLineBytes = 65'536;

/// Returns 0 on success, or the errno value.
int writeAll(int descriptor, const QByteArray& bytes) {
    qsizetype done = 0;
    while (done < bytes.size()) {
        const ssize_t count = ::write(descriptor, bytes.constData() + done, static_cast<size_t>(bytes.size() - done));
        if (count > 0) done += count;
        if (count < 0 && errno != EINTR && errno != EAGAIN) return errno;

        if (done == bytes.size()) break;
        if (QuitSignals::lastSignalNumber() != 0) return EINTR;

        pollfd output{descriptor, POLLOUT, 0};  // The parent process may have made the descriptor non-blocking.
        ::poll(&output, 1, -1);
    }
    return 0;
}

bool referToSameFile(int first, int second) {
    struct stat a = {};
    struct stat b = {};
    return ::fstat(first, &a) == 0 && ::fstat(second, &b) == 0 && a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

/// Returns text that moves a terminal's cursor to a new line, unless it is at the start of one. A row of spaces wraps
/// only if something precedes it. zsh starts its prompt in the same way.
QByteArray freshLine(int terminal) {
    winsize size = {};
    if (::ioctl(terminal, TIOCGWINSZ, &size) != 0 || size.ws_col == 0 || qgetenv("TERM") == "dumb") return {};
    return QByteArray(size.ws_col, ' ') + '\r';
}

}  // namespace

struct OutputStream::Relay {
    int readEnd = -1;  ///< -1 after a write to the stream has failed.
    int writeEnd = -1;
    int programCount = 1;
    QSocketNotifier pipeHasData{QSocketNotifier::Read};
    QSocketNotifier streamHasRoom{QSocketNotifier::Write};
    QTimer unfinishedLineTimer;

    void closeReadEnd() {
        pipeHasData.setEnabled(false);
        streamHasRoom.setEnabled(false);
        if (readEnd >= 0) ::close(std::exchange(readEnd, -1));
    }
};

OutputStream::OutputStream(int descriptor) : m_descriptor(descriptor) {}
OutputStream::~OutputStream() = default;

void OutputStream::writeLine(const QByteArray& line) {
    if (m_sharesCursor) return write(freshLine(m_descriptor) + line + '\n');
    if (m_relay) relayPendingBytes();
    if (!m_isInsideLine) return write(line + '\n');

    const bool isFirst = m_waitingLines.isEmpty();
    m_waitingLines += line + '\n';
    if (!m_relay || m_waitingLines.size() > MaxWaitingLineBytes) return flushWaitingLines();
    if (isFirst) m_relay->unfinishedLineTimer.start(UnfinishedLineTimeoutMs);
}

int OutputStream::beginRelay() {
    if (m_relay) {
        ++m_relay->programCount;
        return m_relay->writeEnd;
    }

    int ends[2] = {-1, -1};
    if (::isatty(m_descriptor) != 0 || ::pipe2(ends, O_CLOEXEC) != 0) return m_descriptor;
    ::fcntl(ends[0], F_SETFL, O_NONBLOCK);

    m_relay = std::make_unique<Relay>();
    m_relay->readEnd = ends[0];
    m_relay->writeEnd = ends[1];
    m_relay->pipeHasData.setSocket(ends[0]);
    m_relay->streamHasRoom.setSocket(m_descriptor);
    for (QSocketNotifier* notifier : {&m_relay->pipeHasData, &m_relay->streamHasRoom})
        QObject::connect(notifier, &QSocketNotifier::activated, [this] { relayIfWritable(); });
    m_relay->pipeHasData.setEnabled(true);

    m_relay->unfinishedLineTimer.setSingleShot(true);
    m_relay->unfinishedLineTimer.callOnTimeout([this] { flushWaitingLines(); });
    return m_relay->writeEnd;
}

void OutputStream::endRelay() {
    if (!m_relay) return;

    relayPendingBytes();
    --m_relay->programCount;
    if (m_relay->programCount > 0) return;

    flushWaitingLines();
    m_relay->closeReadEnd();
    ::close(m_relay->writeEnd);
    m_relay.reset();
}

void OutputStream::shareCursor() {
    m_sharesCursor = ::isatty(m_descriptor) != 0;
}

/// Blocking here would delay the scenario's faults. A writable pipe always has room for PIPE_BUF bytes.
void OutputStream::relayIfWritable() {
    pollfd stream{m_descriptor, POLLOUT, 0};
    const bool isWritable = ::poll(&stream, 1, 0) > 0;
    m_relay->pipeHasData.setEnabled(isWritable);
    m_relay->streamHasRoom.setEnabled(!isWritable);
    if (isWritable) relay(PIPE_BUF);
}

void OutputStream::relayPendingBytes() {
    int pending = 0;
    if (::ioctl(m_relay->readEnd, FIONREAD, &pending) == 0) relay(pending);
}

void OutputStream::relay(int maxBytes) {
    QByteArray bytes(maxBytes, Qt::Uninitialized);
    const ssize_t count = ::read(m_relay->readEnd, bytes.data(), static_cast<size_t>(maxBytes));
    if (count <= 0) return;
    bytes.truncate(count);

    m_isInsideLine = !bytes.endsWith('\n');
    const qsizetype lineEnd = bytes.indexOf('\n');
    if (lineEnd >= 0) bytes.insert(lineEnd + 1, std::exchange(m_waitingLines, {}));
    write(bytes);
    if (m_error != 0) m_relay->closeReadEnd();
}

void OutputStream::flushWaitingLines() {
    if (m_waitingLines.isEmpty()) return;

    m_isInsideLine = false;
    write('\n' + std::exchange(m_waitingLines, {}));
}

void OutputStream::write(const QByteArray& bytes) {
    if (const int error = writeAll(m_descriptor, bytes)) m_error = error;
}

OutputStream& standardOutput() {
    static OutputStream stream(STDOUT_FILENO);
    return stream;
}

OutputStream& standardError() {
    static OutputStream stream(STDERR_FILENO);
    return referToSameFile(STDOUT_FILENO, STDERR_FILENO) ? standardOutput() : stream;
}

}  // namespace qs::process
