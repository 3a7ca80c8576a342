// Standard output and standard error, which a run shares with its program. The program's output passes through at once,
// so that prompts and progress indicators work. Our own lines wait until the program has finished its line.
#pragma once

#include <QByteArray>
#include <memory>

namespace qs::process {

/// While a program is running, only the main thread may write.
class OutputStream {
public:
    explicit OutputStream(int descriptor);
    ~OutputStream();

    /// Writes our own `line` and a line feed. If the program does not finish its line within five seconds, `line`
    /// starts on a new one. Blocks while the stream is full.
    void writeLine(const QByteArray& line);

    /// Returns the descriptor to which a program should write, which stays valid until endRelay(). A terminal is not
    /// relayed, so that the program stays interactive. A full stream blocks the program, and a failed one breaks its
    /// pipe. Several programs share one descriptor.
    int beginRelay();
    /// Call this once for each beginRelay(). Writes the rest of the program's output. The last call also writes the
    /// lines that are waiting.
    void endRelay();
    /// If the stream is a terminal, makes writeLine() start a new line wherever a program has left the cursor.
    void shareCursor();

    /// Returns the errno value of the last failed write, or 0. EINTR means that SIGINT or SIGTERM arrived while the
    /// stream was full.
    int error() const { return m_error; }

private:
    struct Relay;

    void relayIfWritable();
    void relayPendingBytes();
    void relay(int maxBytes);
    void flushWaitingLines();
    void write(const QByteArray& bytes);

    int m_descriptor;
    int m_error = 0;
    bool m_sharesCursor = false;
    bool m_isInsideLine = false;  ///< The program has left a line unfinished.
    QByteArray m_waitingLines;
    std::unique_ptr<Relay> m_relay;  ///< Null unless a program writes through this stream.
};

OutputStream& standardOutput();
/// Returns standardOutput() if both descriptors refer to the same file, as with 2>&1.
OutputStream& standardError();

}  // namespace qs::process
