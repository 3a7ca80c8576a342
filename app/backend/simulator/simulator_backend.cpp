#include "app/backend/simulator/simulator_backend.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/backend/simulator/example_tree.h"
#include "app/common/slow_motion.h"
#include "engine/base/phrases.h"

#if QS_LOCAL_CLUSTERS
#include "app/backend/simulator/gateway_bridge_linux.h"
#endif

namespace qs::app {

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
    return trace::as<trace::ClientCall>(record) || trace::as<trace::ResponseReceived>(record) ||
           trace::as<trace::SlotAccepted>(record) || (persisted && persisted->what == trace::PersistedKind::Txn);
}

qint64 elapsedUs(const QElapsedTimer& timer) {
    return timer.nsecsElapsed() / 1000;
}

/// Limits how long the simulation runs without returning to the event loop.
QDeadlineTimer timeSlice() {
    return QDeadlineTimer(std::chrono::milliseconds{12}, Qt::PreciseTimer);
}

}  // namespace

trace::EnsembleSettings settingsOf(const SimulatorBackendOptions& options) {
    return simulator::Simulator(configOf(options)).ensembleSettings();
}
const simulator::SimulatorConfig& configOf(const SimulatorBackendOptions& options) {
    return options.scenario ? options.scenario->config : options.config;
}

SimulatorBackend::SimulatorBackend(const SimulatorBackendOptions& options)
    : m_options(options), m_clock(configOf(options)) {
    m_clock.setSpeed(options.speed);
    m_timer.setObjectName(QStringLiteral("tickTimer"));
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &SimulatorBackend::tick);
}

template <class Work>
void SimulatorBackend::guarded(Work&& work) {
    if (!m_run || m_stopped) return;
    try {
        work();
    } catch (const CheckFailed& failure) {
        fail(failure.what());
    }
}

void SimulatorBackend::start() {
    if (m_run || m_stopped) return;
    setCheckHook([this](const std::string& message) -> std::string {
        const QString file = m_run ? m_run->commandLog().writeFailureReport(message)
                                   : CommandLog(configOf(m_options)).writeFailureReport(message);
        if (file.isEmpty()) return "the seed and the commands could not be written to a file";
        return "the seed and the commands were saved to " + file.toStdString();
    });
    try {
        createRun();
        if (replaying()) m_run->limitReplayTraceSize();
        if (!openPorts()) return;
        if (m_options.hasExampleTree && !m_options.scenario && !m_options.speed.paused) {
            createExampleTree(*m_run);
            propagate();
        }
        const bool isDemo = m_options.scenario && !m_options.isReplay && m_options.lessonPage == 0;
        if (isDemo && m_clock.speed() == SpeedSettings{}) {
            m_run->skipFirstElection();
            propagate();
        }
        m_timer.start(m_clock.speed().paused ? PausedTickMs : TickMs);
        m_wall.start();
        m_reporter->reportSpeed(m_clock.speedReport(0));
        flush();
        m_reporter->reportLessonProgress();
    } catch (const CheckFailed& failure) {
        fail(failure.what());
    }
}

void SimulatorBackend::createRun(const std::optional<Cursor>& end, const SimulatorRun::Checkpoint* start) {
    if (m_options.scenario) {
        if (start) {
            m_run.emplace(*m_options.scenario, *end, *start, CommandLog(std::move(m_run->commandLog())));
        } else {
            m_run.emplace(*m_options.scenario, end);
        }
        if (m_options.isReplay) {
            m_goal = StopCondition{StopCondition::Kind::ScenarioEnd};
            m_clock.setSpeed(SpeedSettings{false, true, m_options.speed.factor});
        }
        if (m_options.lessonPage > 0) m_run->startLesson(m_options.lessonPage);
    } else if (m_options.acceptsSteps) {
        scenario::Scenario empty;
        empty.config = m_options.config;
        m_run.emplace(empty).setOpenEnded();
    } else {
        m_run.emplace(m_options.config);
    }
    const QString file = m_options.scenario ? QString::fromStdString(m_options.scenario->file) : QString();
    m_reporter.emplace(*this, *m_run, file, [this](trace::BatchPtr batch) { emitBatch(std::move(batch)); });
}

void SimulatorBackend::replaceRun(const std::optional<scenario::Scenario>& next, const std::optional<Cursor>& end) {
    guarded([&] {
        const Result<scenario::Scenario> previous = m_run->toScenario();
        if (!previous) return emit runSignals.runNotReplaced(previous.error().text);
        m_options.scenario = next.value_or(*previous);
        m_options.isReplay = true;
        m_options.lessonPage = 0;
        m_options.speed = m_clock.speed();
        m_options.branches = {};
        m_options.busyPortPolicy = BusyPortPolicy::NextBlock;
        m_clock = SimulatorClock(m_options.scenario->config);
        m_unread = 0;
        m_ports.reset();
        emit clientsChanged({});
        emit runSignals.runReplaced(*previous);
        createRun(end, m_checkpoints->rewind(end ? end->recordSeq : 0));
        if (next && !next->file.empty()) m_run->limitReplayTraceSize();
        openPorts();
        m_timer.start(TickMs);
        pump();
    });
}

bool SimulatorBackend::openPorts() {
    Text error;
#if QS_LOCAL_CLUSTERS
    auto bridge = std::make_unique<GatewayBridge>(*m_run, m_options, *this);
    connect(&bridge->gateway(), &Gateway::commandsAvailable, this, &SimulatorBackend::onRequestsPending);
    bridge->gateway().setPasswordMask(m_passwordMask);
    error = bridge->listen(m_options);
    m_ports = std::move(bridge);
#else
    m_ports = std::make_unique<ClientPorts>(*m_run);
#endif
    if (error.empty()) return true;
    m_stopped = m_options.busyPortPolicy == BusyPortPolicy::Fail;
    if (m_stopped) {
        emit startFailed(error);
    } else {
        emit messageLogged(qs::makeText<Phrase::NoExternalClients>(error));
    }
    return !m_stopped;
}

void SimulatorBackend::stop() {
    m_timer.stop();
    if (!std::exchange(m_stopped, true) && m_run) flush();
    m_ports.reset();
    setCheckHook(nullptr);
}

void SimulatorBackend::fail(const Text& reason) {
    m_stopped = true;
    m_pumping = false;
    m_timer.stop();
    if (m_ports) m_ports->closeAll();
    emit failed(reason);
}

void SimulatorBackend::execute(const command::Command& command, trace::CommandSource source) {
    Result<Text> result = Error{{}, qs::makeText<Phrase::EnsembleNotRunning>()};
    if (const auto intercepted = m_ports ? m_ports->intercept(command, source) : std::nullopt) {
        result = *intercepted;
    } else if (replaying() && !m_stopped) {
        result = Error{{}, qs::makeText<Phrase::ReplayingSavedRun>()};
    } else {
        intervene([&] {
            m_run->markCaptionRead();
            result = m_run->execute(command, source, false);
        });
    }
    emit commandFinished(QString::fromStdString(command::formatRedacted(command)), result.ok(),
                         result.ok() ? result.value() : result.error().text);
}

void SimulatorBackend::repeat(const command::Command& command, trace::CommandSource source,
                              const FaultPattern& pattern) {
    if (isUnsupportedExampleRequest(command, source, configOf(m_options).protocol)) return;

    command::Command equivalent = command;
    guarded([&] { equivalent = pattern.equivalentIn(simulator(), command, source); });
    execute(equivalent, source);
}

void SimulatorBackend::reportStatus() {
    QString text = QStringLiteral("the cluster is not running");
    guarded([&] {
        flush();
        text = QString::fromStdString(simulator().status());
    });
    emit statusReported(text);
}

void SimulatorBackend::playSteps(const scenario::Scenario& steps) {
    intervene([&] { m_run->playSteps(steps); });
}

void SimulatorBackend::continueLesson() {
    intervene([this] { m_run->continueLesson(); });
}

void SimulatorBackend::performTask() {
    intervene([this] { m_run->performTask(); });
}

void SimulatorBackend::intervene(const std::function<void()>& action) {
    guarded([&] {
        pump();
        action();
        propagate();
        settle();
    });
}

void SimulatorBackend::requestRunScenario(const SavedRunExtras& extras) {
    guarded([&] {
        pump();
        // While a saved run is replayed, the command log is still incomplete.
        std::string text = replaying() ? scenario::format(*m_options.scenario)
                                       : m_run->commandLog().toScenarioText(extras.name, m_run->currentPosition());
        if (extras.branches.headers().size() == 1) {
            if (extras.view) text += scenario::formatView(*extras.view, {}) + '\n';
        } else if (const auto current = scenario::parse(text, {})) {  // Saving reports a run that is too long.
            scenario::Scenario all = extras.branches.toScenario(*current);
            all.view = extras.view;
            text = scenario::format(all);
        }
        emit runSignals.runScenarioReady(QString::fromStdString(text));
    });
}

void SimulatorBackend::showCaption(const QString& sentence) {
    if (replaying() || sentence.isEmpty()) return;
    guarded([&] {
        pump();
        collect();
        m_run->logCaption(sentence.toStdString());
        m_reporter->addCaption(sentence.toStdString());
        m_reporter->publish();
    });
}

void SimulatorBackend::setSpeed(const SpeedSettings& speed) {
    guarded([&] {
        if (!replaying()) m_goal.reset();
        pump();
        m_run->setPauseAtCaptions(false);  // A user who changes the speed does not want to wait for a caption.
        if (!m_goal) m_clock.setSpeed(speed);
        m_unread = 0;
        m_loggedWaiting = 0;
        settle();
        if (m_clock.speed().paused) flush();  // The UI must show everything up to the pause.
        m_timer.start(m_clock.speed().paused ? PausedTickMs : TickMs);
        m_reporter->reportSpeed(m_clock.speedReport(0));
    });
}

void SimulatorBackend::resumeAfter(quint64 record) {
    if (m_unread == 0 || record < m_unread) return;
    m_unread = 0;
    guarded([this] { pump(); });
}

void SimulatorBackend::stepEvent() {
    stepWhilePaused([this] {
        if (!m_run->step()) emit messageLogged(qs::makeText<Phrase::NothingPending>());
        propagate();
    });
}

void SimulatorBackend::stepMessage() {
    stepWhilePaused([this] {
        const QDeadlineTimer deadline = timeSlice();
        const std::uint64_t before = simulator().activity().deliveredCount;
        bool isDone = false;
        // After a crash, Raft sends nothing until an election timer runs out.
        const trace::EnsembleSettings settings = simulator().ensembleSettings();
        const VirtualTime silence =
            traitsOf(settings.protocol).hasRequestLog ? settings.timeLimits.syncTimeout() : VirtualTime{};
        const VirtualTime latest = simulator().now() + std::max(silence, VirtualTime::ofMs(1000));
        const bool willDeliver = m_run->willDeliverMessageBy(latest);
        while (!isDone && (willDeliver || simulator().activity().isActive()) &&
               m_run->nextEventTime().value_or(VirtualTime::never()) <= latest) {
            const bool wasActive = simulator().activity().isActive();
            if (!m_run->step()) break;
            isDone = simulator().activity().deliveredCount > before ||
                     (wasActive && std::ranges::any_of(collect().records, isLocalStep));
            propagate();
            if (m_ports->nextPingAt() <= simulator().now()) m_ports->tick(simulator().now());
            serveRequests(deadline);
        }
        if (!isDone) emit messageLogged(qs::makeText<Phrase::NoMessagesInFlight>());
    });
}

void SimulatorBackend::stepWhilePaused(const std::function<void()>& step) {
    if (!m_clock.speed().paused) return;
    guarded([&] {
        collect();
        serveRequests(timeSlice());
        propagate();
        step();
        settle();
        flush();
    });
}

void SimulatorBackend::runUntil(const StopCondition& goal) {
    if (replaying()) return;
    guarded([&] {
        m_goal.reset();
        pump();
        if (goal.kind == StopCondition::Kind::Time && goal.time <= simulator().now()) {
            emit messageLogged(qs::makeText<Phrase::TimeAlreadyPassed>());
            return stopAtGoal(0);
        }
        collect();
        m_goal = goal;
        SpeedSettings speed = m_clock.speed();
        speed.paused = false;
        m_clock.setSpeed(speed);
        m_timer.start(TickMs);
        m_reporter->reportSpeed(m_clock.speedReport(0));
    });
}

void SimulatorBackend::tick() {
    guarded([this] {
        pump();
        if (!replaying()) m_ports->tick(simulator().now());
        const qint64 now = elapsedUs(m_wall);
        if (isConsumerBehind()) return;
        collect();
        const trace::Batch& pending = m_reporter->pendingBatch();
        const SpeedSettings& speed = m_clock.speed();
        const bool animated = m_clock.speedFactor() != 0 && m_clock.speedFactor() < 1;
        const bool quiet = !simulator().activity().isActive() && !animated && pending.narrations.empty() &&
                           std::ranges::all_of(pending.records, slow_motion::isHeartbeatOrTimerRecord);
        const int interval = quiet && !m_goal ? QuietTickMs : TickMs;
        if (!speed.paused && m_timer.interval() != interval) m_timer.setInterval(interval);
        if (now - m_lastPublishUs < (quiet ? QuietFrameUs : FrameUs) && pending.records.size() < LargeBatchRecords)
            return;
        m_reporter->reportSpeed(m_clock.speedReport(now - std::exchange(m_lastPublishUs, now)));
        m_reporter->reportRate(now);
        const bool slowMotion = !speed.paused && (speed.autoSlowMotion || speed.factor < 1);
        m_reporter->reportClientWait(slowMotion, m_ports->longestWaitMs(), now);
        m_reporter->publish();
        if (m_checkpoints) m_checkpoints->update(*m_run);
    });
}

void SimulatorBackend::onRequestsPending() {
    if (m_pumping) return;
    if (!m_clock.speed().paused) return guarded([this] { pump(); });
    if (m_clock.speed().manualDelivery) {
        return guarded([this] {
            serveRequests(QDeadlineTimer(QDeadlineTimer::Forever));
            propagate();
            settle();
        });
    }
    const int waiting = m_ports->pendingConnectionCount();
    if (waiting <= m_loggedWaiting) return;
    m_loggedWaiting = waiting;
    emit messageLogged(waiting == 1 ? qs::makeText<Phrase::OneConnectionWaiting>()
                                    : qs::makeText<Phrase::ConnectionsWaiting>(waiting));
}

void SimulatorBackend::pump() {
    const qint64 now = elapsedUs(m_wall);
    const qint64 passed = now - std::exchange(m_lastPumpUs, now);
    const SpeedSettings& speed = m_clock.speed();
    if (speed.paused || m_unread != 0 || isConsumerBehind()) return m_clock.discardBudget();
    m_pumping = true;
    m_run->setPauseAtCaptions((speed.autoSlowMotion || speed.pausesAtCaptions) && !m_goal);
    m_clock.addBudget(passed);
    const QDeadlineTimer deadline = timeSlice();
    bool hasMore = true;
    while (hasMore && !deadline.hasExpired())
        hasMore = advanceOnce(deadline);
    if (hasMore)
        m_clock.discardBudget();  // The simulation cannot keep up with this speed, and does not try to catch up.
    // A response can unblock a request that the gateway deferred, so several rounds may be needed. Any remaining
    // requests wait for the next call.
    constexpr int MaxRounds = 8;
    for (int round = 0; round < MaxRounds; ++round) {
        if (speed.paused || m_unread != 0 || replaying() || m_ports->pendingConnectionCount() == 0) break;
        serveRequests(deadline);
        propagate();
    }
    m_pumping = false;
}

bool SimulatorBackend::advanceOnce(const QDeadlineTimer& deadline) {
    constexpr VirtualTime Stride = VirtualTime::ofMs(20);  // maximum virtual time between two checks of the deadline
    if (waitsForReader()) {
        m_clock.discardBudget();
        return false;
    }
    const SpeedSettings& speed = m_clock.speed();
    if (replaying()) {
        constexpr int ReplayStride = 256;  // events between two checks of the deadline
        for (int i = 0; i < ReplayStride && m_run->isPlayingScenario(); ++i)
            m_run->step();
        propagate();
        return !speed.paused;
    }
    const VirtualTime now = simulator().now();
    m_clock.updateSpeed(simulator().activity(), now);
    const bool fullSpeed = m_goal && m_goal->runAtFullSpeed;
    VirtualTime until = fullSpeed ? now + Stride : m_clock.budgetEndTime(now);
    if (until == now) return false;
    until = std::min({until, now + Stride, m_ports->nextPingAt()});
    if (m_goal && m_goal->kind == StopCondition::Kind::Time) until = std::min(until, m_goal->time);
    const auto next = m_run->nextEventTime();
    // Slow motion advances from event to event, because each event can change the speed.
    const bool slowMotion = speed.autoSlowMotion && !fullSpeed;
    if (slowMotion) until = std::min(until, next.value_or(until));
    until = std::max(until, now);
    const bool mayStopAtEvent = m_goal ? m_goal->kind != StopCondition::Kind::Time : speed.pausesAtCaptions;
    if (mayStopAtEvent && next && *next <= until) {
        m_run->step();
    } else {
        workUntil(until, deadline);
    }
    m_clock.spendBudget(simulator().now() - now);
    propagate();
    // Collect the trace after every event, so that the clock can pause exactly at a commit.
    if (slowMotion && simulator().activity().isActive()) collect();
    if (!speed.paused && m_ports->nextPingAt() <= simulator().now()) {
        m_ports->tick(simulator().now());
        serveRequests(deadline);
        propagate();
    }
    return !speed.paused && m_unread == 0;
}

void SimulatorBackend::workUntil(VirtualTime until, const QDeadlineTimer& deadline) {
    while (m_run->nextEventTime().value_or(VirtualTime::never()) <= until) {
        m_run->step();
        if (deadline.hasExpired()) return;
    }
    m_run->runUntil(until);
}

void SimulatorBackend::serveRequests(const QDeadlineTimer& deadline) {
    if (m_ports->executeRequests()) workUntil(simulator().now(), deadline);
}

bool SimulatorBackend::waitsForReader() {
    const BilingualText* caption = m_run->unreadCaption();
    if (!caption) {
        m_captionReadUs = 0;
    } else if (m_captionReadUs == 0) {
        m_captionReadUs = m_lastPumpUs + SimulatorClock::readingTimeUs(*caption);
    } else if (m_lastPumpUs >= m_captionReadUs) {
        m_run->markCaptionRead();
        m_captionReadUs = 0;
    }
    m_clock.setWaitingForReader(m_run->isPausedAtCaption());
    return m_run->isPausedAtCaption();
}

void SimulatorBackend::settle() {
    if (!m_clock.speed().manualDelivery || replaying()) return;
    workUntil(simulator().now(), timeSlice());
    propagate();
    if (m_run->settle()) propagate();
    flush();
}

void SimulatorBackend::propagate() {
    m_ports->propagate();
    m_reporter->reportChanges();
    if (m_goal) return checkGoal();
    if (!m_clock.speed().pausesAtCaptions || m_clock.speed().paused) return;
    // If a new record may produce a caption, wait until the UI has processed the record. This lets the UI pause the run
    // at the caption.
    const auto records = collect().records;
    if (std::ranges::all_of(records, slow_motion::isHeartbeatOrTimerRecord)) return;
    m_unread = records.back().seq;
    m_reporter->publish();
}

void SimulatorBackend::checkGoal() {
    const auto [records, violations] = collect();
    switch (m_goal->kind) {
        case StopCondition::Kind::Time:
            if (simulator().now() >= m_goal->time) stopAtGoal(0);
            return;
        case StopCondition::Kind::ScenarioEnd:
            if (!m_run->isPlayingScenario()) stopAtGoal(0);
            return;
        case StopCondition::Kind::Violation:
            if (!violations.empty()) stopAtGoal(violations.front().recordSeq);
            return;
        case StopCondition::Kind::Event:
        case StopCondition::Kind::RoleChange:
        case StopCondition::Kind::BlockedProposal:
        case StopCondition::Kind::Committed:
            break;
    }
    const auto met = std::ranges::find_if(records, [this](const trace::Record& each) { return m_goal->isMetBy(each); });
    if (met != records.end()) stopAtGoal(met->seq);
}

void SimulatorBackend::stopAtGoal(quint64 record) {
    SpeedSettings speed = m_clock.speed();
    speed.paused = true;
    speed.manualDelivery = replaying() && m_options.speed.manualDelivery;
    m_goal.reset();
    m_clock.setSpeed(speed);
    m_timer.start(PausedTickMs);
    m_reporter->reportSpeed(m_clock.speedReport(0));
    flush();
    emit timeSignals.goalReached(record);
}

SimulatorReporter::CollectedTrace SimulatorBackend::collect() {
    const SimulatorReporter::CollectedTrace added = m_reporter->collect();
    m_clock.observe(added.records);
    return added;
}

void SimulatorBackend::flush() {
    collect();
    m_reporter->publish();
}

}  // namespace qs::app

#include "moc_simulator_backend.cpp"
