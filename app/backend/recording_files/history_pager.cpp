#include "app/backend/recording_files/history_pager.h"

#include "app/backend/recording_files/recording_files.h"
#include "app/common/monotonic_clock.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"

namespace qs::backend {

namespace {

constexpr int MaxUnackedUpdates = 2;
constexpr std::size_t RecordsPerUpdate = 4096;
/// The size of an update while the GUI is behind. The views repaint after each update, so fewer updates are faster.
constexpr std::size_t RecordsPerLargeUpdate = 16'384;
constexpr std::uint64_t NoticeableBacklogRecords = 65'536;
/// The live view replays at most this many missed records, which takes a few seconds. Otherwise it skips them.
constexpr std::uint64_t MaxBacklogRecords = 1'000'000;
/// A saved recording with at most this many records is loaded from its start.
constexpr std::uint64_t SmallRecordingRecords = 400'000;
constexpr VirtualTime NoticeableLag = VirtualTime::ofMs(1500);
/// The part of the memory budget that is available for the window is the budget divided by this. The rest is for the
/// user interface, the backend and the checkers.
constexpr std::size_t WindowShareDivisor = 2;

std::uint64_t bytesOf(int mebibytes) {
    return static_cast<std::uint64_t>(mebibytes) << 20U;
}

}  // namespace

HistoryPager::HistoryPager(Backend& backend, const HistoryPagerOptions& options)
    : m_backend(backend), m_options(options) {
    startRecording();
    m_window.emplace(*m_recording, 0);
    (void)m_window->read(0);  // The GUI starts with an empty window.

    moveToThread(backend.thread());
    connect(&backend, &Backend::batchReady, this, [this](const trace::BatchPtr& batch) { append(*batch); });
    if (auto* branches = dynamic_cast<BranchControl*>(&backend)) branches->setTraceStore(*this);
    connect(&backend, &Backend::recordingOpened, this, &HistoryPager::open);
    connect(&backend, &Backend::blockReceived, this, &HistoryPager::appendBlock);
}

// --- Input -----------------------------------------------------------------------------------------------------------

void HistoryPager::startRecording() {
    m_recorder.reset();
    m_recording = std::make_shared<trace::Recording>(m_options.header, temporaryRecordingFiles(m_options.directory),
                                                     bytesOf(m_options.limits.diskMiB));
    m_recorder.emplace(*m_recording, m_options.segmentRecords);
    m_isIncomplete = false;
}

bool HistoryPager::beginRun(const trace::Recorder::Mark* shared) {
    m_window.reset();
    m_cursor.reset();
    m_newestSentSeq = 0;
    m_unsent.reset();
    m_summaries.reset();
    m_damagedSegments.clear();
    m_isNewRun = true;
    ++m_runNumber;

    // A recording that has failed is replaced, because the cause may be gone.
    const bool keepsSharedPart = shared && !m_recording->problem() && m_recorder->truncate(*shared);
    m_sharedSeq = keepsSharedPart ? shared->summary.lastSeq : 0;
    if (m_sharedSeq == 0) {
        startRecording();
        return false;
    }

    sendUpdates();  // The GUI loads the shared history while the simulator replays the rest.
    return true;
}

void HistoryPager::append(const trace::Batch& batch) {
    const bool wasRecording = !m_recording->problem();
    m_recorder->append(batch);
    finishAppend(batch, wasRecording);
}

void HistoryPager::appendBlock(const QByteArray& block) {
    const bool wasRecording = !m_recording->problem();
    const auto progress = m_recording->appendBlock(toStringView(block));
    if (!progress && !m_isIncomplete) reportProblem(makeText<Phrase::RecordingUnreadable>(progress.error().message()));
    finishAppend(progress ? *progress : trace::Batch(), wasRecording);
}

void HistoryPager::finishAppend(const trace::Batch& batch, bool wasRecording) {
    if (wasRecording && m_recording->problem())
        reportProblem(makeText<Phrase::RecordingStopped>(m_recording->problem()->message()));

    if (!m_unsent) m_unsent.emplace();  // Even if it stays empty, the GUI needs an update with the new extent.
    for (const trace::Violation& violation : batch.violations)
        if (m_unsent->violations.size() < trace::Recording::MaxViolations) m_unsent->violations.push_back(violation);
    if (!batch.checkerStatuses.empty()) m_unsent->checkerStatuses = batch.checkerStatuses;

    ++m_unackedBatches;
    sendUpdates();
}

void HistoryPager::open(const std::shared_ptr<trace::Recording>& recording, bool isGrowing) {
    m_recorder.reset();
    m_window.reset();
    m_recording = recording;
    m_isGrowing = isGrowing;

    if (isGrowing) {
        recording->setFileFactory(temporaryRecordingFiles(m_options.directory));
        recording->setMaxDiskBytes(bytesOf(m_options.limits.diskMiB));
    }

    if (recording->isUnfinished()) {
        handoff::releaseFence();
        emit problemFound(
            tr("This recording is unfinished. Its run is still in progress, or was killed.").toStdString());
    } else if (const auto& problem = recording->problem()) {
        reportProblem(makeText<Phrase::RecordingIncomplete>(problem->message()));
    }

    m_unsent = recording->progress();
    sendUpdates();
}

void HistoryPager::reportProblem(const Text& text) {
    m_isIncomplete = true;
    handoff::releaseFence();
    emit problemFound(text);
}

void HistoryPager::acknowledge() {
    --m_unackedUpdates;
    sendUpdates();
}

void HistoryPager::setCursor(const std::optional<Cursor>& cursor) {
    m_cursor = cursor;
    sendUpdates();
}

void HistoryPager::setLimits(const HistoryLimits& limits) {
    m_options.limits = limits;
    if (m_isGrowing) m_recording->setMaxDiskBytes(bytesOf(limits.diskMiB));
    sendUpdates();
}

// --- Choosing the window ---------------------------------------------------------------------------------------------

/// A window always has room for the segment before the cursor, the one with the cursor, and the next one.
bool HistoryPager::isWindowFull() const {
    return m_window->estimatedBytes() >= bytesOf(m_options.limits.memoryMiB) / WindowShareDivisor &&
           m_window->currentSegment() > m_window->firstSegment() + 2;
}

bool HistoryPager::canRead() const {
    return !m_window->isAtEnd() && !isWindowFull() && !m_window->error() && !m_window->isOvertaken();
}

std::optional<std::size_t> HistoryPager::wantedSegment() const {
    if (!m_window) {
        const std::size_t first = m_recording->firstSegment();
        const bool isSmall = endSeq() - m_recording->summary(first).firstSeq < SmallRecordingRecords;
        return isSmall && !m_damagedSegments.contains(first) ? first : m_recording->lastSegment();
    }

    const auto target = m_cursor ? segmentForCursor(*m_cursor) : segmentForLiveView();
    if (target && m_damagedSegments.contains(*target)) return std::nullopt;
    return target;
}

std::optional<std::size_t> HistoryPager::segmentForCursor(const Cursor& cursor) const {
    const trace::Recording& recording = *m_recording;
    const std::size_t first = recording.firstSegment();
    const std::size_t target =
        cursor.recordSeq != 0 ? recording.segmentOf(cursor.recordSeq) : recording.segmentAt(cursor.time);

    // The segment before the cursor provides its context.
    const bool hasContext =
        m_window->firstSegment() < target || target == first || m_damagedSegments.contains(target - 1);
    const bool isLoaded = m_window->firstSegment() <= target && target <= m_window->currentSegment();
    const bool reachesEdge = target == m_window->currentSegment() && isWindowFull() && !m_window->isAtEnd();
    // The window may still have history that the recording has dropped.
    const bool isOnlyInWindow = m_window->firstSegment() < first && cursor.time <= m_window->endTime() &&
                                cursor.time < recording.summary(first).startTime;

    const bool isShown = isLoaded && hasContext && !reachesEdge;
    if (isShown || isOnlyInWindow) return std::nullopt;
    return target;
}

std::optional<std::size_t> HistoryPager::segmentForLiveView() const {
    if (m_window->isAtEnd() && !isWindowFull()) return std::nullopt;

    // Continue from the newest record that the GUI has seen if possible, so that its charts have no gap.
    const std::size_t newest = m_recording->segmentOf(m_newestSentSeq + 1);
    const bool canReplay = m_isGrowing && endSeq() - m_newestSentSeq <= MaxBacklogRecords;
    const bool isStuck = isWindowFull() || m_window->error() || m_window->isOvertaken();
    const bool isNearEnd = endSeq() - m_window->lastSeq() <= (m_isGrowing ? MaxBacklogRecords : SmallRecordingRecords);
    const bool isBehindNewestSent = canReplay && m_window->currentSegment() + 1 < newest;
    if (!isStuck && isNearEnd && !isBehindNewestSent) return std::nullopt;

    return canReplay && !m_window->error() ? newest : m_recording->lastSegment();
}

trace::WindowPart HistoryPager::restartAt(std::size_t segment) {
    const bool hasContext = segment > m_recording->firstSegment() && !m_damagedSegments.contains(segment - 1);
    trace::TraceWindow window(*m_recording, hasContext ? segment - 1 : segment);
    trace::WindowPart out = window.read(SIZE_MAX, segment);

    if (out.checkpoint) {
        m_window.emplace(std::move(window));
    } else {
        m_damagedSegments.insert(window.firstSegment());
        reportProblem(makeText<Phrase::RecordingUnreadable>(window.error()->message()));
    }
    return out;
}

// --- Output ----------------------------------------------------------------------------------------------------------

void HistoryPager::sendUpdates() {
    // A throttled backend's records are sent at once, so that they arrive before the signals that refer to them.
    const auto isUrgent = [this] { return m_options.throttlesBackend && (m_unsent || m_newestSentSeq < m_sharedSeq); };
    while (m_unackedUpdates < MaxUnackedUpdates || isUrgent()) {
        const std::optional<std::size_t> wanted = wantedSegment();
        if (!wanted && !m_unsent && !canRead()) break;

        auto update = std::make_shared<HistoryUpdate>();
        trace::WindowPart& part = *update;
        if (wanted) {
            part = restartAt(*wanted);
            if (!part.checkpoint) {
                // The next wantedSegment() avoids the damaged segment, unless there is nothing else to show.
                if (!m_window && m_damagedSegments.contains(m_recording->lastSegment())) break;
                continue;
            }
        } else if (canRead()) {
            const std::uint64_t backlog = endSeq() - m_window->lastSeq();
            const bool isLarge = isUrgent() || (!m_cursor && backlog > NoticeableBacklogRecords);
            part = m_window->read(isLarge ? RecordsPerLargeUpdate : RecordsPerUpdate);
        }

        // A window with an error has stopped before the segment that it could not read.
        const bool isNewlyDamaged =
            m_window->error() && m_damagedSegments.insert(m_window->currentSegment() + 1).second;
        if (isNewlyDamaged) reportProblem(makeText<Phrase::RecordingUnreadable>(m_window->error()->message()));

        if (m_unsent) {
            part.batch.violations = std::move(m_unsent->violations);
            part.batch.checkerStatuses = std::move(m_unsent->checkerStatuses);
            m_unsent.reset();
        }

        m_newestSentSeq = std::max(m_newestSentSeq, m_window->lastSeq());
        update->extent = currentExtent();
        update->isNewRun = std::exchange(m_isNewRun, false);
        update->sharedSeq = m_sharedSeq;

        ++m_unackedUpdates;
        handoff::releaseFence();
        emit updateReady(update);
    }

    // A throttled backend waits for the GUI, because its batches stay unacknowledged.
    if (m_options.throttlesBackend && m_unackedUpdates > MaxUnackedUpdates) return;
    for (; m_unackedBatches > 0; --m_unackedBatches)
        m_backend.acknowledge();
}

HistoryExtent HistoryPager::currentExtent() {
    trace::Recording& recording = *m_recording;
    const trace::SegmentSummary& first = recording.summary(recording.firstSegment());
    const trace::SegmentSummary& last = recording.summary(recording.lastSegment());

    const std::size_t earlierCount = recording.lastSegment() - recording.firstSegment();
    const bool isOutdated = earlierCount > 0 && (!m_summaries || m_summaries->size() != earlierCount ||
                                                 m_summaries->front().firstSeq != first.firstSeq);
    if (isOutdated) {
        auto summaries = std::make_shared<std::vector<trace::SegmentSummary>>();
        for (std::size_t number = recording.firstSegment(); number < recording.lastSegment(); ++number)
            summaries->push_back(recording.summary(number));
        m_summaries = std::move(summaries);
    }

    bool isBehind = last.lastSeq - m_window->lastSeq() > NoticeableBacklogRecords;
    if (const auto origin = m_backend.clockOrigin()) {
        const VirtualTime now = monotonicNow() - *origin;
        std::int64_t& startUnixMs = recording.header().startUnixMs;
        if (startUnixMs == 0) startUnixMs = unixMsAt(*origin);
        isBehind = now - m_window->endTime() > NoticeableLag;
    }

    return {.firstSeq = first.firstSeq,
            .lastSeq = last.lastSeq,
            .startTime = first.startTime,
            .endTime = last.endTime,
            .earlierSegments = m_summaries,
            .lastSegment = last,
            .startUnixMs = recording.header().startUnixMs,
            .isCatchingUp = isBehind && !m_cursor,
            .isIncomplete = m_isIncomplete,
            .verdict = recording.verdict()};
}

}  // namespace qs::backend

#include "moc_history_pager.cpp"
