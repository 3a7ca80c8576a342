// Records a backend's trace, and sends the GUI the window of it that the cursor needs. The window is limited by the
// memory budget, and the recording by the disk quota. The pager lives on the backend's thread. The GUI calls it through
// Backend::post().
//
// The pager acknowledges the batches of a real-time backend at once, so that a busy GUI never delays the servers. If
// the GUI falls far behind, the pager skips to the present. The skipped records stay in the recording.
#pragma once

#include <set>

#include "app/backend/api/backend.h"
#include "app/backend/recording_files/history_copy.h"
#include "app/common/history_extent.h"
#include "engine/trace/recording/recorder.h"

namespace qs::backend {

struct HistoryPagerOptions {
    trace::RecordingHeader header;
    /// Whether the backend waits for the GUI. This is for virtual time, which the user watches advance.
    bool throttlesBackend = false;
    QString directory;  ///< The directory for the temporary files.
    HistoryLimits limits = {};
    std::size_t segmentRecords = trace::Recorder::DefaultSegmentRecords;
};

class HistoryPager : public QObject, private TraceStore {
    Q_OBJECT
public:
    /// Becomes the consumer of the backend's batches, and moves to the backend's thread. Requires: the backend has not
    /// started, and stops before the pager is destroyed.
    HistoryPager(Backend& backend, const HistoryPagerOptions& options);

    /// Reports that the GUI has applied an update.
    void acknowledge();
    /// Reports the position that the user views, or nullopt for the live view.
    void setCursor(const std::optional<Cursor>& cursor);
    void setLimits(const HistoryLimits& limits);
    /// Returns the bytes of a recording of the run so far. See saveRecording().
    Result<std::vector<trace::FileRange>> contents() const { return m_recording->contents(); }
    Result<HistoryCopy> copyHistory(VirtualTime from) const {
        return backend::copyHistory(*m_recording, from, m_runNumber);
    }

signals:
    /// Each update must be acknowledged.
    void updateReady(const qs::HistoryUpdatePtr& update);
    /// Reports that the recording has stopped or is damaged.
    void problemFound(const qs::Text& text);

private:
    trace::Recorder::Mark mark() const override { return m_recorder->mark(); }
    bool beginRun(const trace::Recorder::Mark* shared) override;
    void startRecording();
    void append(const trace::Batch& batch);
    void appendBlock(const QByteArray& block);
    /// Passes on the violations and checker statuses of a batch that the recording has received.
    void finishAppend(const trace::Batch& batch, bool wasRecording);
    void open(const std::shared_ptr<trace::Recording>& recording, bool isGrowing);
    void reportProblem(const Text& text);
    /// Sends updates until the GUI has enough to do.
    void sendUpdates();
    /// Returns the segment to show in a new window, or nullopt if the current window will do.
    std::optional<std::size_t> wantedSegment() const;
    std::optional<std::size_t> segmentForCursor(const Cursor& cursor) const;
    std::optional<std::size_t> segmentForLiveView() const;
    std::uint64_t endSeq() const { return m_recording->summary(m_recording->lastSegment()).lastSeq; }
    /// Starts a new window, and returns its records up to the end of `segment`. If its first segment is damaged, marks
    /// that segment, keeps the current window, and returns a part without a checkpoint.
    trace::WindowPart restartAt(std::size_t segment);
    bool isWindowFull() const;
    bool canRead() const;
    HistoryExtent currentExtent();

    Backend& m_backend;
    HistoryPagerOptions m_options;
    std::shared_ptr<trace::Recording> m_recording;
    std::optional<trace::Recorder> m_recorder;  ///< Unset if the backend provides the recording.
    bool m_isGrowing = true;                    ///< False for a saved recording.
    std::optional<trace::TraceWindow> m_window;
    std::optional<Cursor> m_cursor;
    std::uint64_t m_newestSentSeq = 0;
    int m_unackedUpdates = 0;
    int m_unackedBatches = 0;
    /// The violations and checker statuses that have not been sent. Unset if nothing at all has changed.
    std::optional<trace::Batch> m_unsent;
    std::shared_ptr<const std::vector<trace::SegmentSummary>> m_summaries;
    bool m_isIncomplete = false;  ///< reportProblem() has been called for this recording.
    int m_runNumber = 0;
    bool m_isNewRun = false;        ///< Set for the next update if the backend has replaced its run.
    std::uint64_t m_sharedSeq = 0;  ///< The last record that the run shares with the previous one, or 0.
    /// The segments that could not be read. No window starts with one of them.
    std::set<std::size_t> m_damagedSegments;
};

}  // namespace qs::backend

Q_DECLARE_METATYPE(qs::HistoryUpdatePtr)
