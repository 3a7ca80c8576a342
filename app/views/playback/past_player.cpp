#include "app/views/playback/past_player.h"

#include <algorithm>
#include <utility>

#include "app/common/slow_motion.h"

namespace qs::app {

namespace {

constexpr int FrameMs = 20;
constexpr double WaitUs = 1'000'000;      ///< longest wall time of a wait in which no message is under way
constexpr double MaxBacklogUs = 100'000;  ///< more wall time than this is dropped, so that the past never jumps

}  // namespace

PastPlayer::PastPlayer(const TraceIndex& index, ViewState& state, const LiveStatus& live, QObject* parent)
    : QObject(parent), m_index(index), m_state(state), m_live(live) {
    m_frame.setInterval(FrameMs);
    m_frame.setTimerType(Qt::PreciseTimer);
    connect(&m_frame, &QTimer::timeout, this, [this] { goOn(m_wall.nsecsElapsed() / 1000); });
}

void PastPlayer::play() {
    m_leftUs = 0;
    m_standsUs = 0;
    m_awaited.reset();
    m_wall.start();
    m_frame.start();
    emit playingChanged();
}

void PastPlayer::stop() {
    if (!m_frame.isActive()) return;
    m_frame.stop();
    emit playingChanged();
}

quint64 PastPlayer::newsAfter(quint64 seq) const {
    const RecordStore& records = m_index.records();
    for (++seq; records.contains(seq); ++seq)
        if (!slow_motion::isRoutine(records.at(seq))) return seq;
    return 0;
}

double PastPlayer::speed(quint64 news, VirtualTime next) {
    const Speed& pace = m_live.speedSetting();
    if (!pace.automatic) return pace.speed;
    const double wanted = m_index.leader() ? slow_motion::WriteUs : slow_motion::ElectionUs;
    double shortest = 0;
    for (const auto& [sent, flight] : m_index.flights()) {
        if (flight.held || flight.message.opensSession || trace::isHeartbeat(flight.message.kind)) continue;
        const auto span = static_cast<double>(std::max<std::int64_t>((flight.endAt - flight.startAt).us, 1));
        if (shortest == 0 || span < shortest) shortest = span;
    }
    if (shortest > 0) return std::min(shortest / wanted, 1.0);
    if (std::exchange(m_awaited, news) != news)
        m_waitSpeed = std::max(1.0, static_cast<double>((next - m_index.now()).us) / WaitUs);
    return m_waitSpeed;
}

void PastPlayer::goOn(qint64 wallUs) {
    m_wall.start();
    if (m_index.isLive()) return stop();
    const qint64 stood = std::min(wallUs, m_standsUs);
    m_standsUs -= stood;
    m_leftUs = std::min(m_leftUs + static_cast<double>(wallUs - stood), MaxBacklogUs);
    const VirtualTime now = m_index.now();
    const quint64 seq = m_index.shown().seq();
    const quint64 news = newsAfter(seq);
    const VirtualTime next = news ? m_index.records().at(news).at : m_index.live().now();
    const double factor = speed(news, next);
    const VirtualTime reached = now + VirtualTime{static_cast<std::int64_t>(m_leftUs * factor)};
    if (reached == now && next > now) return;
    const VirtualTime until = std::min(reached, next);  // the speed may change there
    m_leftUs = std::max(0.0, m_leftUs - static_cast<double>((until - now).us) / factor);
    const std::optional<Cursor> sentence = m_index.captions().after(seq);
    if (m_live.speedSetting().stopsAtSentences && sentence && sentence->time <= until) {
        m_state.setCursor(*sentence);
        return stop();
    }
    if (until >= m_index.live().now()) {
        stop();
        return m_state.setCursor({});
    }
    m_state.setCursor(Cursor{until, 0});
    const bool isZab = m_index.setting().protocol == Protocol::Zab;
    for (quint64 i = seq + 1; m_live.speedSetting().automatic && i <= m_index.shown().seq(); ++i) {
        const trace::Record& r = m_index.records().at(i);
        if (slow_motion::isTakenOver(r)) m_standsUs = slow_motion::TakenOverUs;
        const auto* committed = trace::as<trace::Committed>(r);
        if (isZab && committed && !opensSession(committed->txn, m_index.tables()) &&
            slow_motion::isEarlyCommit(r, m_index.membership().voters.size()))
            m_standsUs = slow_motion::CommitUs;
    }
}

}  // namespace qs::app

#include "moc_past_player.cpp"
