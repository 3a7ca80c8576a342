// The history of a named cluster: a directory of recordings named NUMBER-DATE-TIME.qsrec. Each start of the cluster
// begins a new file, and so does every sixteenth of the limit. The oldest files are deleted first.
#pragma once

#include <QDeadlineTimer>
#include <QStringList>

#include "engine/trace/recording/recorder.h"

namespace qs::cluster {

/// Returns the paths of the files in `directory`, oldest first.
QStringList historyFiles(const QString& directory);
/// Opens the files of the run that wrote the newest one, as far as they are consecutive.
Result<trace::Recording> openHistory(const QString& directory);

/// Records one run of a cluster. The history stays within `maxBytes`, and within a quarter of the disk space that would
/// be free without it. It therefore shrinks as the disk fills, and is gone before the servers run out of space.
class HistoryWriter {
public:
    HistoryWriter(QString directory, const trace::RecordingHeader& header, std::uint64_t maxBytes);
    HistoryWriter(const HistoryWriter&) = delete;
    HistoryWriter& operator=(const HistoryWriter&) = delete;
    ~HistoryWriter() { m_recording.close(); }

    /// Records the next batch. It is on disk after about 0.1 s, or 10 s if it has only pings.
    void append(const trace::Batch& batch);
    /// Returns why the history is not being stored, or an empty string. It is stored again as soon as that is possible.
    std::string problem() const;
    trace::Recording& recording() { return m_recording; }

private:
    Result<trace::RecordingFilePtr> createFile();
    std::uint64_t allowedBytes() const;

    const QString m_directory;
    const std::uint64_t m_maxBytes;
    int m_lastNumber = 0;
    trace::Recording m_recording;
    trace::Recorder m_recorder;
    QDeadlineTimer m_nextFlush{0};
    QDeadlineTimer m_nextRetry{0};  ///< After a write error.
    bool m_isStored = true;
};

}  // namespace qs::cluster
