// Reads lines from a file descriptor as they arrive, without blocking the event loop.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QSocketNotifier>

#include "engine/base/text_decoder.h"

namespace qs::process {

class AsyncLineReader : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype MaxLineBytes = 64 << 10;

    /// Does not take ownership of `descriptor`.
    explicit AsyncLineReader(int descriptor, QObject* parent = nullptr);

    /// Pauses or resumes reading. While paused, input is left unread and the writer may block.
    void setEnabled(bool enabled);

signals:
    /// A line was read. `text` excludes the line break, which is optional on the last line.
    void lineRead(const QByteArray& text);
    /// A line of more than MaxLineBytes bytes was skipped.
    void lineTooLong();
    /// The input has ended.
    void inputEnded();
    /// Reading failed with the errno value `error`. An incomplete last line is discarded, and inputEnded() follows.
    void readFailed(int error);

private:
    void read();
    void splitLines();
    void finish();

    QSocketNotifier m_notifier;
    TextDecoder m_decoder;
    QByteArray m_pending;
    bool m_skipping = false;  ///< the rest of an overlong line is being skipped
    bool m_ended = false;
};

}  // namespace qs::process
