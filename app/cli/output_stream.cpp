#include "app/cli/output_stream.h"

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QTimer>
#include <cerrno>
#include <utility>

#include "app/cli/quit_signals.h"

namespace qs::app {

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

void OutputStream::writeLine(const QByteArray& line) {
    if (m_sharesTerminal) return write(freshLine(m_descriptor) + line + '\n');
    if (!m_isInsideLine) return write(line + '\n');

    const bool isFirst = m_waitingLines.isEmpty();
    m_waitingLines += line + '\n';
    if (!m_hasProgram || m_waitingLines.size() > MaxWaitingLineBytes) return flush();
    if (!isFirst) return;

    QTimer::singleShot(UnfinishedLineTimeoutMs, [this, flushCount = m_flushCount] {
        if (flushCount == m_flushCount) flush();
    });
}

void OutputStream::beginProgramOutput() {
    m_hasProgram = true;
    m_sharesTerminal = isTerminal();
}

void OutputStream::writeProgramOutput(const QByteArray& bytes) {
    const qsizetype finished = bytes.lastIndexOf('\n') + 1;
    if (finished > 0) {
        write(bytes.first(finished));
        m_isInsideLine = false;
        flush();
    }
    if (finished < bytes.size()) {
        write(bytes.sliced(finished));
        m_isInsideLine = true;
    }
}

void OutputStream::endProgramOutput() {
    m_hasProgram = false;
    flush();
}

bool OutputStream::isTerminal() const {
    return ::isatty(m_descriptor) != 0;
}

void OutputStream::flush() {
    if (m_waitingLines.isEmpty()) return;

    if (std::exchange(m_isInsideLine, false)) m_waitingLines.prepend('\n');
    write(std::exchange(m_waitingLines, {}));
    ++m_flushCount;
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

}  // namespace qs::app
