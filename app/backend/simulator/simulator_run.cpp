#include "app/backend/simulator/simulator_run.h"

#include <QThread>
#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/overload.h"

namespace qs::backend {

namespace {

/// Returns true for client commands, as opposed to commands that affect nodes, links or timers.
bool isClientCommand(const command::Command& command) {
    return isOneOf<command::StartClient, command::ClientRequest, command::ClientAction, command::NameClient,
                   command::RunRecipe, command::Propose>(command);
}

bool isInterruptionRequested() {
    return QThread::currentThread()->isInterruptionRequested();
}

}  // namespace

ConnectionId lastExternalConnection(const scenario::Scenario& scenario) {
    ConnectionId last;
    for (const scenario::ScenarioStep& step : scenario.steps) {
        const auto* done = std::get_if<scenario::RunCommand>(&step.action);
        if (done) last = std::max(last, done->openedConnection);
    }
    return last;
}

SimulatorRun::SimulatorRun(const simulator::SimulatorConfig& config)
    : m_simulator(config), m_suite(m_simulator->ensembleSettings()), m_log(config) {}

SimulatorRun::SimulatorRun(const scenario::Scenario& scenario, const std::optional<Cursor>& end)
    : m_runner(std::in_place, scenario, scenario::ScenarioRunner::TranscriptMode::Narration,
               end ? end->recordSeq : UINT64_MAX),
      m_log(scenario.config, scenario.question),
      m_scenarioEndTime(end.value_or(Cursor()).time) {
    m_runner->setCancelPredicate(isInterruptionRequested);
    if (end) checkScenarioEnd();
}

SimulatorRun::SimulatorRun(const scenario::Scenario& scenario, const Cursor& end, const Checkpoint& start,
                           CommandLog log)
    : m_runner(std::in_place, scenario, scenario::ScenarioRunner::TranscriptMode::Narration, end.recordSeq,
               &start.state),
      m_log(std::move(log)),
      m_lastSeq(start.state.lastSeq),
      m_scenarioEndTime(end.time) {
    m_log.truncate(start.log);
    m_runner->setCancelPredicate(isInterruptionRequested);
    checkScenarioEnd();
}

SimulatorRun::Checkpoint SimulatorRun::checkpoint() {
    const CommandLog::Mark& log = commandLog().mark();
    return {{simulator(), m_runner ? m_runner->checkers() : *m_suite, m_lastSeq, log.stepCount, log.events, log.source},
            log};
}

void SimulatorRun::limitReplayTraceSize() {
    // The limit on trace records grows with the number of scenario steps, so that a small file cannot produce a huge
    // trace.
    constexpr std::uint64_t MaxIdleRecords = 10'000'000;
    constexpr std::uint64_t MaxRecordsPerStep = 100;
    m_runner->setTraceLimit(MaxIdleRecords + MaxRecordsPerStep * m_runner->scenario().steps.size(),
                            "for this saved run");
}

Result<scenario::Scenario> SimulatorRun::toScenario() {
    return scenario::parse(commandLog().toScenarioText({}, currentPosition()), {});
}

void SimulatorRun::logScenarioCommands() {
    if (!m_runner) return;
    for (const scenario::ExecutedCommand& each : m_runner->takeCommands()) {
        m_log.add(each);
        recordRename(each.command, each.source);
    }
}

void SimulatorRun::recordRename(const command::Command& command, trace::CommandSource source) {
    const auto* named = std::get_if<command::NameClient>(&command);
    if (named && source != trace::CommandSource::ExternalClient) m_renames.push_back(*named);
}

std::vector<command::NameClient> SimulatorRun::takeRenames() {
    logScenarioCommands();
    return std::exchange(m_renames, {});
}

CommandLog& SimulatorRun::commandLog() {
    logScenarioCommands();
    return m_log;
}

/// Collects the scenario's commands and responses. Once the scenario has ended, takes ownership of its simulator and
/// checkers.
void SimulatorRun::checkScenarioEnd() {
    if (!m_runner) return;

    logScenarioCommands();
    m_responses.append_range(m_runner->takeResponses());

    if (!m_runner->finished()) return;
    if (m_mode != Mode::OpenEnded) return releaseRunner();

    // An open-ended run reports each set of steps once, and then has none until playSteps().
    if (m_runner->scenario().steps.empty()) return;
    m_report = m_runner->report();
    m_runner->replaceSteps({});
}

void SimulatorRun::playSteps(const scenario::Scenario& steps) {
    m_runner->replaceSteps(steps);
    step();
}

void SimulatorRun::releaseRunner() {
    append(m_batch, m_runner->takeBatch());
    m_failure = m_runner->failure();
    m_report = m_runner->report();
    m_isInterrupted = m_hasUserCommand && m_mode != Mode::Lesson && (m_failure || !m_runner->finished());
    m_lessonPosition = m_runner->lessonPosition();

    m_simulator.emplace(std::move(m_runner->simulator()));
    m_suite.emplace(m_runner->checkers());
    m_runner.reset();
    if (m_simulator->now() < m_scenarioEndTime) m_simulator->runUntil(m_scenarioEndTime);
}

void SimulatorRun::setPauseAtCaptions(bool on) {
    if (m_runner) m_runner->setPauseOnNarration(on);
}

void SimulatorRun::markCaptionRead() {
    if (m_runner) m_runner->markNarrationRead();
}

void SimulatorRun::skipFirstElection() {
    constexpr VirtualTime MaxDuration = VirtualTime::ofMs(30'000);
    constexpr std::uint64_t MaxEvents = 50'000;
    if (!traitsOf(simulator().config().protocol).hasLeader) return;

    setPauseAtCaptions(true);
    while (isPlayingScenario() && hasEventBy(MaxDuration) && simulator().handledEventCount() < MaxEvents) {
        if (unreadCaption() || simulator().leader()) return;
        step();
    }
}

void SimulatorRun::startLesson(std::size_t page, const AttemptStart& attempt) {
    m_mode = Mode::Lesson;
    m_runner->startLesson(page, attempt.ownCommands);
    if (attempt.isRetry()) retryTask(attempt);
    checkScenarioEnd();
}

void SimulatorRun::retryTask(const AttemptStart& attempt) {
    // The student has already answered the page's question.
    if (m_runner->lessonPosition().stage == LessonPosition::Stage::Question) m_runner->continueLesson();
    // The student has not seen the answer yet, so the run must not skip to it.
    if (attempt.stage == LessonPosition::Stage::Playing && attempt.moves.empty()) return;

    m_runner->setHoldsMoves(attempt.isWatched());
    if (attempt.kind == AttemptStart::Kind::Replay) return m_runner->playMoves(attempt.moves);

    m_runner->restoreMoves(attempt.moves);
    if (attempt.kind == AttemptStart::Kind::Solution) m_runner->completeTaskForStudent();
}

void SimulatorRun::releaseMove() {
    m_runner->releaseMove();
    checkScenarioEnd();
}

void SimulatorRun::continueLesson() {
    if (!m_runner) return;
    m_runner->continueLesson();
    checkScenarioEnd();
}

void SimulatorRun::performTask() {
    if (!m_runner) return;
    m_runner->completeTaskForStudent();
    checkScenarioEnd();
}

bool SimulatorRun::leaveWaitingLesson() {
    checkScenarioEnd();
    if (!isPlayingLesson() || !m_runner->isPaused() || m_runner->isHoldingMove()) return false;
    if (lessonPosition().stage == LessonPosition::Stage::Playing) return false;  // It waits at a caption.

    m_leftRun = lessonSoFar();
    releaseRunner();
    return true;
}

scenario::Scenario SimulatorRun::lessonSoFar() {
    const Result<scenario::Scenario> run = toScenario();
    return run ? *run : m_runner->scenario();
}

bool SimulatorRun::willDeliverMessageBy(VirtualTime latest) const {
    std::optional<scenario::ScenarioRunner> runner = m_runner;
    std::optional<simulator::Simulator> standalone = m_simulator;
    const simulator::Simulator& ahead = runner ? runner->simulator() : *standalone;
    const std::uint64_t before = ahead.activity().deliveredCount;

    const auto nextTime = [&] { return runner ? runner->nextStepTime() : ahead.nextEventAt(); };
    while (nextTime().value_or(VirtualTime::never()) <= latest) {
        const bool hasStepped = runner ? runner->step() : standalone->step();
        if (!hasStepped) return false;
        if (ahead.activity().deliveredCount > before) return true;
    }
    return false;
}

std::optional<VirtualTime> SimulatorRun::nextEventTime() const {
    return m_runner ? m_runner->nextStepTime() : m_simulator->nextEventAt();
}

void SimulatorRun::runUntil(VirtualTime until) {
    if (m_runner) {
        m_runner->runUntil(until);
        checkScenarioEnd();
    }
    if (m_simulator) m_simulator->runUntil(until);
}

bool SimulatorRun::step() {
    if (!m_runner) return m_simulator->step();
    const bool moved = m_runner->step();
    checkScenarioEnd();
    return moved;
}

Result<Text> SimulatorRun::execute(const command::Command& command, trace::CommandSource source, bool keepAlive) {
    if (m_runner && source == trace::CommandSource::User) m_runner->skipQuestionFor(command);

    const command::Command resolved = m_runner ? scenario::resolveSelectors(command, simulator()) : command::Command();
    const bool leavesLesson = m_runner && source == trace::CommandSource::User && m_runner->isUnplanned(resolved);
    std::optional<scenario::Scenario> leftRun;
    if (leavesLesson) leftRun = lessonSoFar();

    logScenarioCommands();
    const CommandLog::Mark before = m_log.mark();
    // Log the command before executing it, so that a failure report ends with the command that caused it.
    m_log.add(scenario::makeExecutedCommand(simulator(), command, source), keepAlive);
    auto response = simulator().execute(command, source);
    if (!response) m_log.truncate(before);
    if (response) recordRename(command, source);

    if (!m_runner) return response;

    m_runner->collectTrace();
    if (!response) return response;
    if (leavesLesson) {
        m_leftRun = std::move(leftRun);
    } else {
        m_runner->onUserCommand(resolved);
    }

    if (source != trace::CommandSource::User) return response;
    m_hasUserCommand = true;

    // A user who changes nodes, links or timers takes the run over from the scenario.
    const bool takesOver = m_mode == Mode::Plain && !isClientCommand(command);
    if (!takesOver && !leavesLesson) return response;

    checkScenarioEnd();
    if (m_runner) releaseRunner();
    return response;
}

void SimulatorRun::logCaption(const std::string& caption) {
    logScenarioCommands();
    scenario::ExecutedCommand step = currentPosition();
    step.narration = {caption};
    m_log.add(step);
}

bool SimulatorRun::settle() {
    logScenarioCommands();
    scenario::ExecutedCommand settling = currentPosition();

    if (!simulator().settle()) return false;
    settling.isSettle = true;
    m_log.add(settling);
    if (m_runner) m_runner->onUserSettled(settling);
    return true;
}

trace::Batch SimulatorRun::takeBatch() {
    trace::Batch out = std::exchange(m_batch, {});
    if (m_runner) {
        append(out, m_runner->takeBatch());
    } else {
        trace::Batch fresh = m_simulator->takeBatch();
        m_suite->observe(fresh, m_simulator->tables());
        append(out, std::move(fresh));
    }

    if (!out.records.empty()) m_lastSeq = out.records.back().seq;
    return out;
}

std::vector<client::ResponseWithClientName> SimulatorRun::takeResponses() {
    checkScenarioEnd();
    auto out = std::exchange(m_responses, {});
    if (m_simulator) out.append_range(m_simulator->takeClientResponses());
    return out;
}

}  // namespace qs::backend
