// The functions of LabEnsemble that advance virtual time: by its pace, by steps, and up to a goal.
#include <algorithm>
#include <chrono>
#include <utility>

#include "engine/base/phrases.h"

#include "app/backend/simulator/lab_ensemble.h"

namespace qs::app {

namespace {

constexpr int WorkUs = 12'000;  ///< longest time that the engine works at once; wall time not used by then is dropped
constexpr VirtualTime Stride = VirtualTime::ofMs(20);  ///< most virtual time between two looks at the wall clock
constexpr int MaxRounds = 8;
constexpr VirtualTime LongestStep = VirtualTime::ofMs(1000);  ///< virtual time in which stepMessage() finds messages
constexpr qint64 RateUs = 500'000;                            ///< time between two measurements of the rate
constexpr qint64 PatienceUs = 1'000'000;    ///< an outside client that waits longer than this waits for the pace
constexpr qint64 WaitStandsUs = 5'000'000;  ///< after the last answer, outsideWaits stays true for this long

QDeadlineTimer oneGo() {
    return QDeadlineTimer(std::chrono::microseconds{WorkUs}, Qt::PreciseTimer);
}

}  // namespace

void LabEnsemble::setPace(const Pace& pace) {
    guarded([&] {
        if (!m_run) return;
        if (!repeating()) m_goal.reset();
        pump();
        m_run->waitForReaders(false);  // a user who presses something need not wait
        if (!m_goal) m_clock.setPace(pace);
        m_unread = 0;
        m_waitingSaid = 0;
        settle();
        if (m_clock.pace().paused) {  // the window must show everything up to the pause
            collect();
            publish();
        }
        m_timer->start(m_clock.pace().paused ? PausedTickMs : TickMs);
        reportPace(0);
    });
}

void LabEnsemble::goOnAfter(quint64 record) {
    if (m_unread == 0 || record < m_unread) return;
    m_unread = 0;
    guarded([this] { pump(); });
}

void LabEnsemble::goOnInLesson() {
    guarded([&] {
        if (!m_run) return;
        pump();
        m_run->goOnInLesson();
        exchange();
        settle();
    });
}

void LabEnsemble::doTask() {
    guarded([&] {
        if (!m_run) return;
        pump();
        m_run->doTask();
        exchange();
        settle();
    });
}

void LabEnsemble::stepEvent() {
    guarded([&] {
        if (!m_run || !m_clock.pace().paused) return;
        beforeStep();
        if (!m_run->step()) emit logged(qs::say<Phrase::NothingPending>());
        exchange();
        settle();
        collect();
        publish();
    });
}

void LabEnsemble::stepMessage() {
    guarded([&] {
        if (!m_run || !m_clock.pace().paused) return;
        beforeStep();
        const QDeadlineTimer enough = oneGo();
        const std::uint64_t before = lab().activity().delivered;
        const auto delivered = [&] { return lab().activity().delivered > before; };
        const VirtualTime latest = lab().now() + LongestStep;
        const bool comes = m_run->deliversBy(latest);
        while (comes && !delivered() && m_run->nextAt().value_or(VirtualTime::never()) <= latest && m_run->step()) {
            exchange();
            if (m_gateway->nextPing() <= lab().now()) m_gateway->tick(lab().now());
            takeOutsideCommands(enough);
        }
        if (!delivered()) emit logged(qs::say<Phrase::NoMessageUnderWay>());
        settle();
        collect();
        publish();
    });
}

/// Executes the requests that outside clients sent during the pause.
void LabEnsemble::beforeStep() {
    collect();
    takeOutsideCommands(oneGo());
    exchange();
}

/// By hand: lets the message that was delivered arrive, and lets everything but messages and timers finish. No time
/// passes.
void LabEnsemble::settle() {
    if (!m_clock.pace().byHand || repeating()) return;
    workUntil(lab().now(), oneGo());
    exchange();
    if (m_run->settle()) exchange();
    collect();
    publish();
}

void LabEnsemble::pump() {
    const qint64 now = m_wall.nsecsElapsed() / 1000;
    const qint64 passed = now - std::exchange(m_lastWallUs, now);
    if (m_clock.pace().paused || m_unread != 0 || consumerBehind()) {
        m_clock.drop();
        return;
    }
    m_pumping = true;
    const Pace& pace = m_clock.pace();
    m_run->waitForReaders((pace.automatic || pace.stopsAtSentences) && !m_goal);
    m_clock.grant(passed);
    const QDeadlineTimer enough = oneGo();
    advance(enough);
    // Several rounds, because a reply may release a request that the gateway held back. Requests that remain after
    // MaxRounds wait for the next call.
    const auto mayGoOn = [this] {
        return !m_clock.pace().paused && m_unread == 0 && !repeating() && m_gateway->waiting() > 0;
    };
    for (int round = 0; round < MaxRounds && mayGoOn(); ++round) {
        takeOutsideCommands(enough);
        exchange();
    }
    m_pumping = false;
}

void LabEnsemble::advance(const QDeadlineTimer& enough) {
    while (!enough.hasExpired())
        if (!advanceOnce(enough)) return;
    m_clock.drop();
}

bool LabEnsemble::standsForReader() {
    const BilingualText* text = m_run->unread();
    if (!text) {
        m_readAtUs = 0;
    } else if (m_readAtUs == 0) {
        m_readAtUs = m_lastWallUs + LabClock::readingUs(*text);
    } else if (m_lastWallUs >= m_readAtUs) {
        m_run->read();
        m_readAtUs = 0;
    }
    m_clock.setStands(m_run->stands());
    return m_run->stands();
}

bool LabEnsemble::advanceOnce(const QDeadlineTimer& enough) {
    if (standsForReader()) {
        m_clock.drop();
        return false;
    }
    const VirtualTime now = lab().now();
    m_clock.follow(lab().activity(), now);
    const bool flatOut = m_goal && m_goal->flatOut;
    VirtualTime until = flatOut ? now + Stride : m_clock.reach(now);
    if (until == now) return false;
    until = std::min({until, now + Stride, m_gateway->nextPing()});
    if (m_goal && m_goal->what == RunGoal::What::Moment) until = std::min(until, m_goal->moment);
    const auto next = m_run->nextAt();
    // The calm pace advances from event to event, because each may change the speed.
    if (m_clock.pace().automatic && !flatOut) until = std::min(until, next.value_or(until));
    until = std::max(until, now);
    const bool watched = m_goal ? m_goal->what != RunGoal::What::Moment : m_clock.pace().stopsAtSentences;
    const bool oneByOne = watched && next && *next <= until;
    if (oneByOne) {
        m_run->step();
    } else {
        workUntil(until, enough);
    }
    m_clock.spend(lab().now() - now);
    exchange();
    if (m_clock.pace().automatic && !flatOut && lab().activity().any())
        collect();  // the clock must see a commit at once
    if (!m_clock.pace().paused) pingForClients(enough);
    return !m_clock.pace().paused && m_unread == 0;
}

void LabEnsemble::workUntil(VirtualTime until, const QDeadlineTimer& enough) {
    while (m_run->nextAt().value_or(VirtualTime::never()) <= until) {
        m_run->step();
        if (enough.hasExpired()) return;
    }
    m_run->runUntil(until);
}

void LabEnsemble::pingForClients(const QDeadlineTimer& enough) {
    if (repeating() || m_gateway->nextPing() > lab().now()) return;
    m_gateway->tick(lab().now());
    takeOutsideCommands(enough);
    exchange();
}

void LabEnsemble::meetGoal() {
    const std::size_t records = m_batch.records.size();
    const std::size_t findings = m_batch.findings.size();
    collect();
    switch (m_goal->what) {
        case RunGoal::What::Moment:
            if (lab().now() >= m_goal->moment) stopAtGoal(0);
            return;
        case RunGoal::What::ScenarioEnd:
            if (!m_run->playing()) stopAtGoal(0);
            return;
        case RunGoal::What::Finding:
            if (m_batch.findings.size() > findings) stopAtGoal(m_batch.findings[findings].record);
            return;
        case RunGoal::What::Event:
        case RunGoal::What::RoleChange:
        case RunGoal::What::Committed:
            break;
    }
    const auto met = std::find_if(m_batch.records.begin() + static_cast<std::ptrdiff_t>(records), m_batch.records.end(),
                                  [this](const trace::Record& record) { return m_goal->metBy(record); });
    if (met != m_batch.records.end()) stopAtGoal(met->seq);
}

void LabEnsemble::stopAtGoal(quint64 record) {
    Pace pace = m_clock.pace();
    pace.paused = true;
    pace.byHand = repeating() && m_options.pace.byHand;
    m_goal.reset();
    m_clock.setPace(pace);
    m_timer->start(PausedTickMs);
    reportPace(0);
    collect();
    publish();
    emit goalReached(record);
}

void LabEnsemble::runUntil(const RunGoal& goal) {
    guarded([&] {
        if (!m_run || repeating()) return;
        m_goal.reset();
        pump();
        if (goal.what == RunGoal::What::Moment && goal.moment <= lab().now()) {
            emit logged(qs::say<Phrase::MomentIsOver>());
            return stopAtGoal(0);
        }
        collect();
        m_goal = goal;
        Pace pace = m_clock.pace();
        pace.paused = false;
        m_clock.setPace(pace);
        m_timer->start(TickMs);
        reportPace(0);
    });
}

void LabEnsemble::reportRate() {
    const qint64 now = m_wall.nsecsElapsed() / 1000;
    if (now - m_rateSinceUs < RateUs) return;
    const double seconds = static_cast<double>(now - std::exchange(m_rateSinceUs, now)) / 1e6;
    const VirtualTime passed = lab().now() - std::exchange(m_rateSince, lab().now());
    emit rateMeasured(static_cast<double>(std::exchange(m_rateRecords, 0)) / seconds,
                      static_cast<double>(passed.us) / 1e6 / seconds);
}

/// Tells whether an outside client waits longer than it would in real time.
void LabEnsemble::reportWait() {
    const qint64 now = m_wall.nsecsElapsed() / 1000;
    const Pace& pace = m_clock.pace();
    const bool slow = !pace.paused && (pace.automatic || pace.speed < 1);
    if (slow && m_gateway->longestWaitMs() * 1000 > PatienceUs) m_waitedUs = now;
    const bool waits = slow && m_waitedUs > 0 && now - m_waitedUs < WaitStandsUs;
    if (!slow) m_waitedUs = 0;
    if (std::exchange(m_outsideWaits, waits) != waits) emit outsideWaits(waits);
}

void LabEnsemble::reportPace(qint64 wallUs) {
    const LabClock::Report now = m_clock.report(wallUs);
    if (now == m_reported) return;
    m_reported = now;
    emit paceChanged(now.speed, now.why);
}

}  // namespace qs::app
