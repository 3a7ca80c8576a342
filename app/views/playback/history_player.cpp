#include "app/views/playback/history_player.h"

#include <algorithm>
#include <utility>

#include "app/common/slow_motion.h"

namespace qs::app {

namespace {

constexpr int FrameMs = 20;
constexpr double MaxIdleUs = 1'000'000;  ///< Maximum wall-clock duration of a period with no messages in flight.
/// If the replay falls further behind the wall clock than this, the excess is discarded so that the replay never jumps.
constexpr double MaxBacklogUs = 100'000;

}  // namespace

HistoryPlayer::HistoryPlayer(const TraceIndex& index, ViewState& state, const LiveStatus& live, QObject* parent)
    : QObject(parent), m_index(index), m_state(state), m_live(live) {
    // The player moves only by time. A cursor on a record means that the user has jumped to a moment.
    connect(&state, &ViewState::cursorChanged, this, [this] {
        if (m_state.cursor() && m_state.cursor()->recordSeq != 0 && !m_index.hasLaterHistory()) stop();
    });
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

void HistoryPlayer::stop() {
    if (!m_frameTimer.isActive()) return;
    m_frameTimer.stop();
    emit playingChanged();
}

quint64 HistoryPlayer::nextNotableRecord(quint64 seq) const {
    const RecordStore& records = m_index.records();
    for (++seq; records.contains(seq); ++seq)
        if (!slow_motion::isHeartbeatOrTimerRecord(records.at(seq))) return seq;
    return 0;
}

void HistoryPlayer::step() {
    stop();
    const RecordStore& records = m_index.records();
    quint64 next = records.endOfStep(nextNotableRecord(m_index.shownState().seq()));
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
    const VirtualTime until = std::min(reached, next);  // the speed may change at the next event
    m_backlogUs = std::max(0.0, m_backlogUs - static_cast<double>((until - now).us) / factor);
    const std::optional<Cursor> nextCaption =
        m_live.speedSetting().pausesAtCaptions  ? m_index.captions().nextCaptionCursor(seq)
        : m_state.isPresenting() && isPlaying() ? m_index.captions().nextNarrationCursor(seq)
                                                : std::nullopt;
    if (nextCaption && m_index.records().at(nextCaption->recordSeq).at <= until) {
        m_state.setCursor(nextCaption);
        return stop();
    }
    if (until >= m_index.liveState().now()) {
        // Moving to the last record in memory loads the history after it.
        if (m_index.hasLaterHistory()) return m_state.setCursor(Cursor{until, m_index.records().lastSeq()});
        stop();
        return m_state.setCursor({});
    }
    m_state.setCursor(Cursor{until, 0});
    const bool hasLeader = traitsOf(m_index.settings().protocol).hasLeader;
    for (quint64 i = seq + 1; m_live.speedSetting().autoSlowMotion && i <= m_index.shownState().seq(); ++i) {
        const trace::Record& r = m_index.records().at(i);
        if (slow_motion::isValueAdopted(r)) m_holdUs = slow_motion::ValueAdoptedPauseUs;
        const auto* committed = trace::as<trace::Committed>(r);
        if (hasLeader && committed && !opensSession(committed->txn, m_index.tables()) &&
            slow_motion::isEarlyCommit(r, m_index.membership().voters.size()))
            m_holdUs = slow_motion::CommitPauseUs;
    }
}

}  // namespace qs::app

#include "moc_history_player.cpp"
