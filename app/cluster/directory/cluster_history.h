// The history of a named cluster: a directory of recordings named NUMBER-DATE-TIME.qsrec. Each start of the cluster
// begins a new file, and so does every sixteenth of the limit. The oldest files are deleted first. The numbers are
// consecutive from 1, and what could not be stored uses up a number, so a missing number always means missing history.
#pragma once

#include <QDeadlineTimer>
#include <QStringList>
#include <map>

#include "app/cluster/directory/cluster.h"
#include "engine/trace/recording/recorder.h"

namespace qs::cluster {

/// Returns the paths of the files in `directory`, oldest first.
QStringList historyFiles(const QString& directory);

/// The files that one start of the cluster has written.
struct StoredRun {
    std::int64_t startUnixMs = 0;  ///< From the header of the files, or 0 if the header is unreadable.
    QStringList paths;             ///< Oldest first. Never empty.
};
/// Groups the result of historyFiles(), oldest first. Reads only the headers, and leaves out empty files.
std::vector<StoredRun> groupByRun(const QStringList& paths);
/// Returns the files of the run with this header. There are none if the run has not stored anything.
QStringList filesOfRun(const QString& directory, const trace::RecordingHeader& header);

/// Where a cluster's history lacks files, because they were deleted, were never stored, or cannot be read.
class MissingFiles {
public:
    MissingFiles() = default;
    explicit MissingFiles(const Cluster& cluster);

    /// Whether files are missing between the run and the one before it. A run without files must be the running one.
    bool precede(std::int64_t startUnixMs) const;
    /// Whether the newest records are in no readable file.
    bool areLast() const { return m_lastCount > 0; }

private:
    std::map<std::int64_t, bool> m_precedeRun;  ///< By StoredRun::startUnixMs.
    int m_lastCount = 0;                        ///< How many follow the last readable file.
};

/// A stretch of one run without a break. A run has several if its files are damaged, or were not stored for a while.
struct HistoryPart {
    std::shared_ptr<trace::Recording> recording;
    std::map<VirtualTime, QString> paths = {};  ///< The files, by the time at which they begin.

    /// Adds the name of the file that contains `time` to an error of the recording.
    Error locate(const Error& error, VirtualTime time) const;
};
/// Opens the newest consecutive files of one run, and removes them from `paths`. On failure, removes only the newest
/// file, which the error names. Requires: `paths` is not empty.
Result<HistoryPart> takeLastPart(QStringList& paths);
/// Like takeLastPart(), for a run whose daemon will send the rest. Returns an empty recording if no file is readable.
HistoryPart takePartToContinue(QStringList& paths, const trace::RecordingHeader& header);
/// Opens the last part of the newest run.
Result<HistoryPart> openHistory(const QString& directory);

/// Records one run of a cluster. The history stays within `maxBytes`, and grows to at most a quarter of the disk space
/// that would be free without it. As the disk fills, the oldest files give way to keep backend::ReservedDiskBytes free
/// for the servers. If that cannot succeed, or a write fails, all files stay and nothing is stored.
class HistoryWriter {
public:
    /// `earlierFileNumber` is the last fileNumber() of the previous run, or 0 if it is unknown.
    HistoryWriter(QString directory, const trace::RecordingHeader& header, std::uint64_t maxBytes,
                  int earlierFileNumber = 0);
    HistoryWriter(const HistoryWriter&) = delete;
    HistoryWriter& operator=(const HistoryWriter&) = delete;
    ~HistoryWriter() { close(); }

    /// Records the next batch. It is on disk after about 0.1 s, or 10 s if it has only pings.
    void append(const trace::Batch& batch);
    /// Stores the rest, even in the reserved space. Requires: the servers have stopped, and append() is not called
    /// again.
    void close();
    /// See ClusterProgress::historyFile.
    int fileNumber() const { return m_isStored ? m_lastNumber : m_lastNumber + 1; }
    /// Returns why the history is not being stored, or an empty string. It is stored again as soon as that is possible.
    std::string problem() const;
    trace::Recording& recording() { return m_recording; }

private:
    class File;

    Result<trace::RecordingFilePtr> createFile();
    /// Counts the readable files of the directory towards the limit. Requires: the recording has no files.
    void adoptFiles();
    void updateLimit();
    void flush();
    /// Stores the finished segments that are only in memory. They show what happened while the disk was full.
    void storeBacklog();

    const QString m_directory;
    const std::uint64_t m_maxBytes;
    const std::uint64_t m_headerBytes;
    int m_earlierNumber = 0;  ///< The files of this run have higher numbers.
    int m_lastNumber = 0;
    bool m_isDiskFull = false;  ///< Deleting files would not make enough room.
    bool m_isClosed = false;
    std::uint64_t m_keptBytes = 0;  ///< The size of the files that exist although the recording does not have them.
    std::uint64_t m_peakBytes = 0;  ///< The largest size of the history during this run.
    trace::Recording m_recording;
    trace::Recorder m_recorder;
    QDeadlineTimer m_nextFlush{0};
    QDeadlineTimer m_nextRetry{0};  ///< After a write error.
    bool m_isStored = true;
    std::uint64_t m_backlogBytes = 0;  ///< The size of the backlog when it last exceeded the limit, or 0.
};

}  // namespace qs::cluster
