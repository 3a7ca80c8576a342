#include "app/backend/simulator/simulator_pacer.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/common/slow_motion.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::backend {

namespace {

// Intervals of the timer that drives the simulation. QuietTickMs applies while the only events are heartbeats and
// timers that the UI does not animate.
constexpr int TickMs = 5;
constexpr int QuietTickMs = 20;
constexpr int PausedTickMs = 50;
// Minimum intervals between the batches that tick() publishes. A large batch is published earlier.
constexpr qint64 FrameUs = 16'000;
constexpr qint64 QuietFrameUs = 250'000;
constexpr std::size_t LargeBatchRecords = 4'000;

/// Returns true if the record ends a step of a request other than a message between nodes: the request's arrival, an
/// fsync of the log, or the response's arrival.
bool isLocalStep(const trace::Record& record) {
    const auto* persisted = trace::as<trace::Persisted>(record);
    return isOneOf<trace::ClientCall, trace::ResponseReceived, trace::SlotAccepted>(record.event) ||
           (persisted && persisted->what == trace::PersistedKind::Txn);
}

qint64 elapsedUs(const QElapsedTimer& timer) {
    return timer.nsecsElapsed() / 1000;
}

/// Limits how long the simulation runs without returning to the event loop.
QDeadlineTimer timeSlice() {
    return QDeadlineTimer(std::chrono::milliseconds{12}, Qt::PreciseTimer);
}

}  // namespace

SimulatorPacer::SimulatorPacer(Backend& backend, SimulatorParts& parts, const simulator::SimulatorConfig& config,
                               const SpeedSettings& speed, std::function<bool()> isConsumerBehind)
    : m_backend(backend),
      m_parts(parts),
      m_isConsumerBehind(std::move(isConsumerBehind)),
      m_clock(config),
      m_speedAfterReplay(speed),
      m_timer(&backend) {
    m_clock.setSpeed(speed);
    m_timer.setObjectName(QStringLiteral("tickTimer"));
    m_timer.setTimerType(Qt::PreciseTimer);
}

void SimulatorPacer::start() {
    m_wall.start();
    announceSpeed();
    flush();
}

void SimulatorPacer::announceSpeed() {
    m_timer.start(m_clock.speed().paused ? PausedTickMs : TickMs);
    m_parts.reporter->reportSpeed(m_clock.speedReport());
}

void SimulatorPacer::restart(const simulator::SimulatorConfig& config) {
    const double tempo = m_clock.tempo();
    m_clock = SimulatorClock(config);
    m_clock.setTempo(tempo);
    m_awaitedRecord.reset();
    m_timer.start(TickMs);
}

void SimulatorPacer::stop() {
    m_pumping = false;
    m_timer.stop();
}

void SimulatorPacer::startReplay(const SpeedSettings& speedAfterReplay) {
    m_speedAfterReplay = speedAfterReplay;
    m_goal = StopCondition{UntilScenarioEnd{}};
    m_clock.setSpeed({.factor = speedAfterReplay.factor});
}

void SimulatorPacer::setSpeed(const SpeedSettings& speed) {
    if (!isReplaying()) m_goal.reset();
    pump();  // The real time so far still passes at the previous speed.

    m_parts.run->setPauseAtCaptions(false);  // A user who changes the speed does not want to wait for a caption.
    if (!m_goal) m_clock.setSpeed(speed);
    m_awaitedRecord.reset();
    m_loggedWaiting = 0;

    settle();
    if (m_clock.speed().paused) flush();  // The UI must show everything up to the pause.
    announceSpeed();
}

void SimulatorPacer::resumeAfter(quint64 record) {
    if (!m_awaitedRecord || record < *m_awaitedRecord) return;
    m_awaitedRecord.reset();
    pump();
}

void SimulatorPacer::stepEvent() {
    stepWhilePaused([this] {
        if (!m_parts.run->step()) emit m_backend.messageLogged(makeText<Phrase::NothingPending>());
        propagate();
    });
}

void SimulatorPacer::stepMessage() {
    stepWhilePaused([this] {
        const QDeadlineTimer deadline = timeSlice();
        const std::uint64_t deliveredBefore = simulator().activity().deliveredCount;

        // After a crash, Raft sends nothing until an election timer runs out.
        const trace::EnsembleSettings settings = simulator().ensembleSettings();
        const VirtualTime silence =
            traitsOf(settings.protocol).hasRequestLog ? settings.timeLimits.syncTimeout() : VirtualTime{};
        const VirtualTime latest = simulator().now() + std::max(silence, VirtualTime::ofMs(1000));
        const bool willDeliver = m_parts.run->willDeliverMessageBy(latest);

        bool isDone = false;
        while (!isDone && m_parts.run->hasEventBy(latest)) {
            const bool wasActive = simulator().activity().isActive();
            if (!willDeliver && !wasActive) break;
            if (!m_parts.run->step()) break;

            const bool hasDelivered = simulator().activity().deliveredCount > deliveredBefore;
            isDone = hasDelivered || (wasActive && std::ranges::any_of(collect().records, isLocalStep));
            propagate();
            if (m_parts.ports->nextPingAt() <= simulator().now()) m_parts.ports->tick(simulator().now());
            serveRequests(deadline);
        }
        if (!isDone) emit m_backend.messageLogged(makeText<Phrase::NoMessagesInFlight>());
    });
}

void SimulatorPacer::stepWhilePaused(const std::function<void()>& step) {
    if (!m_clock.speed().paused) return;

    collect();
    serveRequests(timeSlice());
    propagate();

    if (m_parts.run->isHoldingMove()) {
        m_parts.run->releaseMove();
        propagate();
    } else {
        step();
    }

    settle();
    flush();
}

void SimulatorPacer::runUntil(const StopCondition& goal) {
    if (isReplaying()) return;

    m_goal.reset();
    pump();
    const auto* timed = std::get_if<UntilTime>(&goal.until);
    if (timed && timed->time <= simulator().now()) {
        emit m_backend.messageLogged(makeText<Phrase::TimeAlreadyPassed>());
        return stopAtGoal();
    }

    collect();
    m_goal = goal;

    SpeedSettings speed = m_clock.speed();
    speed.paused = false;
    m_clock.setSpeed(speed);
    announceSpeed();
}

bool SimulatorPacer::tick() {
    pump();
    if (!isReplaying()) m_parts.ports->tick(simulator().now());
    const qint64 now = elapsedUs(m_wall);
    if (m_isConsumerBehind()) return false;

    collect();
    const trace::Batch& pending = m_parts.reporter->pendingBatch();
    const SpeedSettings& speed = m_clock.speed();
    const bool isAnimated = m_clock.speedFactor() != 0 && m_clock.speedFactor() < 1;
    const bool isQuiet = !simulator().activity().isActive() && !isAnimated && pending.narrations.empty() &&
                         std::ranges::all_of(pending.records, slow_motion::isHeartbeatOrTimerRecord);
    const int interval = isQuiet && !m_goal ? QuietTickMs : TickMs;
    if (!speed.paused && m_timer.interval() != interval) m_timer.setInterval(interval);

    const bool isFrameDue = now - m_lastPublishUs >= (isQuiet ? QuietFrameUs : FrameUs);
    if (!isFrameDue && pending.records.size() < LargeBatchRecords) return false;

    m_lastPublishUs = now;
    m_parts.reporter->reportSpeed(m_clock.speedReport());
    m_parts.reporter->reportRate(now);
    m_parts.reporter->publish();
    return true;
}

void SimulatorPacer::onRequestsPending() {
    if (m_pumping) return;
    if (!m_clock.speed().paused) return pump();

    if (m_clock.speed().manualDelivery) {
        serveRequests(QDeadlineTimer(QDeadlineTimer::Forever));
        propagate();
        settle();
        return;
    }

    const int waiting = m_parts.ports->pendingConnectionCount();
    if (waiting <= m_loggedWaiting) return;
    m_loggedWaiting = waiting;
    emit m_backend.messageLogged(waiting == 1 ? makeText<Phrase::OneConnectionWaiting>()
                                              : makeText<Phrase::ConnectionsWaiting>(waiting));
}

void SimulatorPacer::pump() {
    const qint64 now = elapsedUs(m_wall);
    const qint64 passed = now - std::exchange(m_lastPumpUs, now);
    const SpeedSettings& speed = m_clock.speed();  // Not a copy, because reaching the goal pauses the clock.
    if (speed.paused || m_awaitedRecord || m_isConsumerBehind()) return m_clock.discardBudget();

    m_pumping = true;
    m_parts.run->setPauseAtCaptions((m_clock.isSlowMotion() || speed.pausesAtCaptions) && !m_goal);
    m_clock.addBudget(passed);

    const QDeadlineTimer deadline = timeSlice();
    bool hasMore = true;
    while (hasMore && !deadline.hasExpired())
        hasMore = advanceOnce(deadline);
    // If the simulation cannot keep up with this speed, it does not try to catch up.
    if (hasMore) m_clock.discardBudget();

    // A response can unblock a request that the gateway deferred, so several rounds may be needed. Any remaining
    // requests wait for the next call.
    constexpr int MaxRounds = 8;
    for (int round = 0; round < MaxRounds; ++round) {
        if (speed.paused || m_awaitedRecord || isReplaying() || m_parts.ports->pendingConnectionCount() == 0) break;
        serveRequests(deadline);
        propagate();
    }
    m_pumping = false;
}

bool SimulatorPacer::advanceOnce(const QDeadlineTimer& deadline) {
    constexpr VirtualTime Stride = VirtualTime::ofMs(20);  // maximum virtual time between two checks of the deadline
    if (waitsBeforeMove() || waitsForReader()) {
        m_clock.discardBudget();
        return false;
    }

    const SpeedSettings& speed = m_clock.speed();  // Not a copy, because propagate() can pause the clock.
    if (isReplaying()) {
        constexpr int ReplayStride = 256;  // events between two checks of the deadline
        for (int i = 0; i < ReplayStride && m_parts.run->isPlayingScenario(); ++i)
            m_parts.run->step();
        propagate();
        return !speed.paused;
    }

    const VirtualTime now = simulator().now();
    m_clock.setSites(simulator().sites());
    m_clock.updateSpeed(simulator().activity(), now);
    const bool isAtFullSpeed = m_goal && m_goal->runAtFullSpeed;
    VirtualTime until = isAtFullSpeed || isBetweenMoves() ? now + Stride : m_clock.budgetEndTime(now);
    if (until == now) return false;

    // Stop early for the next ping, and for the time of the goal.
    until = std::min({until, now + Stride, m_parts.ports->nextPingAt()});
    if (const auto* timed = m_goal ? std::get_if<UntilTime>(&m_goal->until) : nullptr)
        until = std::min(until, timed->time);
    const auto next = m_parts.run->nextEventTime();
    // Slow motion advances from event to event, because each event can change the speed.
    const bool slowMotion = m_clock.isSlowMotion() && !isAtFullSpeed;
    if (slowMotion) until = std::min(until, next.value_or(until));
    until = std::max(until, now);

    const bool mayStopAtEvent = m_goal ? !isOneOf<UntilTime>(m_goal->until) : speed.pausesAtCaptions;
    if (mayStopAtEvent && next && *next <= until) {
        m_parts.run->step();
    } else {
        workUntil(until, deadline);
    }
    m_clock.spendBudget(simulator().now() - now);
    propagate();

    // Collect the trace after every event, so that the clock can pause exactly at a commit.
    if (slowMotion && simulator().activity().isActive()) collect();
    if (!speed.paused && m_parts.ports->nextPingAt() <= simulator().now()) {
        m_parts.ports->tick(simulator().now());
        serveRequests(deadline);
        propagate();
    }
    return !speed.paused && !m_awaitedRecord;
}

void SimulatorPacer::workUntil(VirtualTime until, const QDeadlineTimer& deadline) {
    while (m_parts.run->hasEventBy(until)) {
        m_parts.run->step();
        if (deadline.hasExpired()) return;
    }
    m_parts.run->runUntil(until);
}

void SimulatorPacer::serveRequests(const QDeadlineTimer& deadline) {
    if (m_parts.ports->executeRequests()) workUntil(simulator().now(), deadline);
}

bool SimulatorPacer::waitsForReader() {
    const BilingualText* caption = m_parts.run->unreadCaption();
    if (!caption) {
        m_captionDueUs.reset();
    } else if (!m_captionDueUs) {
        m_captionDueUs = m_lastPumpUs + SimulatorClock::readingTimeUs(*caption);
    } else if (m_lastPumpUs >= *m_captionDueUs) {
        m_parts.run->markCaptionRead();
        m_captionDueUs.reset();
    }

    m_clock.setWaitingForReader(m_parts.run->isPausedAtCaption());
    return m_parts.run->isPausedAtCaption();
}

bool SimulatorPacer::waitsBeforeMove() {
    constexpr double MovePauseUs = 1'500'000;  // long enough to read the name of the previous move
    if (!m_parts.run->isHoldingMove()) {
        m_moveDueUs.reset();
        return false;
    }

    if (!m_moveDueUs) {
        const SpeedSettings& speed = m_clock.speed();
        const double speedup = speed.isSlowMotion() ? 1 : std::max(1.0, speed.factor);
        m_moveDueUs = m_lastPumpUs + static_cast<qint64>(MovePauseUs / speedup);
        m_clock.setWaitingForReader(true);
    } else if (m_lastPumpUs >= *m_moveDueUs) {
        m_moveDueUs.reset();
        m_parts.run->releaseMove();
        propagate();
        flush();
    }
    return m_parts.run->isHoldingMove();
}

bool SimulatorPacer::isBetweenMoves() {
    constexpr VirtualTime LeadTime = VirtualTime::ofMs(1000);
    const std::optional<VirtualTime> nextMove = m_parts.run->nextMoveTime();
    return nextMove && *nextMove > simulator().now() + LeadTime && !simulator().activity().isActive();
}

void SimulatorPacer::settle() {
    if (!m_clock.speed().manualDelivery || isReplaying()) return;

    workUntil(simulator().now(), timeSlice());
    propagate();
    if (m_parts.run->settle()) propagate();
    flush();
}

void SimulatorPacer::propagate() {
    m_parts.ports->propagate();
    m_parts.reporter->reportChanges();
    if (m_goal) return checkGoal();
    if (!m_clock.speed().pausesAtCaptions || m_clock.speed().paused) return;

    // If a new record may produce a caption, wait until the UI has processed the record. This lets the UI pause the run
    // at the caption.
    const auto records = collect().records;
    if (std::ranges::all_of(records, slow_motion::isHeartbeatOrTimerRecord)) return;
    m_awaitedRecord = records.back().seq;
    m_parts.reporter->publish();
}

void SimulatorPacer::checkGoal() {
    const auto [records, violations] = collect();
    if (const auto* timed = std::get_if<UntilTime>(&m_goal->until)) {
        if (simulator().now() >= timed->time) stopAtGoal();
    } else if (isOneOf<UntilScenarioEnd>(m_goal->until)) {
        // A lesson is at its page as soon as it has started.
        if (!m_parts.run->isPlayingScenario() || m_parts.run->isPlayingLesson()) stopAtGoal();
    } else if (auto* settled = std::get_if<UntilSettled>(&m_goal->until)) {
        checkSettled(*settled, records);
    } else if (isOneOf<UntilViolation>(m_goal->until)) {
        if (!violations.empty()) stopAtGoal(violations.front().recordSeq);
    } else {
        const auto met =
            std::ranges::find_if(records, [this](const trace::Record& each) { return m_goal->isMetBy(each); });
        if (met != records.end()) stopAtGoal(met->seq);
    }
}

void SimulatorPacer::checkSettled(UntilSettled& goal, std::span<const trace::Record> records) {
    constexpr VirtualTime MaxBusyTime = VirtualTime::ofMs(5000);  // An ensemble under load is never idle.
    const VirtualTime now = simulator().now();

    const auto isRecovery = [](const trace::Record& record) {
        return trace::establishesLeader(record) || trace::as<trace::ServingStarted>(record);
    };
    if (std::ranges::any_of(records, isRecovery)) goal.timeoutsEnd = std::min(goal.timeoutsEnd, now);

    // Opening a session is no activity, but a request may be waiting for it.
    const bool isBusy = simulator().activity().isActive() || simulator().pendingClientRequestCount() > 0;
    const VirtualTime end = isBusy ? goal.timeoutsEnd + MaxBusyTime : goal.timeoutsEnd;
    if (now >= end) stopAtGoal();
}

void SimulatorPacer::stopAtGoal(quint64 record) {
    SpeedSettings speed = m_clock.speed();
    speed.paused = true;
    speed.manualDelivery = isReplaying() && m_speedAfterReplay.manualDelivery;
    m_goal.reset();

    m_clock.setSpeed(speed);
    announceSpeed();

    flush();
    emit m_backend.timeSignals.goalReached(record);
}

SimulatorReporter::CollectedTrace SimulatorPacer::collect() {
    const SimulatorReporter::CollectedTrace added = m_parts.reporter->collect();
    m_clock.observe(added.records);
    return added;
}

void SimulatorPacer::flush() {
    collect();
    m_parts.reporter->publish();
}

}  // namespace qs::backend
