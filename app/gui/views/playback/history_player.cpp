#include "app/gui/views/playback/history_player.h"

#include <algorithm>
#include <utility>

#include "app/common/slow_motion.h"

namespace qs::views {

namespace {

constexpr int FrameMs = 20;
constexpr double MaxIdleUs = 1'000'000;  ///< Maximum wall-clock duration of a period with no messages in flight.
/// If the replay falls further behind the wall clock than this, the excess is discarded so that the replay never jumps.
constexpr double MaxBacklogUs = 100'000;

}  // namespace

HistoryPlayer::HistoryPlayer(const model::TraceIndex& index, model::ViewState& state, const model::LiveStatus& live,
                             QObject* parent)
    : QObject(parent), m_index(index), m_state(state), m_live(live) {
    connect(&state, &model::ViewState::cursorChanged, this, [this] {
        if (m_replay && m_state.replay() != m_replay.get()) {
            m_replay.reset();
            if (m_subject.kind != model::Replay::Kind::History) stop();
        }

        // Outside a replay, the player moves only by time. A cursor on a record means that the user has jumped there.
        const bool isOnRecord = m_state.cursor() && m_state.cursor()->recordSeq != 0;
        if (isOnRecord && !m_replay && !m_index.hasLaterHistory()) stop();
    });
    connect(&index, &model::TraceIndex::updated, this, &HistoryPlayer::extendReplay);
    m_frameTimer.setInterval(FrameMs);
    m_frameTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_frameTimer, &QTimer::timeout, this, [this] { advance(m_wallClock.nsecsElapsed() / 1000); });
}

void HistoryPlayer::play() {
    m_backlogUs = 0;
    m_holdUs = 0;
    m_awaited.reset();
    m_wallClock.start();
    m_frameTimer.start();
    emit playingChanged();
}

void HistoryPlayer::replay(const ReplaySubject& subject) {
    if (beginReplay(subject)) play();
}

bool HistoryPlayer::beginReplay(const ReplaySubject& subject) {
    model::Replay planned = planReplay(subject, m_index);
    if (planned.stops.empty()) return false;

    m_subject = subject;
    m_replay = std::make_shared<const model::Replay>(std::move(planned));
    m_state.showReplay(m_replay, {});
    return true;
}

void HistoryPlayer::extendReplay() {
    if (!m_replay || m_replay->isComplete) return;
    // After a restart of the index, the records that the replay began with may be missing.
    if (m_replay->stops.front().cursor.recordSeq + 1 < m_index.records().firstSeq()) return;

    model::Replay planned = planReplay(m_subject, m_index);
    if (planned.stops.size() < m_replay->stops.size()) return;
    m_replay = std::make_shared<const model::Replay>(std::move(planned));
    m_state.showReplay(m_replay, m_state.replayPosition());
}

void HistoryPlayer::advanceReplay(qint64 wallUs) {
    // A busy window slows the replay down instead of skipping its messages.
    constexpr double MaxAdvanceUs = slow_motion::WriteMessageDurationUs / 4;
    const double elapsedUs = std::min(static_cast<double>(wallUs) * m_replay->speed, MaxAdvanceUs);
    const VirtualTime before = m_state.replayPosition();
    const VirtualTime position = before + VirtualTime{static_cast<std::int64_t>(elapsedUs)};

    if (m_live.speedSetting().pausesAtCaptions) {
        const std::uint64_t caption = m_replay->stopAt(before).captionSeq;
        const auto next = std::ranges::upper_bound(m_replay->stops, caption, {}, &model::Replay::Stop::captionSeq);
        if (next != m_replay->stops.end() && next->position <= position) {
            m_state.showReplay(m_replay, next->position);
            return stop();
        }
    }

    if (before >= m_replay->length) return finishReplay();
    m_state.showReplay(m_replay, position);
}

void HistoryPlayer::finishReplay() {
    const std::shared_ptr<const model::Replay> finished = m_replay;
    const Cursor end = finished->stops.back().cursor;
    if (finished->kind == model::Replay::Kind::History) {
        if (!beginReplay({.seq = end.recordSeq})) passLastRecord();
        return;
    }

    emit replayEnding();
    if (m_replay != finished) return;

    // A recording has no present to return to.
    stop();
    m_state.setCursor(m_live.capabilities().isReadOnly ? std::optional(end) : std::nullopt);
}

void HistoryPlayer::passLastRecord() {
    if (m_index.hasLaterHistory())
        return m_state.setCursor(Cursor{m_index.liveState().now(), m_index.records().lastSeq()});
    stop();
    m_state.setCursor({});
}

void HistoryPlayer::stop() {
    if (!m_frameTimer.isActive()) return;
    m_frameTimer.stop();
    emit playingChanged();
}

quint64 HistoryPlayer::nextNotableRecord(quint64 seq) const {
    const model::RecordStore& records = m_index.records();
    for (++seq; records.contains(seq); ++seq)
        if (!slow_motion::isHeartbeatOrTimerRecord(records.at(seq))) return seq;
    return 0;
}

void HistoryPlayer::step() {
    stop();
    if (m_replay && m_state.isReplayingAction()) {
        const model::Replay::Stop* next = m_replay->stopAfter(m_state.replayPosition());
        if (!next) return finishReplay();
        return m_state.showReplay(m_replay, next->position);
    }

    const model::RecordStore& records = m_index.records();
    quint64 next = records.endOfStep(nextNotableRecord(m_index.shownState().seq()));
    // On real processes, a fault takes effect after its command. The caption of the command already describes it.
    while (trace::as<trace::CommandIssued>(records.at(next)) && m_index.extent().startUnixMs != 0)
        next = records.endOfStep(nextNotableRecord(next));
    if (next == 0 && m_index.hasLaterHistory()) next = records.lastSeq();  // This loads the history after it.
    m_state.selectRecord(0);
    m_state.setCursor(next == 0 ? std::nullopt : std::optional(Cursor{records.at(next).at, next}));
}

double HistoryPlayer::speed(quint64 eventSeq, VirtualTime next) {
    const SpeedSettings& pace = m_live.speedSetting();
    if (!pace.autoSlowMotion && !m_state.isPresenting()) return pace.factor;
    const double wanted =
        m_index.leader() ? slow_motion::WriteMessageDurationUs : slow_motion::ElectionMessageDurationUs;
    double shortest = 0;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        if (flight.isBlocked || flight.message.opensSession || trace::isHeartbeat(flight.message.kind)) continue;
        const auto span = static_cast<double>(std::max<std::int64_t>((flight.endAt - flight.startAt).us, 1));
        if (shortest == 0 || span < shortest) shortest = span;
    }
    if (shortest > 0) return std::min(shortest / wanted, 1.0);
    if (std::exchange(m_awaited, eventSeq) != eventSeq)
        m_waitSpeed = std::max(1.0, static_cast<double>((next - m_index.now()).us) / MaxIdleUs);
    return m_waitSpeed;
}

void HistoryPlayer::advance(qint64 wallUs) {
    m_wallClock.start();
    if (m_index.isLive()) return stop();
    if (m_replay && m_state.isReplayingAction()) return advanceReplay(wallUs);

    const bool isRealTime = m_index.extent().startUnixMs != 0;
    if (!isRealTime || !m_live.speedSetting().autoSlowMotion) return advanceTime(wallUs);

    if (!m_replay && !beginReplay({.seq = m_index.shownState().seq()})) return passLastRecord();
    advanceReplay(wallUs);
}

void HistoryPlayer::advanceTime(qint64 wallUs) {
    const qint64 heldUs = std::min(wallUs, m_holdUs);
    m_holdUs -= heldUs;
    m_backlogUs = std::min(m_backlogUs + static_cast<double>(wallUs - heldUs), MaxBacklogUs);
    const VirtualTime now = m_index.now();
    const quint64 seq = m_index.shownState().seq();
    const quint64 eventSeq = nextNotableRecord(seq);
    const VirtualTime next = eventSeq ? m_index.records().at(eventSeq).at : m_index.liveState().now();
    const double factor = speed(eventSeq, next);
    const VirtualTime reached = now + VirtualTime{static_cast<std::int64_t>(m_backlogUs * factor)};
    if (reached == now && next > now) return;
    // In slow motion, the speed may change at the next event.
    const bool isSlowMotion = m_live.speedSetting().autoSlowMotion || m_state.isPresenting();
    const VirtualTime until = isSlowMotion ? std::min(reached, next) : reached;
    m_backlogUs = std::max(0.0, m_backlogUs - static_cast<double>((until - now).us) / factor);

    std::optional<Cursor> nextCaption;
    if (m_live.speedSetting().pausesAtCaptions) {
        nextCaption = m_index.captions().nextCaptionCursor(seq);
    } else if (m_state.isPresenting() && isPlaying()) {
        nextCaption = m_index.captions().nextNarrationCursor(seq);
    }
    if (nextCaption && m_index.records().at(nextCaption->recordSeq).at <= until) {
        m_state.setCursor(nextCaption);
        return stop();
    }
    if (until >= m_index.liveState().now()) return passLastRecord();
    m_state.setCursor(Cursor{until, 0});
    const bool hasLeader = traitsOf(m_index.settings().protocol).hasLeader;
    for (quint64 i = seq + 1; m_live.speedSetting().autoSlowMotion && i <= m_index.shownState().seq(); ++i) {
        const trace::Record& r = m_index.records().at(i);
        if (slow_motion::isValueAdopted(r)) m_holdUs = slow_motion::ValueAdoptedPauseUs;
        const auto* committed = trace::as<trace::Committed>(r);
        if (hasLeader && committed && !model::opensSession(committed->txn, m_index.tables()) &&
            slow_motion::isEarlyCommit(r, m_index.membership().voters.size()))
            m_holdUs = slow_motion::CommitPauseUs;
    }
}

}  // namespace qs::views

#include "moc_history_player.cpp"
