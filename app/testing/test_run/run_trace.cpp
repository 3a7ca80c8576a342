#include "app/testing/test_run/run_trace.h"

#include <QTimer>
#include <algorithm>
#include <utility>

#include "app/backend/recording_files/recording_files.h"
#include "app/common/monotonic_clock.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/temporary_directory.h"
#include "engine/base/format.h"

namespace qs::testing {

namespace {

constexpr int TraceTimeoutMs = 60'000;
/// The disk space for the recent trace, which a failed run keeps.
constexpr std::uint64_t RecentTraceBytes = std::uint64_t{64} << 20U;

}  // namespace

RunTrace::RunTrace(const Options& options, backend::BackendHandle& backend, backend::CommandDispatcher& dispatcher,
                   std::unique_ptr<backend::TraceFile> file)
    : m_keepsRecentTrace(options.keepsRecentTrace),
      m_backend(backend),
      m_dispatcher(dispatcher),
      m_file(std::move(file)) {
    if (options.header) {
        startRecording(std::make_shared<trace::Recording>(*options.header, nullptr, 0));
        m_recorder.emplace(*m_recording, trace::Recorder::LongSegmentRecords, trace::Recorder::Checkpoints::Rare);
    }

    const backend::Backend* source = &backend.backend();
    connect(source, &backend::Backend::batchReady, this, &RunTrace::onBatch);
    connect(source, &backend::Backend::blockReceived, this, &RunTrace::onBlock);
    connect(source, &backend::Backend::recordingOpened, this,
            [this](const std::shared_ptr<trace::Recording>& recording) {
                startRecording(recording);
                onProgress(recording->progress());
            });
}

VirtualTime RunTrace::now() const {
    const auto origin = m_backend.backend().clockOrigin();
    return origin ? monotonicNow() - *origin : m_endTime;
}

void RunTrace::await(const std::function<void()>& next) {
    m_dispatcher.reportStatus([this, next, time = now()](bool, const Text&) {
        if (m_isStopped) return;
        if (m_endTime >= time) return next();

        m_waiters.emplace(time, next);
        QTimer::singleShot(TraceTimeoutMs, this, [this, time] {
            if (m_endTime < time && !m_isStopped) emit sourceFailed("the cluster has stopped sending its trace");
        });
    });
}

bool RunTrace::areInvariantsChecked() const {
    return m_checks.empty() || std::ranges::any_of(m_checks, &trace::CheckerStatus::isObservable);
}

Result<void> RunTrace::closeFile() {
    const std::unique_ptr<backend::TraceFile> file = std::move(m_file);
    if (!file || !file->hasStarted() || file->close(*m_recording)) return {};
    return Error{{}, file->error()};
}

void RunTrace::startRecording(const std::shared_ptr<trace::Recording>& recording) {
    m_recording = recording;
    recording->setFileFactory(backend::temporaryRecordingFiles(findScratchDirectory()));
    const std::uint64_t recentBytes = m_keepsRecentTrace ? RecentTraceBytes : 0;
    recording->setMaxDiskBytes(m_file ? m_file->retainedBytes() : recentBytes);
}

void RunTrace::onBatch(const trace::BatchPtr& batch) {
    m_backend.backend().acknowledge();
    if (m_isStopped) return;

    m_recorder->append(*batch);
    onProgress(*batch);
}

void RunTrace::onBlock(const QByteArray& block) {
    m_backend.backend().acknowledge();
    if (m_isStopped) return;

    const auto progress = m_recording->appendBlock(toStringView(block));
    if (!progress) return emit sourceFailed("cannot read the cluster's trace: " + progress.error().message());
    onProgress(*progress);
}

void RunTrace::readViolations(const trace::Batch& batch) {
    const bool precedesRun = m_endTime < m_violationsSince;
    if (!batch.checkerStatuses.empty()) {
        m_checks = batch.checkerStatuses;
        for (trace::CheckerStatus& check : m_checks) {
            std::uint64_t& earlier = m_earlierViolationCounts[std::string(check.id)];
            if (precedesRun && earlier == 0 && check.violationCount > 0) {
                process::printDiagnostic(
                    toQString(fmt::format("warning: invariant {} was violated before this run", check.id)));
            }

            if (precedesRun) earlier = check.violationCount;
            check.violationCount -= std::min(check.violationCount, earlier);
        }
    }
    if (precedesRun) return;

    for (const trace::Violation& each : batch.violations) {
        const std::string message =
            fmt::format("invariant {} violated at record {}: {}", each.checkerId, each.recordSeq, each.text.english);
        process::printDiagnostic(toQString(message));
        if (!m_firstViolation) m_firstViolation = {std::max(m_endTime, batch.endTime), message};
    }
}

void RunTrace::onProgress(const trace::Batch& batch) {
    readViolations(batch);
    m_endTime = std::max(m_endTime, batch.endTime);
    emit grown();

    if (m_file && !m_file->write(*m_recording)) return emit fileFailed(std::exchange(m_file, nullptr)->error());

    while (!m_isStopped && !m_waiters.empty() && m_waiters.begin()->first <= m_endTime) {
        const auto waiter = m_waiters.extract(m_waiters.begin());
        waiter.mapped()();
    }
    emit processed();
}

}  // namespace qs::testing

#include "moc_run_trace.cpp"
