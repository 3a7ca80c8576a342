// Standard output and standard error, which a run shares with its program. The program's output passes through at once,
// so that prompts and progress indicators work. Our own lines wait until the program has finished its line.
#pragma once

#include <QByteArray>

namespace qs::app {

/// While a program is running, only the main thread may write.
class OutputStream {
public:
    explicit OutputStream(int descriptor) : m_descriptor(descriptor) {}

    /// Writes our own `line` and a line feed. If the program does not finish its line within five seconds, `line`
    /// starts on a new one. On a terminal, it does so at once.
    void writeLine(const QByteArray& line);
    /// Announces a program. It writes to a terminal directly, and to any other stream through writeProgramOutput().
    void beginProgramOutput();
    void writeProgramOutput(const QByteArray& bytes);
    /// Writes the lines that are waiting. Later lines do not wait.
    void endProgramOutput();

    bool isTerminal() const;
    /// Returns the errno value of the last failed write, or 0. EINTR means that SIGINT or SIGTERM arrived while the
    /// stream was full.
    int error() const { return m_error; }

private:
    void flush();
    void write(const QByteArray& bytes);

    int m_descriptor;
    int m_error = 0;
    bool m_hasProgram = false;      ///< The program may still write.
    bool m_sharesTerminal = false;  ///< The program may have left the cursor anywhere.
    bool m_isInsideLine = false;    ///< The program has left a line unfinished.
    QByteArray m_waitingLines;
    quint64 m_flushCount = 0;  ///< Lets a timeout detect that its lines are already written.
};

OutputStream& standardOutput();
/// Returns standardOutput() if both descriptors refer to the same file, as with 2>&1.
OutputStream& standardError();

}  // namespace qs::app
