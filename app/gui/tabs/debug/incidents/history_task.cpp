#include "app/gui/tabs/debug/incidents/history_task.h"

#include "app/common/async.h"

namespace qs::tabs {

namespace {

constexpr int MinFollowPauseMs = 1000;
/// The pause between two steps, as a multiple of the duration of the last step.
constexpr int FollowPauseFactor = 4;
/// Each step decodes the newest checkpoint, which is large with many watches. Up to this pause, steps take 1% of a
/// core.
constexpr int MaxThriftyPauseMs = 5000;
constexpr int ThriftyPauseFactor = 100;

Result<Presenter> runOnCopy(const HistoryTask::Work& work, const Result<backend::HistoryCopy>& copy,
                            const QPromise<Presenter>& promise) {
    QS_TRY(copy);
    auto opened = backend::openCopy(*copy, [&promise] { return promise.isCanceled(); });
    QS_TRY(opened);

    trace::Recording recording = std::move(opened).value();
    return work(recording, copy->runNumber);
}

}  // namespace

HistoryTask::HistoryTask(backend::HistoryCopier source, ErrorHandler onError)
    : m_source(std::move(source)), m_onError(std::move(onError)) {
    QObject::connect(&m_watcher, &QFutureWatcherBase::finished, &m_watcher, [this] {
        m_isRunning = false;
        if (m_watcher.isCanceled()) return;

        handoff::acquireFence();
        const Presenter present = m_watcher.result();
        present();
    });
}

void HistoryTask::start(VirtualTime from, Work work) {
    cancel();
    if (!m_source) return;

    const auto promise = std::make_shared<QPromise<Presenter>>();
    promise->start();
    m_watcher.setFuture(promise->future());
    m_isRunning = true;

    m_source(from, [promise, work = std::move(work), onError = m_onError](const Result<backend::HistoryCopy>& copy) {
        startTask([=] {
            const Result<Presenter> result = runOnCopy(work, copy, *promise);
            handoff::releaseFence();
            promise->addResult(result ? *result : Presenter(std::bind_front(onError, result.error())));
            promise->finish();
        });
    });
}

void HistoryTask::cancel() {
    m_watcher.cancel();
    m_isRunning = false;
}

HistoryFollower::HistoryFollower(const model::TraceIndex& index, backend::HistoryCopier source, ErrorHandler onError)
    : m_index(index), m_task(std::move(source), [this, onError = std::move(onError)](const Error& error) {
          stop();
          onError(error);
      }) {
    connect(&index, &model::TraceIndex::updated, this, &HistoryFollower::scheduleStep);
}

void HistoryFollower::restart(Reader reader) {
    stop();
    m_reader = std::move(reader);
    m_readUntil = {};
    m_runNumber.reset();
    m_seenEnd.reset();
    scheduleStep();
}

void HistoryFollower::stop() {
    m_task.cancel();
    m_timer.stop();
    m_reader = {};
}

void HistoryFollower::setActive(bool isActive) {
    m_isActive = isActive;
    m_pauseMs = 0;
    m_timer.stop();
    scheduleStep();
}

void HistoryFollower::scheduleStep() {
    const bool hasGrown = m_seenEnd != std::pair(m_index.extent().endTime, m_index.extent().lastSeq);
    const bool canStep = m_isActive && m_reader && !m_task.isRunning();
    if (canStep && hasGrown) m_timer.startIfIdle(m_seenEnd ? m_pauseMs : 0);
}

void HistoryFollower::startStep() {
    m_seenEnd = {m_index.extent().endTime, m_index.extent().lastSeq};
    m_stepDuration.start();

    const auto work = [this, reader = m_reader, expectedRun = m_runNumber](trace::Recording& recording,
                                                                           int runNumber) -> Result<Presenter> {
        // The window has not yet learned that the run was replaced. It will restart the follower.
        if (expectedRun && runNumber != *expectedRun) return Presenter([] {});

        const Result<Step> step = reader(recording);
        QS_TRY(step);
        return Presenter([this, step = *step, runNumber] { finishStep(step, runNumber); });
    };
    m_task.start(m_readUntil, work);
}

void HistoryFollower::finishStep(const Step& step, int runNumber) {
    m_runNumber = runNumber;
    m_readUntil = step.readUntil;
    const auto stepMs = static_cast<int>(m_stepDuration.elapsed());
    m_pauseMs = std::max(std::clamp(ThriftyPauseFactor * stepMs, MinFollowPauseMs, MaxThriftyPauseMs),
                         FollowPauseFactor * stepMs);
    if (step.hasMore) m_seenEnd.reset();
    if (step.isFinal) stop();

    scheduleStep();
    step.present();
}

}  // namespace qs::tabs
