// Reads the history of a run in the thread pool, and presents the result on the GUI thread.
#pragma once

#include <QElapsedTimer>
#include <QFutureWatcher>

#include "app/backend/recording_files/history_copy.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/index/trace_index.h"

namespace qs::tabs {

/// Shows the result of background work. It runs on the GUI thread, unless the work has been canceled.
using Presenter = std::function<void()>;
using ErrorHandler = std::function<void(const Error&)>;

/// Does one piece of work at a time. The destructor cancels the work, and does not wait for it.
class HistoryTask {
public:
    /// Must own all data that it reads. See HistoryCopy::runNumber.
    using Work = std::function<Result<Presenter>(trace::Recording& recording, int runNumber)>;

    /// If `source` is empty, no work ever starts.
    HistoryTask(backend::HistoryCopier source, ErrorHandler onError);
    ~HistoryTask() { cancel(); }

    /// Cancels the previous work. The recording that `work` receives may lack what precedes `from`.
    void start(VirtualTime from, Work work);
    void cancel();
    bool isRunning() const { return m_isRunning; }

private:
    const backend::HistoryCopier m_source;
    const ErrorHandler m_onError;
    QFutureWatcher<Presenter> m_watcher;
    bool m_isRunning = false;
};

/// Reads a growing history step by step. Each step opens only the part that is new.
class HistoryFollower : public QObject {
public:
    /// A step should end after this time, so that the views can show the progress.
    static constexpr int StepMs = 500;

    struct Step {
        VirtualTime readUntil;
        bool hasMore = false;  ///< The step has stopped before the end of the recording.
        bool isFinal = false;  ///< Later records cannot change the result.
        Presenter present;
    };
    /// Continues where its last call has stopped. Calls never overlap.
    using Reader = std::function<Result<Step>(trace::Recording& recording)>;

    HistoryFollower(const model::TraceIndex& index, backend::HistoryCopier source, ErrorHandler onError);

    /// Replaces the reader. The owner must also do so when the run is replaced.
    void restart(Reader reader);
    /// An inactive follower starts no step.
    void setActive(bool isActive);

private:
    void stop();
    void scheduleStep();
    void startStep();
    void finishStep(const Step& step, int runNumber);

    const model::TraceIndex& m_index;
    HistoryTask m_task;
    Reader m_reader;  ///< Empty while there is nothing to follow.
    VirtualTime m_readUntil;
    std::optional<int> m_runNumber;  ///< The run that the reader has begun to read.
    /// The end of the history when the last step started. Unset if the next step is due at once.
    std::optional<std::pair<VirtualTime, std::uint64_t>> m_seenEnd;
    bool m_isActive = false;
    QElapsedTimer m_stepDuration;
    int m_pauseMs = 0;
    ui::SingleShotTimer m_timer{this, &HistoryFollower::startStep};
};

}  // namespace qs::tabs
