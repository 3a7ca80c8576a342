// Runs a scenario on a Lab while the checks observe its trace: step by step for the window, or as a whole for the
// command line and the tests. The runner tries a step when it begins and again after every event of the Lab, until the
// step succeeds or its time limit is over.
#pragma once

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

/// One command of a run, or a text for the audience, and its place in the run. The configuration and all executed
/// commands reproduce the run.
struct ExecutedCommand {
    VirtualTime at;
    std::uint64_t events = 0;            ///< events handled before the command
    bool hasSimultaneousEvents = false;  ///< other events due at the time `at` had not been handled yet
    trace::CommandSource source = trace::CommandSource::Scenario;
    command::Command command;
    bool settles = false;          ///< the Lab settled (sim::Simulator::settle()); `command` does not count
    BilingualText narration = {};  ///< text for the audience; `command` does not count. Empty: a command
};
/// The ExecutedCommand for a command that is about to be executed on `lab`.
ExecutedCommand makeExecutedCommand(const sim::Simulator& simulator, const command::Command& command,
                                    trace::CommandSource source);

class Runner {
public:
    /// Content of the transcript. Sayings: the lines of the scenario itself. Transcript: also violations and notable
    /// trace records.
    enum class TranscriptMode { Full, Narration };

    explicit Runner(Scenario scenario, TranscriptMode transcriptMode = TranscriptMode::Full);

    /// Fails the current step as soon as the trace has grown by more than `records` from now on. Callers that keep the
    /// whole trace in memory need this. `purpose` completes the error message, for example "for a screenshot".
    void limitTrace(std::uint64_t records, std::string purpose);
    /// Describes the exceeded limit on trace records, messages in flight or pending requests. Returns nullopt if the
    /// run is within all limits.
    std::optional<std::string> exceededLimit() const;
    /// Calls `isCanceled` after every event and command, and ends the run with a failure as soon as it returns true.
    void cancelWhen(std::function<bool()> isCanceled) { m_isCanceled = std::move(isCanceled); }

    /// Runs steps and events up to and including `until`. After the last step the events of the Lab go on, unless
    /// `until` is never(). Stops at a step that fails, and when a limit is exceeded.
    void runUntil(VirtualTime until);
    /// Whether all steps are done, or one has failed.
    bool finished() const { return m_next >= m_scenario.steps.size() || m_failure.has_value(); }
    /// Handles one event, then takes all steps that are possible. If no event comes before the time limit of the
    /// current step, the clock advances to that limit instead. The first call only takes steps. Returns false if there
    /// is nothing to do.
    bool step();
    /// Time at which step() does its next work; nullopt: nothing is left to do.
    std::optional<VirtualTime> nextAt() const;
    /// On: the runner stands after each text, before the next step that says or does something, until markRead() is
    /// called. It then handles no event, and time stands. Off, as at the start: texts hold nothing up.
    void setPauseOnNarration(bool on);
    /// The text for which the runner stands or will stand; null: there is none.
    const BilingualText* unreadNarration() const;
    void markRead() { m_unreadNarration.reset(); }
    /// Whether the next step waits for markRead(). Only then does nextAt() leave out what is pending.
    bool isPaused() const;
    /// Gives the lesson a pupil: plays up to the question of this page, and waits from there on at each question, task
    /// and explanation. While it waits, time stands. Requires: the run has not begun, and 1 <= page <= number of pages.
    void startLesson(std::size_t page);
    const LessonPosition& lessonPosition() const { return m_lesson.lessonPosition(); }
    /// The pupil has made a guess, or has read the explanation. What stands before the next question is played at once.
    void continueLesson();
    /// Does what is missing of the task for the pupil. A command that is impossible ends the lesson.
    void doTask();
    /// To be called after each command that was executed on simulator() directly, as resolveSelectors() returned it
    /// before. It may do the task. A fault that is no part of it ends the lesson, as its explanation could be false.
    void onUserCommand(const command::Command& command);
    /// Runs the scenario to its end.
    void run() { runUntil(VirtualTime::never()); }

    /// Reason why a step failed; nullopt if none has. The place is "file:line" of the step, or "step N" if the scenario
    /// has no file.
    const std::optional<Error>& failure() const { return m_failure; }
    const sim::Simulator& simulator() const { return m_simulator; }
    /// The ensemble, for commands outside the scenario between two calls of the runner.
    sim::Simulator& simulator() { return m_simulator; }
    /// Hands over the ensemble and its checks, which can go on without the scenario. The runner must not be used
    /// afterwards.
    std::pair<sim::Simulator, check::Suite> release() && { return {std::move(m_simulator), std::move(m_suite)}; }
    const Scenario& scenario() const { return m_scenario; }
    /// Commands that the scenario has executed since the last call, and its texts, with the reason of a failure.
    std::vector<ExecutedCommand> takeCommands() { return std::exchange(m_commands, {}); }
    /// Returns the responses to simulated clients since the last call, for display. After the first 16 MiB, an ellipsis
    /// replaces the data and the child names, so memory stays bounded when the caller cannot take them in between.
    std::vector<client::NamedResponse> takeResponses();
    /// Processes the trace records of commands that were executed on simulator() directly.
    void collect();
    /// Trace records, findings, sayings and the state of all checks since the last call.
    trace::Batch takeBatch();
    /// The whole transcript since the start of the run.
    const std::string& transcript() const { return m_transcript.text(); }
    /// The result of the run so far.
    Report report() const;

private:
    enum class Progress { Done, Waiting };
    struct TraceLimit {
        std::uint64_t fromSeq = 0;
        std::uint64_t records = UINT64_MAX;
        std::string purpose = {};
    };

    LessonProgress::Remaining remaining() const {
        return {m_scenario.steps.begin() + static_cast<std::ptrdiff_t>(m_next), m_scenario.steps.end()};
    }
    void skipToQuestion();
    bool waitForEvent(VirtualTime deadline, VirtualTime until);
    void runSteps();
    void stepSimulator();
    /// Ends the run with a failure of the current step. Always returns Progress::Done.
    Progress fail(std::string text);
    void narrate(const BilingualText& text);
    VirtualTime deadlineOf(const Action& action) const;
    bool execute(const std::string& text);
    void onCommandExecuted(const command::Command& done);
    void finishStep();
    void resolveNodesBefore();

    Progress attempt(const Delay& s);
    Progress attempt(const Do& s);
    Progress attempt(const HandleEvents& s);
    Progress attempt(const By& s);
    Progress attempt(const Say& s);
    Progress attempt(const Ask& s);
    Progress attempt(const Task& s);
    Progress attempt(const Explain& s);
    /// Handles the steps that wait for a condition, which m_evaluator evaluates.
    template <class S>
    Progress attempt(const S&);

    Scenario m_scenario;
    sim::Simulator m_simulator;
    check::Suite m_suite;
    StepEvaluator m_evaluator;
    TranscriptMode m_transcriptMode;
    Transcript m_transcript;
    std::size_t m_next = 0;
    bool m_pauseOnNarration = false;
    std::optional<std::size_t> m_unreadNarration;  ///< the Say step whose text is unreadNarration()
    VirtualTime m_stepStart;                       ///< time at which the current step was first tried
    std::uint64_t m_stepStartEvents = 0;           ///< events handled before the current step was first tried
    bool m_started = false;                        ///< the current step was tried at least once
    trace::CommandSource m_source = trace::CommandSource::Scenario;
    std::vector<ExecutedCommand> m_commands;
    std::vector<client::NamedResponse> m_responses;
    std::size_t m_responseBytes = 0;  ///< The payload of all responses since the last takeResponses().
    std::uint64_t m_lastSeq = 0;
    TraceLimit m_traceLimit;
    std::function<bool()> m_isCanceled;
    trace::Batch m_pending;
    std::optional<Error> m_failure;
    LessonProgress m_lesson;
};

/// Result of a whole run of a scenario without branches.
struct Outcome {
    int exitCode = 0;
    std::string transcript;
    std::string trace;  ///< the trace in the format of engine/trace/stream/stream_writer.h
    std::optional<Error> failure;
    std::vector<trace::CheckerStatus> checks;
    VirtualTime end;
};
Outcome run(const Scenario& scenario);

}  // namespace qs::scenario
