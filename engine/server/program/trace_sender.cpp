#include "engine/server/program/trace_sender.h"

#include "engine/server/files/log.h"

namespace qs::server {

using namespace std::chrono_literals;
using control::RecorderState;

namespace {

constexpr std::uint64_t MiB = std::uint64_t{1} << 20U;
/// The supervisor is behind above this backlog. It reads up to 2 MiB every 16 ms.
constexpr std::uint64_t MaxCurrentBytes = 4 * MiB;
/// A gap begins above these backlogs. Slowing the clients does not slow a follower that catches up, so a supervisor
/// that is still reading gets the higher limit.
constexpr std::uint64_t MaxStalledBytes = 32 * MiB;
constexpr std::uint64_t MaxBehindBytes = 256 * MiB;
/// The trace ends above this backlog, which only the records inside a very long gap can reach.
constexpr std::uint64_t MaxBacklogBytes = 320 * MiB;

/// The supervisor has stalled if it reads nothing for this long. Decoding a large tree takes it a few seconds.
constexpr auto StallTimeout = 5s;
/// Slowed clients get a turn at this interval, which is far below any session timeout in common use.
constexpr auto ReportInterval = 250ms;
constexpr auto BusyPollInterval = 4ms;
constexpr auto IdlePollInterval = 500ms;

}  // namespace

TraceSender::TraceSender(asio::io_context& loop, control::TraceQueue& queue, TraceRecorder& recorder,
                         Callbacks callbacks)
    : m_queue(queue), m_recorder(recorder), m_callbacks(std::move(callbacks)), m_timer(loop) {
    schedulePoll();
}

void TraceSender::flush() {
    const std::string& sections = m_recorder.takeSections();
    if (sections.empty()) return;

    if (m_resumption.valid()) {
        m_heldSections += sections;
        return;
    }
    append(sections);

    // The poll decides, because the callbacks must not run in the middle of a step.
    const bool mayBeBehind = m_state == RecorderState::Current && backlogBytes() > MaxCurrentBytes;
    if (mayBeBehind && m_timer.expiry() > Clock::now() + BusyPollInterval) schedulePoll();
}

void TraceSender::append(std::string_view sections) {
    if (m_hasEnded) return;
    m_largestFrameBytes = std::max<std::uint64_t>(m_largestFrameBytes, sections.size());
    if (const auto error = m_queue.append(sections).failure()) endTrace(error->message());
}

void TraceSender::schedulePoll() {
    const bool isBusy = m_state != RecorderState::Stalled && (backlogBytes() > MaxCurrentBytes || m_resumption.valid());
    if (isBusy) {
        m_timer.expires_after(BusyPollInterval);
    } else {
        m_timer.expires_after(m_state == RecorderState::Stalled ? ReportInterval : IdlePollInterval);
    }
    m_timer.async_wait([this](const asio::error_code& error) {
        if (!error) poll();
    });
}

void TraceSender::poll() {
    measureProgress();
    reportState();

    if (!m_resumption.valid()) {
        enforceLimits();
    } else if (m_resumption.wait_for(0s) == std::future_status::ready) {
        finishResumption();
    }
    if (m_recorder.isInGap() && m_state == RecorderState::Current) beginResumption();
    schedulePoll();
}

void TraceSender::measureProgress() {
    const Clock::time_point now = Clock::now();
    // A longer interval means that this process was suspended, which says nothing about the supervisor.
    const auto elapsed = std::min<Clock::duration>(now - std::exchange(m_lastPoll, now), IdlePollInterval);

    const std::uint64_t readBefore = std::exchange(m_readBytes, m_queue.readBytes());
    const bool isReading = m_readBytes != readBefore || backlogBytes() == 0;
    m_withoutProgress = isReading ? Clock::duration::zero() : m_withoutProgress + elapsed;
}

void TraceSender::reportState() {
    RecorderState state = RecorderState::Current;
    if (backlogBytes() > MaxCurrentBytes) state = RecorderState::Behind;
    if (m_withoutProgress >= StallTimeout || m_hasEnded) state = RecorderState::Stalled;

    const bool isRepetitionDue = state != RecorderState::Current && m_lastPoll - m_lastReport >= ReportInterval;
    if (state == m_state && !isRepetitionDue) return;
    m_state = state;
    m_lastReport = m_lastPoll;
    m_callbacks.onRecorderState(state);
}

void TraceSender::enforceLimits() {
    const std::uint64_t backlog = backlogBytes() - std::min(backlogBytes(), m_largestFrameBytes);
    if (backlog > MaxBacklogBytes) endTrace("the recorder has been stalled for too long");

    const bool isFull = backlog > (m_state == RecorderState::Stalled ? MaxStalledBytes : MaxBehindBytes);
    if (m_recorder.isInGap() || !(isFull || m_hasEnded)) return;

    flush();
    m_recorder.beginGap();
    flush();
    if (!m_hasEnded) logLine(LogLevel::Warn, "the recorder has stalled; a gap in the trace begins");
}

void TraceSender::beginResumption() {
    flush();
    const Zxid applied = m_recorder.appliedZxid();
    TreeLoader loadTree = applied != Zxid{} ? m_callbacks.captureTree(applied) : TreeLoader();

    auto encode = [settings = m_recorder.settings(), batch = m_recorder.endGap(), loadTree]() mutable {
        std::string sections;
        if (loadTree) {
            batch.txns.front().treeAfterTxn = loadTree();
            if (!batch.txns.front().treeAfterTxn) return sections;
        }
        trace::StreamWriter(sections, settings).write(batch);
        return sections;
    };
    m_resumption = std::async(std::launch::async, std::move(encode));
}

void TraceSender::finishResumption() {
    const std::string beginning = m_resumption.get();
    const std::string rest = std::exchange(m_heldSections, {});
    if (beginning.empty()) return endTrace("the tree cannot be read");

    append(beginning);
    if (!rest.empty()) append(rest);
    logLine(LogLevel::Info, "the recorder has caught up; the gap in the trace has ended");
}

void TraceSender::endTrace(const std::string& reason) {
    if (std::exchange(m_hasEnded, true)) return;
    logLine(LogLevel::Warn, "tracing has stopped until this server restarts: " + reason);
    m_callbacks.onTraceEnded();
}

}  // namespace qs::server
