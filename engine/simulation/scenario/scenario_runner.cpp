#include "engine/simulation/scenario/scenario_runner.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/simulation/simulator/simulator_bounds.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::scenario {

namespace {

constexpr std::size_t MaxResponseBytes = 16UZ << 20U;
/// The trace that a lesson may produce while it skips to a page or restores moves. About an hour of heartbeats.
constexpr std::uint64_t MaxSkippedRecords = 1'000'000;

/// Makes a command for one message apply to the first such message on its link. Returns false if it is not for one.
bool forgetRecordNumber(command::Command& command) {
    return std::visit(
        [](auto& each) {
            if constexpr (requires { each.messages.sentSeq; }) return std::exchange(each.messages.sentSeq, 0) != 0;
            return false;
        },
        static_cast<command::CommandVariant&>(command));
}

client::ResponseWithClientName withoutPayload(client::ResponseWithClientName response) {
    // Swap instead of assigning, so that the large buffers are freed.
    if (!response.data.empty()) std::string("...").swap(response.data);
    if (!response.children.empty()) std::vector<std::string>{"..."}.swap(response.children);
    return response;
}

using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

constexpr std::string_view SettleMove = "settle";

}  // namespace

ExecutedCommand makeExecutedCommand(const simulator::Simulator& simulator, const command::Command& command,
                                    trace::CommandSource source) {
    const auto next = simulator.nextEventAt();
    return {simulator.now(), simulator.handledEventCount(), next && *next <= simulator.now(), source, command};
}

ScenarioRunner::ScenarioRunner(const Scenario& scenario, TranscriptMode transcriptMode, std::uint64_t endSeq,
                               const RunnerCheckpoint* start)
    : m_scenario(selectBranch(scenario, 0)),
      m_simulator(start ? start->simulator : simulator::Simulator(m_scenario.config)),
      m_suite(start ? start->checkers : invariants::CheckerSuite(m_simulator.ensembleSettings())),
      m_transcriptMode(transcriptMode),
      m_endSeq(endSeq) {
    if (start) {
        m_lastSeq = start->lastSeq;
        m_next = start->nextStep;
        m_started = true;
        m_stepStart = m_simulator.now();
        m_stepStartEvents = start->stepStartEvents;
        m_source = start->source;
    }
    collectTrace();
    if (start) runSteps();
}

ScenarioReport ScenarioRunner::report() const {
    return {m_next, m_failure, m_suite.statuses(), m_evaluator.unexpectedViolationCount(m_suite.statuses()),
            m_simulator.now()};
}

trace::Batch ScenarioRunner::takeBatch() {
    m_pending.endTime = m_simulator.now();
    m_pending.checkerStatuses = m_suite.statuses();
    return std::exchange(m_pending, {});
}

/// Passes the trace records of the last event or command to the checkers and the step evaluator, and stores them for
/// takeBatch().
void ScenarioRunner::collectTrace() {
    trace::Batch batch = m_simulator.takeBatch();
    m_suite.observe(batch, m_simulator.tables());
    m_evaluator.observe(batch.records, m_simulator.tables());
    auto responses = m_simulator.takeClientResponses();
    for (const client::ResponseWithClientName& response : responses) {
        m_responseBytes += client::payloadBytes(response);
        m_responses.push_back(m_responseBytes > MaxResponseBytes ? withoutPayload(response) : response);
    }
    m_evaluator.observe(std::move(responses));
    if (m_transcriptMode == TranscriptMode::Full) m_transcript.add(batch, m_simulator.tables());
    if (!batch.records.empty()) m_lastSeq = batch.records.back().seq;
    trace::append(m_pending, std::move(batch));
    if (finished()) return;
    if (m_isCanceled && m_isCanceled()) {
        m_failure = Error{m_scenario.file, "canceled"};
    } else if (auto exceeded = exceededLimit()) {
        fail(std::move(*exceeded));
    }
}

std::vector<client::ResponseWithClientName> ScenarioRunner::takeResponses() {
    m_responseBytes = 0;
    return std::exchange(m_responses, {});
}

void ScenarioRunner::setTraceLimit(std::uint64_t records, std::string purpose) {
    m_traceLimit = {m_lastSeq, records, std::move(purpose)};
}

std::optional<std::string> ScenarioRunner::exceededLimit() const {
    const auto message = [](std::uint64_t limit, const std::string& what) {
        return "the run exceeds the limit of " + std::to_string(limit) + " " + what;
    };
    if (m_lastSeq - m_traceLimit.fromSeq > m_traceLimit.records)
        return message(m_traceLimit.records, "trace records " + m_traceLimit.purpose);
    if (m_simulator.inFlightMessageCount() > simulator::bounds::MaxMessagesInFlight)
        return message(simulator::bounds::MaxMessagesInFlight, "messages in flight");
    constexpr std::int64_t MaxPendingRequests = 100'000;
    if (m_evaluator.observer().totalPendingRequestCount() > MaxPendingRequests)
        return message(MaxPendingRequests, "pending requests");
    if (m_evaluator.observer().exceedsResponseLimit())
        return message(RunObserver::MaxResponseBytes >> 20U, "MiB in responses that no step has checked");
    return std::nullopt;
}

/// Returns the time by which the current step must be done, or at which it has something to do.
VirtualTime ScenarioRunner::currentDeadline() const {
    const StepAction& action = m_scenario.steps[m_next].action;
    return std::visit(overload{
                          [&](const DelayStep& s) { return s.isAbsolute ? s.time : m_stepStart + s.time; },
                          [](const HandleEvents&) { return VirtualTime::never(); },
                          [&](const AssignTask&) {
                              return m_movesToPlay.empty() ? VirtualTime::never() : m_movesToPlay.front().time;
                          },
                          [&](const auto&) { return m_stepStart + timeoutOf(action); },
                      },
                      action);
}

void ScenarioRunner::stepSimulator() {
    resolveNodesBefore();
    m_simulator.step();
    collectTrace();
}

void ScenarioRunner::runUntil(VirtualTime until) {
    runSteps();
    while (!finished() && !isPaused()) {
        if (!waitForEvent(currentDeadline(), until)) break;
        runSteps();
    }

    if (m_failure || isPaused() || until.isNever() || m_simulator.now() >= until) return;
    while (m_simulator.nextEventAt() && *m_simulator.nextEventAt() <= until) {
        if (exceededLimit()) return;
        stepSimulator();
    }
    m_simulator.runUntil(until);
}

void ScenarioRunner::replaceSteps(const Scenario& steps) {
    m_scenario.file = steps.file;
    m_scenario.steps = steps.steps;
    m_next = 0;
    m_started = false;
    m_failure.reset();
    m_evaluator.observe({}, m_simulator.tables());  // An earlier event must not complete an `on` step.
}

void ScenarioRunner::setPauseOnNarration(bool on) {
    m_pauseOnNarration = on;
    if (!on) m_unreadNarration.reset();
}

const BilingualText* ScenarioRunner::unreadNarration() const {
    return m_unreadNarration ? &std::get<ShowCaption>(m_scenario.steps[*m_unreadNarration].action).text : nullptr;
}

bool ScenarioRunner::isPaused() const {
    if (finished()) return false;
    if (isHoldingMove()) return true;

    const LessonPosition& position = lessonPosition();
    const bool awaitsGoal = position.stage == Stage::Task && position.attempt != Attempt::None;
    if (position.stage != Stage::Playing) return !awaitsGoal;
    if (!m_unreadNarration) return false;
    const StepAction& next = m_scenario.steps[m_next].action;
    return isOneOf<ShowCaption, RunCommand>(next);
}

/// Runs steps until one has to wait.
void ScenarioRunner::runSteps() {
    while (!finished() && !isPaused()) {
        const StepAction& action = m_scenario.steps[m_next].action;
        if (!m_started) {
            m_stepStart = m_simulator.now();
            m_stepStartEvents = m_simulator.handledEventCount();
        }
        m_started = true;

        const Progress progress = std::visit([this](const auto& s) { return attempt(s); }, action);
        if (progress == Progress::Waiting || m_failure) return;
        if (m_pauseOnNarration && std::holds_alternative<ShowCaption>(action)) m_unreadNarration = m_next;
        finishStep();
    }
    if (remaining().empty()) m_lesson.waitForStudentAt(Stage::Finished);
}

void ScenarioRunner::finishStep() {
    m_lesson.resume();
    ++m_next;
    m_started = false;
    m_transcript.endStep();
}

bool ScenarioRunner::step() {
    if (isPaused()) return false;
    if (!finished() && !m_started) {
        runSteps();
        return true;
    }
    if (!finished()) {
        const bool moved = waitForEvent(currentDeadline(), VirtualTime::never());
        runSteps();
        return moved;
    }
    if (!m_simulator.nextEventAt()) return false;
    stepSimulator();
    return true;
}

std::optional<VirtualTime> ScenarioRunner::nextStepTime() const {
    if (isPaused()) return std::nullopt;
    const auto next = m_simulator.nextEventAt();
    if (finished()) return next;
    if (!m_started) return m_simulator.now();
    const VirtualTime deadline = currentDeadline();
    if (deadline.isNever()) return next;
    return next && *next <= deadline ? *next : deadline;
}

/// Handles the next event. If no event occurs before `deadline`, advances the clock to `deadline` instead; the current
/// step then fails unless it is a delay or a task. Returns false without doing anything if the clock would advance past
/// `until`.
bool ScenarioRunner::waitForEvent(VirtualTime deadline, VirtualTime until) {
    const auto next = m_simulator.nextEventAt();
    if (!next && deadline.isNever()) return false;

    const bool eventFirst = next && *next <= deadline;
    if ((eventFirst ? *next : deadline) > until) return false;
    if (eventFirst) {
        stepSimulator();
        return true;
    }
    m_simulator.runUntil(deadline);
    const StepAction& action = m_scenario.steps[m_next].action;
    if (!isOneOf<DelayStep, AssignTask>(action)) fail(m_evaluator.timeoutMessage(action, SimulatorProbe(m_simulator)));
    return true;
}

ScenarioRunner::Progress ScenarioRunner::fail(std::string text) {
    const ScenarioStep& step = m_scenario.steps[m_next];
    const std::string location = m_scenario.file.empty() ? "step " + std::to_string(m_next + 1)
                                                         : m_scenario.file + ":" + std::to_string(step.line);
    m_failure = Error{location, std::move(text)};
    m_lesson.onFailure(remaining());
    m_transcript.endStep();
    // Unlike a caption, the error does not become a step of the saved run.
    m_pending.narrations.push_back({m_simulator.now(), m_lastSeq, {m_failure->message()}});
    m_transcript.addLine(m_simulator.now(), "FAILED: " + m_failure->text.english);
    return Progress::Done;
}

/// Shows the text to the user.
void ScenarioRunner::narrate(const BilingualText& text) {
    m_pending.narrations.push_back({m_simulator.now(), m_lastSeq, text});
    m_commands.push_back(makeExecutedCommand(m_simulator, command::HealAll{}, m_source));
    m_commands.back().narration = text;
}

// --- Steps ---------------------------------------------------------------------------------------------------------

ScenarioRunner::Progress ScenarioRunner::attempt(const DelayStep& s) {
    const VirtualTime due = s.isAbsolute ? s.time : m_stepStart + s.time;
    if (due > simulator::bounds::MaxRunDuration)
        return fail("a run cannot be longer than " + formatDuration(simulator::bounds::MaxRunDuration));
    if (s.isAbsolute && m_stepStart > due) return fail("at " + formatDuration(due) + " is in the past");
    // Events that are due at the end of the delay run first, so that replaying the recorded commands produces the same
    // order.
    const auto next = m_simulator.nextEventAt();
    const bool hasDueEvents = next && *next <= due;
    return m_simulator.now() >= due && !hasDueEvents ? Progress::Done : Progress::Waiting;
}

ScenarioRunner::Progress ScenarioRunner::attempt(const RunCommand& s) {
    if (!passMoveGate()) return Progress::Waiting;

    for (int i = 0; i < s.repeatCount; ++i)
        if (!execute(s.text)) break;
    return Progress::Done;
}

/// Executes a command as it is written in the scenario. Returns false if the run has failed.
bool ScenarioRunner::execute(const std::string& text) {
    const auto command = command::parse(text, m_evaluator.bindings());
    if (!command) {
        fail(text + ": " + command.error().message());
        return false;
    }

    if (const auto error = tryToExecute(*command, m_source).failure())
        fail(withoutPassword(text) + ": " + error->message());
    return !m_failure;
}

Result<void> ScenarioRunner::tryToExecute(const command::Command& command, trace::CommandSource source) {
    m_commands.push_back(makeExecutedCommand(m_simulator, command, source));
    resolveNodesBefore();
    const command::Command resolved = resolveSelectors(command, m_simulator);
    const auto response = m_simulator.execute(command, source);
    collectTrace();
    if (!response) {
        m_commands.pop_back();
        return response.error();
    }

    m_evaluator.onCommand(resolved);
    m_lesson.onCommand(resolved);
    addMove(resolved);
    return {};
}

void ScenarioRunner::settle() {
    resolveNodesBefore();
    ExecutedCommand settling = makeExecutedCommand(m_simulator, command::HealAll{}, m_source);
    settling.isSettle = true;
    if (m_simulator.settle()) {
        m_commands.push_back(settling);
        m_lesson.addMove({settling.executionTime, settling.handledEventCount, std::string(SettleMove)});
    }
    collectTrace();
}

ScenarioRunner::Progress ScenarioRunner::attempt(const HandleEvents& s) {
    if (s.eventCount == 0) {
        settle();
        return Progress::Done;
    }
    if (m_simulator.handledEventCount() - m_stepStartEvents >= s.eventCount) return Progress::Done;
    return m_simulator.nextEventAt() ? Progress::Waiting : fail("no events are pending");
}

ScenarioRunner::Progress ScenarioRunner::attempt(const SetCommandSource& s) {
    m_source = s.source;
    return Progress::Done;
}

ScenarioRunner::Progress ScenarioRunner::attempt(const ShowCaption& s) {
    narrate(s.text);
    m_transcript.addLine(m_simulator.now(), "narration: " + s.text.text);
    return Progress::Done;
}

template <class S>
ScenarioRunner::Progress ScenarioRunner::attempt(const S&) {
    const auto done =
        m_evaluator.isDone(m_scenario.steps[m_next].action, SimulatorProbe(m_simulator), m_suite.statuses());
    if (!done) return fail(done.error().text.english);
    return *done ? Progress::Done : Progress::Waiting;
}

/// Resolves the nodes of the next `on` step against the current state. Must be called before each event and each
/// command, because either may change the node roles.
void ScenarioRunner::resolveNodesBefore() {
    const WaitForEvent* on = nullptr;
    for (std::size_t i = m_next; i < m_scenario.steps.size() && !on; ++i) {
        const StepAction& action = m_scenario.steps[i].action;
        on = std::get_if<WaitForEvent>(&action);
        if (i != m_next && !isOneOf<SetCommandSource, ShowCaption>(action)) break;
    }
    m_evaluator.resolveNodesBeforeEvent(on, SimulatorProbe(m_simulator));
}

// --- Lessons -------------------------------------------------------------------------------------------------------

ScenarioRunner::Progress ScenarioRunner::attempt(const AskQuestion& s) {
    m_lesson.enterPage(remaining());
    m_transcript.addLine(m_simulator.now(), "question: " + s.question.text);
    m_transcript.addLine(m_simulator.now(),
                         "answer: " + std::ranges::find_if(s.choices, &LessonChoice::isCorrect)->label.text);
    return m_lesson.waitForStudentAt(Stage::Question) ? Progress::Waiting : Progress::Done;
}

ScenarioRunner::Progress ScenarioRunner::attempt(const AssignTask& s) {
    m_lesson.enterPage(remaining());
    const ReachGoal* goal = goalOf(remaining());
    const bool isNew = !goal || m_lesson.beginAttempt();
    if (isNew) m_transcript.addLine(m_simulator.now(), "task: " + s.text.text);
    if (!goal) return attemptCommands();

    if (isNew) {
        const auto holds = m_evaluator.isDone(*goal, SimulatorProbe(m_simulator), m_suite.statuses());
        if (!holds) return fail("the goal cannot be reached: " + holds.error().text.english);
        if (*holds) return fail("the goal already holds when the task begins");
    }

    // Without a student, the next steps are the solution and then the goal.
    return m_lesson.waitForStudentAt(Stage::Task) ? attemptGoal(*goal) : Progress::Done;
}

/// Attempts a task without a goal.
ScenarioRunner::Progress ScenarioRunner::attemptCommands() {
    if (const auto error = m_lesson.resolveTask(remaining(), m_evaluator.bindings(), m_simulator).failure())
        return fail(error->message());

    const LessonProgress::RemainingSteps solution = solutionOf(remaining());
    const bool hasStudent = m_lesson.waitForStudentAt(Stage::Task);
    const bool hasOwnCommands = repeatOwnCommands();
    if (hasStudent) {
        if (m_lesson.waitForTask(m_simulator)) return Progress::Waiting;
    } else if (hasOwnCommands) {
        for (const command::Command& command : m_lesson.remainingCommands(m_simulator))
            if (!execute(command::format(command))) return Progress::Done;
    } else {
        for (const ScenarioStep& step : solution)
            if (!execute(std::get<RunCommand>(step.action).text)) return Progress::Done;
        if (!m_lesson.remainingCommands(m_simulator).empty())
            return fail("running the task's commands did not complete the task");
    }
    skipSteps(solution.size());
    return Progress::Done;
}

bool ScenarioRunner::repeatOwnCommands() {
    bool hasExecuted = false;
    for (const std::string& text : m_lesson.takeOwnCommands()) {
        // The lesson's file may have changed since the commands were stored.
        const auto command = command::parse(text);
        if (!command || !m_lesson.advancesTask(resolveSelectors(*command, m_simulator), m_simulator)) continue;

        const Result<void> result = tryToExecute(*command, trace::CommandSource::User);
        hasExecuted = hasExecuted || result.ok();
    }
    return hasExecuted;
}

/// Waits for the student, or for the moves that are being played, to reach the goal.
ScenarioRunner::Progress ScenarioRunner::attemptGoal(const ReachGoal& goal) {
    playDueMoves();

    const auto isReached = m_evaluator.isDone(goal, SimulatorProbe(m_simulator), m_suite.statuses());
    const bool isPlaying = !m_movesToPlay.empty();
    if (!isReached && !isPlaying) m_lesson.setAttempt(Attempt::Impossible);
    if (!isReached || !*isReached) return Progress::Waiting;

    m_movesToPlay.clear();
    m_moveGate = MoveGate::Idle;
    m_lesson.onGoalReached(m_simulator.now());
    skipSteps(solutionOf(remaining()).size() + 1);
    return Progress::Done;
}

ScenarioRunner::Progress ScenarioRunner::attempt(const ReachGoal& s) {
    const Progress progress = attempt<ReachGoal>(s);
    if (progress == Progress::Waiting || m_failure) return progress;

    m_transcript.addLine(m_simulator.now(), "goal reached");
    m_lesson.onGoalReached(m_simulator.now());
    return Progress::Done;
}

void ScenarioRunner::playDueMoves() {
    // With other rules, the number of events differs, and only the time is meaningful.
    const auto isDue = [this](const LessonMove& move) {
        const bool hasEarlierEvent = m_simulator.nextEventAt().value_or(VirtualTime::never()) <= move.time;
        return m_simulator.now() >= move.time &&
               (m_simulator.handledEventCount() >= move.eventCount || !hasEarlierEvent);
    };

    while (!m_movesToPlay.empty() && isDue(m_movesToPlay.front())) {
        if (m_movesToPlay.front().isCounted && !passMoveGate()) return;

        const std::string text = std::move(m_movesToPlay.front().command);
        m_movesToPlay.pop_front();

        if (text == SettleMove) {
            settle();
        } else if (const auto parsed = command::parse(text)) {
            command::Command command = *parsed;
            // With other rules, the same message may have another record number.
            const bool isRejected = !tryToExecute(command, trace::CommandSource::User);
            if (isRejected && forgetRecordNumber(command)) (void)tryToExecute(command, trace::CommandSource::User);
        }
        if (m_movesToPlay.empty()) m_lesson.setAttempt(Attempt::Missed);
    }
}

bool ScenarioRunner::passMoveGate() {
    if (!m_holdsMoves || lessonPosition().attempt != Attempt::Playing) return true;

    const bool isReleased = m_moveGate == MoveGate::Released;
    m_moveGate = isReleased ? MoveGate::Idle : MoveGate::Holding;
    return isReleased;
}

void ScenarioRunner::releaseMove() {
    m_moveGate = MoveGate::Released;
    runSteps();
}

std::optional<VirtualTime> ScenarioRunner::nextMoveTime() const {
    if (m_movesToPlay.empty()) return std::nullopt;
    return m_movesToPlay.front().time;
}

void ScenarioRunner::addMove(const command::Command& resolved) {
    if (!m_lesson.recordsMoves()) return;
    // The connections of external clients cannot be repeated.
    if (isOneOf<command::OpenClientConnection, command::SendClientBytes, command::CloseClientConnection,
                command::NameClient>(resolved))
        return;

    m_lesson.addMove({.time = m_simulator.now(),
                      .eventCount = m_simulator.handledEventCount(),
                      .command = command::formatRedacted(resolved),
                      .isCounted = !isOneOf<command::StartClient>(resolved),
                      .startsClient = isOneOf<command::StartClient>(resolved)});
}

ScenarioRunner::Progress ScenarioRunner::attempt(const ShowExplanation& s) {
    m_lesson.onExplanation();
    m_transcript.addLine(m_simulator.now(), "explanation: " + s.text.text);
    return m_lesson.waitForStudentAt(Stage::Explanation) ? Progress::Waiting : Progress::Done;
}

void ScenarioRunner::startLesson(std::size_t page, CommandsByPage ownCommands) {
    m_lesson.start(page, std::move(ownCommands));
    skipToStudent();
}

/// Runs until the lesson needs the student, or to its end. The trace size is limited because the caller cannot drain
/// the trace in the meantime.
void ScenarioRunner::skipToStudent() {
    const bool isRestoring = !m_movesToPlay.empty();
    TraceLimit outer = m_traceLimit;
    setTraceLimit(MaxSkippedRecords, isRestoring ? "for the earlier moves" : "for the steps before a question");

    runSteps();
    const auto needsStudent = [this] { return lessonPosition().stage != Stage::Playing && m_movesToPlay.empty(); };
    while (!finished() && !isPaused() && !needsStudent() && waitForEvent(currentDeadline(), VirtualTime::never()))
        runSteps();
    m_traceLimit = std::move(outer);
}

void ScenarioRunner::continueLesson() {
    const LessonPosition::Stage before = lessonPosition().stage;
    if (before != Stage::Question && before != Stage::Explanation) return;
    finishStep();
    if (before == Stage::Explanation) skipToStudent();
}

void ScenarioRunner::skipQuestionFor(const command::Command& command) {
    if (lessonPosition().stage != Stage::Question) return;

    ScenarioRunner skipped = *this;
    skipped.continueLesson();
    skipped.runSteps();
    if (skipped.lessonPosition().stage != Stage::Task) return;

    // The window switches to manual delivery only when the student answers.
    if (std::get<AssignTask>(skipped.remaining().front().action).options.isManual) return;
    if (skipped.isUnplanned(resolveSelectors(command, skipped.m_simulator))) return;
    if (!skipped.m_simulator.execute(command, trace::CommandSource::User)) return;

    continueLesson();
    runSteps();
}

void ScenarioRunner::completeTaskForStudent() {
    if (finished() || lessonPosition().stage != Stage::Task) return;
    if (goalOf(remaining())) {
        m_movesToPlay.clear();
        m_lesson.setAttempt(Attempt::Playing);
        return finishStep();
    }

    const std::vector<std::string> commands = lessonPosition().taskCommands;
    if (!std::ranges::all_of(commands, [this](const std::string& text) { return execute(text); })) return;
    skipSteps(solutionOf(remaining()).size());
    finishStep();
}

void ScenarioRunner::playMoves(const std::vector<LessonMove>& moves) {
    skipToStudent();
    if (finished() || lessonPosition().stage != Stage::Task || !goalOf(remaining()) || moves.empty()) return;

    m_movesToPlay.assign(moves.begin(), moves.end());
    m_lesson.setAttempt(Attempt::Playing);
    runSteps();
}

void ScenarioRunner::restoreMoves(const std::vector<LessonMove>& moves) {
    playMoves(moves);
    skipToStudent();
    if (lessonPosition().attempt == Attempt::Missed) m_lesson.setAttempt(Attempt::Open);
}

void ScenarioRunner::onUserSettled(const ExecutedCommand& before) {
    collectTrace();
    m_lesson.addMove({before.executionTime, before.handledEventCount, std::string(SettleMove)});
    if (lessonPosition().stage == Stage::Task && !isPaused()) runSteps();
}

void ScenarioRunner::onUserCommand(const command::Command& command) {
    m_evaluator.onCommand(command);
    m_lesson.onCommand(command);
    addMove(command);
    if (finished()) return;
    if (!m_lesson.hasStudent()) {
        // The command may have caused the awaited event, and the next command would replace its records.
        if (m_started && isOneOf<WaitForEvent, WaitForClient>(m_scenario.steps[m_next].action)) runSteps();
        return;
    }
    if (lessonPosition().stage != Stage::Task) return;

    if (goalOf(remaining())) {
        if (const auto* request = std::get_if<command::ClientRequest>(&command))
            m_evaluator.ignoreLastRequest(request->client);
        runSteps();
    } else if (!m_lesson.waitForTask(m_simulator)) {
        skipSteps(solutionOf(remaining()).size());
        finishStep();
    }
}

ScenarioOutcome run(const Scenario& scenario) {
    ScenarioRunner runner(scenario);
    runner.run();
    ScenarioOutcome out;
    out.exitCode = runner.report().exitCode();
    out.transcript = runner.transcript();
    trace::StreamWriter(out.trace, runner.simulator().ensembleSettings()).write(runner.takeBatch());
    out.failure = runner.failure();
    out.checkerStatuses = runner.report().checkerStatuses;
    out.endTime = runner.simulator().now();
    return out;
}

}  // namespace qs::scenario
