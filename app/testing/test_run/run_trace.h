// The trace of one run. It is kept as a recording of limited size, and is also written to the file of --recording.
#pragma once

#include <QObject>
#include <functional>
#include <map>
#include <memory>

#include "app/backend/api/command_dispatcher.h"
#include "app/backend/recording_files/trace_file.h"
#include "engine/trace/recording/recorder.h"

namespace qs::testing {

class RunTrace : public QObject {
    Q_OBJECT
public:
    struct Options {
        /// The header of a new recording, or nullopt if the backend sends a recording of its own, as a daemon does.
        std::optional<trace::RecordingHeader> header;
        bool keepsRecentTrace = false;  ///< Otherwise, only what `file` needs is kept.
    };

    /// `backend` and `dispatcher` must outlive this object, and `file` may be null.
    RunTrace(const Options& options, backend::BackendHandle& backend, backend::CommandDispatcher& dispatcher,
             std::unique_ptr<backend::TraceFile> file);

    /// Returns the present in the trace's clock. For the simulator, that is the end of the trace so far.
    VirtualTime now() const;
    VirtualTime endTime() const { return m_endTime; }
    /// Calls `next` once the trace has everything that has happened so far, unless stop() is called first.
    void await(const std::function<void()>& next);

    /// Returns null until a daemon has sent its recording.
    trace::Recording* recording() const { return m_recording.get(); }
    const std::vector<trace::CheckerStatus>& checks() const { return m_checks; }
    const std::optional<trace::Verdict>& firstViolation() const { return m_firstViolation; }
    /// Returns false if the checkers have stopped, as they do at a gap in the trace.
    bool areInvariantsChecked() const;

    /// Leaves the violations before `time` out of checks() and firstViolation(). A warning names them instead.
    void ignoreViolationsBefore(VirtualTime time) { m_violationsSince = time; }
    /// Ignores the rest of the trace, so that the teardown is not recorded.
    void stop() { m_isStopped = true; }
    bool hasFile() const { return m_file != nullptr; }
    /// Completes the file, if there is one.
    Result<void> closeFile();

signals:
    /// The recording has grown. This precedes the callbacks of await().
    void grown();
    /// This follows the callbacks of await().
    void processed();
    /// The backend no longer delivers a valid trace.
    void sourceFailed(const std::string& message);
    void fileFailed(const std::string& message);

private:
    void startRecording(const std::shared_ptr<trace::Recording>& recording);
    void onBatch(const trace::BatchPtr& batch);
    void onBlock(const QByteArray& block);
    /// Uses only the end time, violations and checker statuses of `batch`.
    void onProgress(const trace::Batch& batch);
    void readViolations(const trace::Batch& batch);

    const bool m_keepsRecentTrace;
    backend::BackendHandle& m_backend;
    backend::CommandDispatcher& m_dispatcher;
    std::unique_ptr<backend::TraceFile> m_file;
    std::shared_ptr<trace::Recording> m_recording;
    std::optional<trace::Recorder> m_recorder;  ///< Unset if a daemon records the trace.
    VirtualTime m_endTime;
    std::vector<trace::CheckerStatus> m_checks;
    std::optional<trace::Verdict> m_firstViolation;
    VirtualTime m_violationsSince;
    std::map<std::string, std::uint64_t> m_earlierViolationCounts;  ///< By invariant.
    std::multimap<VirtualTime, std::function<void()>> m_waiters;    ///< By the time that the trace must reach.
    bool m_isStopped = false;
};

}  // namespace qs::testing
