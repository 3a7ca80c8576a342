// Runs a scenario in the simulator while the checkers observe the trace. The GUI runs a scenario step by step, whereas
// the command line and tests run it to completion. A step is attempted when it starts and again after every simulator
// event, until it succeeds or times out.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/invariants/checker.h"
#include "engine/simulation/scenario/lesson_progress.h"
#include "engine/simulation/scenario/report.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/scenario/step_evaluator.h"
#include "engine/simulation/scenario/transcript.h"

namespace qs::scenario {

/// A command or caption in a run, with the point at which it occurred. The simulator configuration and the executed
/// commands together reproduce the run.
struct ExecutedCommand {
    VirtualTime executionTime;
    std::uint64_t handledEventCount = 0;  ///< The number of events handled before the command.
    bool hasSimultaneousEvents = false;   ///< True if other events due at the same time were still pending.
    trace::CommandSource source = trace::CommandSource::Scenario;
    command::Command command;
    bool isSettle = false;         ///< This entry is a call to settle(), and `command` is unused.
    BilingualText narration = {};  ///< If not empty, this entry is a narration, and `command` is unused.
};
/// Creates the ExecutedCommand for a command that is about to be executed.
ExecutedCommand makeExecutedCommand(const simulator::Simulator& simulator, const command::Command& command,
                                    trace::CommandSource source);

/// A point from which a runner can continue a scenario. The scenario must consist only of commands, captions and steps
/// that advance the simulation, because the state of expectations and lessons is not saved.
struct RunnerCheckpoint {
    simulator::Simulator simulator;
    invariants::CheckerSuite checkers;
    std::uint64_t lastSeq = 0;          ///< The last trace record before this point.
    std::size_t nextStep = 0;           ///< The index of the first step that is not done.
    std::uint64_t stepStartEvents = 0;  ///< The number of events that had been handled when that step began.
    trace::CommandSource source = trace::CommandSource::Scenario;
};

class ScenarioRunner {
public:
    /// Selects what the transcript includes. Narration includes only the scenario's own lines. Full adds violations and
    /// notable trace records.
    enum class TranscriptMode { Full, Narration };

    /// If the scenario has branches, runs the first one. The scenario ends early after the event or command that
    /// produces the record `endSeq`. With `start`, the trace and the transcript begin there.
    explicit ScenarioRunner(const Scenario& scenario, TranscriptMode transcriptMode = TranscriptMode::Full,
                            std::uint64_t endSeq = UINT64_MAX, const RunnerCheckpoint* start = nullptr);

    /// Limits further growth of the trace to `records` records. Exceeding the limit fails the current step. Use this if
    /// the whole trace is kept in memory. `purpose` completes the error message, for example "for a screenshot".
    void setTraceLimit(std::uint64_t records, std::string purpose);
    /// Describes the exceeded limit on trace records, messages in flight or pending requests. Returns nullopt if the
    /// run is within all limits.
    std::optional<std::string> exceededLimit() const;
    /// Calls `isCanceled` after every event and command, and ends the run with a failure as soon as it returns true.
    void setCancelPredicate(std::function<bool()> isCanceled) { m_isCanceled = std::move(isCanceled); }

    /// Runs steps and events up to and including `until`. After the last step, simulator events continue unless `until`
    /// is never(). Stops when a step fails or a limit is exceeded.
    void runUntil(VirtualTime until);
    /// Whether all steps are done, or one has failed.
    bool finished() const { return m_next >= m_scenario.steps.size() || m_failure || m_lastSeq >= m_endSeq; }
    /// Handles one simulator event, then runs all scenario steps that can proceed. If no event occurs before the
    /// current step's deadline, advances the clock to that deadline instead. The first call runs steps without handling
    /// an event. Returns false if there is nothing to do.
    bool step();
    /// Returns the time of the next step(), or nullopt if there is nothing left to do.
    std::optional<VirtualTime> nextStepTime() const;
    /// If enabled, the simulation pauses before the first narration or command that follows an unread narration. It
    /// resumes when markNarrationRead() is called. Disabled by default.
    void setPauseOnNarration(bool on);
    /// Returns the narration that the user has not marked as read, or null if there is none.
    const BilingualText* unreadNarration() const;
    void markNarrationRead() { m_unreadNarration.reset(); }
    /// Returns true if the runner is waiting for the user. While the runner is paused, nextStepTime() returns nullopt.
    bool isPaused() const;
    /// Starts the lesson for a student. Runs up to the start of `page`, then pauses the simulation at each question,
    /// explanation and task without a goal. The run must not have started, and `page` must be between 1 and the number
    /// of pages. A task without a goal begins with those of its `ownCommands` that still advance it.
    void startLesson(std::size_t page, CommandsByPage ownCommands = {});
    const LessonPosition& lessonPosition() const { return m_lesson.lessonPosition(); }
    /// Continues after the student has answered the question or read the explanation. After an explanation, the steps
    /// up to the next question run immediately.
    void continueLesson();
    /// Completes the task for the student. The lesson fails if a command is rejected. For a task with a goal, this
    /// starts the solution, which is meant for a run without earlier moves.
    void completeTaskForStudent();
    /// Makes the moves of an earlier attempt, each when the run reaches its time. A command that is rejected is
    /// skipped, because the rules may differ from those of that attempt. Does nothing unless a task with a goal is
    /// waiting.
    void playMoves(const std::vector<LessonMove>& moves);
    /// Like playMoves(), but runs to the last move at once, and then lets the student continue.
    void restoreMoves(const std::vector<LessonMove>& moves);
    /// If enabled, the simulation pauses before each move of a solution or an earlier attempt that is being played,
    /// until releaseMove() is called. Disabled by default.
    void setHoldsMoves(bool on) { m_holdsMoves = on; }
    bool isHoldingMove() const { return m_moveGate == MoveGate::Holding; }
    /// Requires: isHoldingMove().
    void releaseMove();
    /// Returns the time of the next move that playMoves() has left, or nullopt if there is none.
    std::optional<VirtualTime> nextMoveTime() const;
    /// Skips the page's question if the student's command is a move of the task that follows it.
    void skipQuestionFor(const command::Command& command);
    /// Returns true if the student's command leaves the lesson. See LessonProgress::isUnplanned().
    bool isUnplanned(const command::Command& command) const {
        return !finished() && m_lesson.isUnplanned(command, m_simulator);
    }
    /// Reports a command that the user executed directly on the simulator. The command's node selectors must have been
    /// resolved before execution. The command may complete the lesson's task. After an unplanned command, the caller
    /// must not continue the lesson.
    void onUserCommand(const command::Command& command);
    /// Reports that the user has called Simulator::settle(). `before` is makeExecutedCommand() just before that call.
    void onUserSettled(const ExecutedCommand& before);

    /// Replaces the remaining steps and clears a failure. Bound names and the simulation are kept.
    void replaceSteps(const Scenario& steps);
    /// Runs the scenario to its end.
    void run() { runUntil(VirtualTime::never()); }

    /// Returns why a step failed, or nullopt if none has. The location is "file:line", or "step N" if the scenario has
    /// no file.
    const std::optional<Error>& failure() const { return m_failure; }
    const simulator::Simulator& simulator() const { return m_simulator; }
    /// Returns the simulator, so that the caller can execute its own commands between steps.
    simulator::Simulator& simulator() { return m_simulator; }
    const invariants::CheckerSuite& checkers() const { return m_suite; }
    const Scenario& scenario() const { return m_scenario; }
    /// Returns the commands and narrations since the last call. A failure message counts as a narration.
    std::vector<ExecutedCommand> takeCommands() { return std::exchange(m_commands, {}); }
    /// Returns the responses to simulated clients since the last call, for display. To bound memory use between calls,
    /// the data and child names of responses beyond the first 16 MiB are replaced by an ellipsis.
    std::vector<client::ResponseWithClientName> takeResponses();
    /// Processes the trace records of commands that were executed on simulator() directly.
    void collectTrace();
    /// Returns the trace records, violations and narrations since the last call, and the status of all checks.
    trace::Batch takeBatch();
    /// The whole transcript since the start of the run.
    const std::string& transcript() const { return m_transcript.text(); }
    /// The result of the run so far.
    ScenarioReport report() const;

private:
    enum class Progress { Done, Waiting };
    enum class MoveGate { Idle, Holding, Released };
    struct TraceLimit {
        std::uint64_t fromSeq = 0;
        std::uint64_t records = UINT64_MAX;
        std::string purpose = {};
    };

    LessonProgress::RemainingSteps remaining() const {
        return {m_scenario.steps.begin() + static_cast<std::ptrdiff_t>(m_next), m_scenario.steps.end()};
    }
    void skipToStudent();
    VirtualTime currentDeadline() const;
    bool waitForEvent(VirtualTime deadline, VirtualTime until);
    void runSteps();
    void stepSimulator();
    /// Ends the run with a failure of the current step. Always returns Progress::Done.
    Progress fail(std::string text);
    void narrate(const BilingualText& text);
    bool execute(const std::string& text);
    Result<void> tryToExecute(const command::Command& command, trace::CommandSource source);
    void settle();
    void addMove(const command::Command& resolved);
    Progress attemptCommands();
    /// Returns true if any command was executed.
    bool repeatOwnCommands();
    Progress attemptGoal(const ReachGoal& goal);
    void playDueMoves();
    /// Returns false if the move that is due must wait for releaseMove().
    bool passMoveGate();
    /// Ends the current task as if `steps` steps after it were done too.
    void skipSteps(std::size_t steps) { m_next += steps; }
    void finishStep();
    void resolveNodesBefore();

    Progress attempt(const DelayStep& s);
    Progress attempt(const RunCommand& s);
    Progress attempt(const HandleEvents& s);
    Progress attempt(const SetCommandSource& s);
    Progress attempt(const ShowCaption& s);
    Progress attempt(const AskQuestion& s);
    Progress attempt(const AssignTask& s);
    Progress attempt(const ReachGoal& s);
    Progress attempt(const ShowExplanation& s);
    /// Handles a step that waits for a condition, by delegating to the step evaluator.
    template <class S>
    Progress attempt(const S&);

    Scenario m_scenario;
    simulator::Simulator m_simulator;
    invariants::CheckerSuite m_suite;
    StepEvaluator m_evaluator;
    TranscriptMode m_transcriptMode;
    Transcript m_transcript;
    std::size_t m_next = 0;
    bool m_pauseOnNarration = false;
    std::optional<std::size_t> m_unreadNarration;  ///< The index of the unread Say step.
    VirtualTime m_stepStart;                       ///< The time at which the current step was first attempted.
    /// The number of events handled before the current step was first attempted.
    std::uint64_t m_stepStartEvents = 0;
    bool m_started = false;  ///< True if the current step has been attempted at least once.
    trace::CommandSource m_source = trace::CommandSource::Scenario;
    std::vector<ExecutedCommand> m_commands;
    std::vector<client::ResponseWithClientName> m_responses;
    std::size_t m_responseBytes = 0;  ///< The payload of all responses since the last takeResponses().
    std::uint64_t m_lastSeq = 0;
    std::uint64_t m_endSeq;
    TraceLimit m_traceLimit;
    std::function<bool()> m_isCanceled;
    trace::Batch m_pending;
    std::optional<Error> m_failure;
    LessonProgress m_lesson;
    std::deque<LessonMove> m_movesToPlay;
    bool m_holdsMoves = false;
    MoveGate m_moveGate = MoveGate::Idle;
};

/// Result of a whole run of a scenario without branches.
struct ScenarioOutcome {
    int exitCode = 0;
    std::string transcript;
    std::string trace;  ///< The trace, in the format described in engine/trace/stream/stream_writer.h.
    std::optional<Error> failure;
    std::vector<trace::CheckerStatus> checkerStatuses;
    VirtualTime endTime;
};
ScenarioOutcome run(const Scenario& scenario);

}  // namespace qs::scenario
