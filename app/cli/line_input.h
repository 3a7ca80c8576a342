// Reads lines from a file descriptor as they arrive, without blocking the event loop.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QSocketNotifier>

namespace qs::app {

class LineInput : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype MaxLine = 64 << 10;

    /// Reads `descriptor`, and does not close it.
    explicit LineInput(int descriptor, QObject* parent = nullptr);

    /// Stops or resumes reading. While reading is stopped, input stays in the descriptor, and the writer may block.
    void setEnabled(bool enabled);

signals:
    /// A line has arrived; `text` does not contain its line break. The last line of the input may have none.
    void lineRead(const QByteArray& text);
    /// A line of more than MaxLine bytes was skipped.
    void lineTooLong();
    /// The input has ended.
    void ended();
    /// Reading failed with the errno value `error`. An incomplete last line is discarded, and ended() follows.
    void failed(int error);

private:
    void read();
    void splitLines();
    void finish();

    QSocketNotifier m_notifier;
    QByteArray m_pending;
    bool m_skipping = false;  ///< the rest of an overlong line is being skipped
    bool m_ended = false;
};

}  // namespace qs::app
