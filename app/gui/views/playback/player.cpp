#include "app/gui/views/playback/player.h"

#include <QScopedValueRollback>
#include <algorithm>
#include <utility>

#include "app/common/slow_motion.h"

namespace qs::views {

namespace {

constexpr int FrameMs = 20;
/// A busy window slows the playback down instead of skipping its messages.
constexpr qint64 MaxFrameUs = 200'000;
/// Under load, planning a replay reads many records, so it is not repeated for every batch.
constexpr qint64 ReplanIntervalUs = 200'000;

VirtualTime scaledSpan(qint64 wallUs, double factor) {
    return VirtualTime{static_cast<std::int64_t>(static_cast<double>(wallUs) * factor)};
}

/// Processes that share a few cores run one by one, so their messages overlap less than in the simulator. Returns how
/// many times longer than a simulated write this makes the replay of a request, but at least 1.
double stretchOf(const model::Replay& replay) {
    constexpr double SimulatedWriteUs = 5'300'000;
    if (replay.kind != model::Replay::Kind::Request) return 1;
    return std::max(1.0, static_cast<double>(replay.length.us) / SimulatedWriteUs);
}

}  // namespace

Player::Player(const model::TraceIndex& index, model::ViewState& state, const model::LiveStatus& live, QObject* parent)
    : QObject(parent), m_index(index), m_state(state), m_live(live), m_pace(live.speedSetting().pace) {
    connect(&state, &model::ViewState::cursorChanged, this, [this] {
        if (m_replay && m_state.replay() != m_replay.get()) m_replay.reset();

        // The user has jumped to a record, or has left a replay.
        const bool isOnRecord = m_state.cursor() && m_state.cursor()->recordSeq != 0;
        const bool hasLeftSubject = m_subject.kind != model::Replay::Kind::History;
        if (!m_replay && !m_isMovingCursor && (isOnRecord || hasLeftSubject)) stop();
    });
    connect(&index, &model::TraceIndex::cursorChanged, this, &Player::onCursorChanged);

    // The captions refer to the tables of the records that were in memory.
    connect(&index, &model::TraceIndex::restarted, this, [this] {
        const QSignalBlocker blocker(m_state);
        m_state.pinCaption(nullptr);
        m_tempo = Tempo(m_pace);
        m_captionsReadSeq = 0;
    });
    connect(&live, &model::LiveStatus::playbackChanged, this, [this] {
        if (std::exchange(m_pace, m_live.speedSetting().pace) != m_pace) resetTempo();
        publish();
    });

    m_frameTimer.setObjectName(QStringLiteral("playerTimer"));
    m_frameTimer.setInterval(FrameMs);
    m_frameTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_frameTimer, &QTimer::timeout, this, [this] { advance(m_wallClock.nsecsElapsed() / 1000); });

    resetTempo();
}

// --- Captions and tempo ----------------------------------------------------------------------------------------------

bool Player::isPacing() const {
    const SpeedSettings& speed = m_live.speedSetting();
    const bool keepsOwnPace = speed.pausesAtCaptions || (m_followsLesson && speed.pace == Pace::Auto);
    if (!speed.isSlowMotion() || keepsOwnPace) return false;

    return m_index.isLive() ? !speed.paused : isPlaying();
}

bool Player::isLiveRunSlowedDown() const {
    const double speed = m_live.speed().currentSpeed;
    return m_index.isLive() && speed > 0 && speed < 1;
}

bool Player::hasExternalClients() const {
    constexpr VirtualTime MaxReconnectTime = VirtualTime::ofMs(10'000);
    if (!m_live.externalClients().isEmpty()) return true;

    // A branch moves the time back.
    const VirtualTime now = m_index.liveState().now();
    return m_lastClientTime && *m_lastClientTime <= now && now < *m_lastClientTime + MaxReconnectTime;
}

void Player::setFollowsLesson(bool follows) {
    m_followsLesson = follows;
    publish();
}

void Player::onCursorChanged() {
    const bool isJump = !m_replay && !m_isMovingCursor;
    if (isJump || m_captionsReadSeq == 0) resetTempo();
    publish();
}

void Player::resetTempo() {
    m_tempo = Tempo(m_pace);
    m_captionsReadSeq = 0;
    readCaptionsUpTo(m_index.shownState().seq());
    m_tempo.catchUp();
}

bool Player::readCaptionsUpTo(std::uint64_t seq) {
    if (seq <= m_captionsReadSeq) return false;

    const std::vector<model::Caption> captions =
        captionsBetween(std::exchange(m_captionsReadSeq, seq), seq, m_replay.get(), m_index);
    for (const model::Caption& caption : captions)
        m_tempo.add(caption, m_index.shownState());
    return !captions.empty();
}

void Player::followLive(bool onlyFaults) {
    constexpr VirtualTime MaxUpdateSpan = VirtualTime::ofMs(500);  // Even an idle run has several updates a second.
    const VirtualTime now = m_index.liveState().now();
    const VirtualTime before = std::exchange(m_followedTime, now);
    if (!m_live.externalClients().isEmpty()) m_lastClientTime = now;
    if (!m_index.isLive()) return publish();

    // Real processes and external clients do not wait, so their writes must not replace the caption of a fault.
    const bool canWait = m_live.capabilities().hasTimeControl && !hasExternalClients();
    const bool isFaultUnread = !m_tempo.isRead() && Tempo::usualBeatOf(*m_tempo.caption()) == Tempo::Beat::Fault;

    const std::uint64_t last = m_index.records().lastSeq();
    if (onlyFaults || (!canWait && isFaultUnread)) {
        for (const model::Caption& caption : captionsBetween(m_captionsReadSeq, last, nullptr, m_index))
            if (Tempo::usualBeatOf(caption) == Tempo::Beat::Fault) readCaptionsUpTo(caption.record.seq);
    } else {
        readCaptionsUpTo(last);
    }

    // After a jump, such as the first update or a run at full speed, the earlier captions are outdated.
    const bool hasJumped = before == VirtualTime() || now - before > MaxUpdateSpan;
    if (canWait ? hasJumped : m_tempo.isHolding()) m_tempo.catchUp();
    publish();
}

void Player::keepResult() {
    m_resultSeq = m_index.records().lastSeq();
    publish();
}

void Player::publish() {
    if (!isPacing()) m_tempo.catchUp();

    const bool isAtResult =
        m_index.isLive() && m_live.speedSetting().paused && m_index.records().lastSeq() == m_resultSeq;
    if (isPacing() || isAtResult) {
        m_state.pinCaption(m_tempo.caption());
    } else {
        // The latest caption may be about another request.
        std::vector<model::Caption> own;
        if (m_replay && m_replay->kind == model::Replay::Kind::Request)
            own = captionsBetween(m_replay->callSeq, m_index.shownState().seq(), m_replay.get(), m_index);
        m_state.pinCaption(own.empty() ? nullptr : std::make_shared<const model::Caption>(own.back()));
    }

    const bool needsFrames = isPlaying() || (isPacing() && (isLiveRunSlowedDown() || !m_tempo.isAtRest()));
    if (!needsFrames) {
        m_frameTimer.stop();
    } else if (!m_frameTimer.isActive()) {
        m_wallClock.start();
        m_frameTimer.start();
    }
    emit tempoChanged();
}

// --- Playing ---------------------------------------------------------------------------------------------------------

void Player::play() {
    if (!m_replay) m_subject = {};
    m_state.setPlaying(true);
    publish();
}

void Player::stop() {
    if (!isPlaying()) return;

    m_state.setPlaying(false);
    publish();
}

void Player::replay(const ReplaySubject& subject) {
    // Playing begins first, so that the caption on display keeps the time that it has left.
    m_state.setPlaying(true);
    if (!beginReplay(subject)) return stop();

    if (m_replay->occasion == model::Replay::Occasion::Startup && m_pace == Pace::Auto) {
        // The user is waiting to start, so the first election has no headlines.
        m_tempo = Tempo(m_pace);
        m_captionsReadSeq = m_replay->stops.back().cursor.recordSeq;
    } else if (m_replay->isAutomatic()) {
        readCaptionsUpTo(m_replay->stops.front().cursor.recordSeq);
    } else {
        resetTempo();
    }
    publish();
}

bool Player::beginReplay(const ReplaySubject& subject) {
    model::Replay planned = planReplay(subject, m_index);
    if (planned.stops.empty()) return false;

    m_subject = subject;
    m_sincePlannedUs = 0;
    m_replay = std::make_shared<const model::Replay>(std::move(planned));
    m_state.showReplay(m_replay, {});
    return true;
}

void Player::extendReplay() {
    m_sincePlannedUs = 0;
    if (m_replay->isComplete) return;
    // After a restart of the index, the records that the replay began with may be missing.
    if (m_replay->stops.front().cursor.recordSeq + 1 < m_index.records().firstSeq()) return;

    model::Replay planned = planReplay(m_subject, m_index);
    if (planned.stops.size() < m_replay->stops.size()) return;
    m_replay = std::make_shared<const model::Replay>(std::move(planned));
    m_state.showReplay(m_replay, m_state.replayPosition());
}

void Player::advance(qint64 wallUs) {
    m_wallClock.start();
    wallUs = std::min(wallUs, MaxFrameUs);
    if (m_index.isLive()) stop();

    const bool isReplayMoving = isPlaying() && (!m_replay || m_state.replayPosition() < m_replay->length);
    m_tempo.advance(wallUs, isReplayMoving || isLiveRunSlowedDown());
    if (!isPlaying()) return publish();

    if (!m_state.isReplayingAction() && !m_live.speedSetting().isSlowMotion()) {
        advanceTime(wallUs);
    } else if (m_replay || beginReplay({.seq = m_index.shownState().seq()})) {
        advanceReplay(wallUs);
    } else {
        passLastRecord();
    }
    publish();
}

void Player::advanceReplay(qint64 wallUs) {
    m_sincePlannedUs += wallUs;
    if (m_sincePlannedUs >= ReplanIntervalUs) extendReplay();

    VirtualTime position = m_state.replayPosition();
    if (position >= m_replay->length) {
        // The next replay must not cut the result short.
        if (m_tempo.isRead() || !m_state.isReplayingAction()) finishReplay();
        return;
    }

    const std::shared_ptr<const model::Replay> replay = m_replay;
    const double factor = tempoFactor() * (m_pace == Pace::Auto ? stretchOf(*replay) : 1);
    VirtualTime end = std::min(position + scaledSpan(wallUs, factor), replay->length);
    for (const model::Replay::Stop* next = replay->stopAfter(position); next && next->position <= end;
         next = replay->stopAfter(position)) {
        if (!m_state.isReplayingAction() && stopAtCaptionUpTo(next->cursor.recordSeq)) return;

        const auto shownBefore = m_tempo.caption();
        const bool hasCaption = readCaptionsUpTo(next->cursor.recordSeq);
        if (hasCaption && m_state.isReplayingAction() && m_live.speedSetting().pausesAtCaptions) {
            m_state.showReplay(replay, next->position);
            return stop();
        }

        // A step is not drawn before its caption is on display. A new caption also changes the tempo.
        const bool isCaptionLate = isPacing() && m_tempo.isHolding() &&
                                   m_tempo.caption()->record.seq <= replay->stopAt(position).cursor.recordSeq;
        if (isCaptionLate) {
            end = next->position - VirtualTime{1};
        } else if (m_tempo.caption() != shownBefore) {
            end = next->position;
        }
        position = next->position;
    }
    m_state.showReplay(replay, end);
}

void Player::finishReplay() {
    const std::shared_ptr<const model::Replay> finished = m_replay;
    const Cursor end = finished->stops.back().cursor;
    readCaptionsUpTo(end.recordSeq);
    if (finished->kind == model::Replay::Kind::History) {
        if (!beginReplay({.seq = end.recordSeq})) passLastRecord();
        return;
    }

    emit replayEnding();
    if (m_replay != finished) return;

    // What has followed the first election, such as the example znodes, was never on display.
    if (finished->occasion == model::Replay::Occasion::Startup) return m_state.setCursor({});

    // A recording has no present to return to.
    moveTo(m_live.capabilities().isReadOnly ? std::optional(end) : std::nullopt);
    stop();
    followLive(false);
}

void Player::advanceTime(qint64 wallUs) {
    const VirtualTime until = m_index.now() + scaledSpan(wallUs, m_live.speedSetting().factor);
    if (until >= m_index.liveState().now()) return passLastRecord();
    if (!stopAtCaptionUpTo(m_index.records().lastSeqAt(until))) moveTo(Cursor{until, 0});
}

bool Player::stopAtCaptionUpTo(std::uint64_t seq) {
    std::optional<Cursor> next;
    if (m_live.speedSetting().pausesAtCaptions) {
        next = m_index.captions().nextCaptionCursor(m_index.shownState().seq());
    } else if (m_state.isPresenting()) {
        next = m_index.captions().nextNarrationCursor(m_index.shownState().seq());
    }
    if (!next || next->recordSeq > seq) return false;

    m_state.setCursor(next);
    stop();
    return true;
}

void Player::passLastRecord() {
    const std::uint64_t last = m_index.records().lastSeq();
    if (isPlaying() && stopAtCaptionUpTo(last)) return;
    if (m_index.hasLaterHistory()) return moveTo(Cursor{m_index.liveState().now(), last});

    stop();
    m_state.setCursor({});
}

void Player::moveTo(const std::optional<Cursor>& cursor) {
    const QScopedValueRollback guard(m_isMovingCursor, true);
    m_state.setCursor(cursor);
}

// --- Stepping --------------------------------------------------------------------------------------------------------

quint64 Player::nextNotableRecord(quint64 seq) const {
    const model::RecordStore& records = m_index.records();
    for (++seq; records.contains(seq); ++seq)
        if (!slow_motion::isHeartbeatOrTimerRecord(records.at(seq))) return seq;
    return 0;
}

void Player::step() {
    stop();
    if (m_replay && m_state.isReplayingAction()) {
        extendReplay();
        const model::Replay::Stop* next = m_replay->stopAfter(m_state.replayPosition());
        if (!next) return finishReplay();

        readCaptionsUpTo(next->cursor.recordSeq);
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

void Player::skip() {
    stop();
    if (m_state.isReplayingAction() && !m_live.capabilities().isReadOnly) return m_state.setCursor({});

    // The result is the last headline before the next fault, unless a recovery or an outcome comes first.
    Tempo story;
    const model::Caption* result = nullptr;
    for (const model::Caption& caption : m_index.captions().captions()) {
        if (caption.record.seq <= m_index.shownState().seq()) continue;

        const Tempo::Beat beat = Tempo::usualBeatOf(caption);
        if (beat == Tempo::Beat::Fault && result && caption.record.at > result->record.at) break;

        story.add(caption, m_index.shownState());
        story.catchUp();
        if (!story.caption() || story.caption()->firstSeq != caption.firstSeq) continue;

        result = &caption;
        if (beat == Tempo::Beat::Recovery || beat == Tempo::Beat::Outcome) break;
    }

    if (!result) return passLastRecord();
    m_state.setCursor(m_index.captions().cursorFor(*result));
}

}  // namespace qs::views

#include "moc_player.cpp"
