// A simulation together with its invariant checkers and its command log. It can play a scenario, and keeps running
// after the scenario ends. It never reads a real-time clock.
#pragma once

#include <optional>
#include <vector>

#include "app/backend/simulator/command_log.h"
#include "app/common/attempt_start.h"
#include "app/common/history_extent.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::backend {

class SimulatorRun {
public:
    struct Checkpoint {
        scenario::RunnerCheckpoint state;
        CommandLog::Mark log;
    };

    explicit SimulatorRun(const simulator::SimulatorConfig& config);
    /// The scenario must have no branches. With `end`, it ends there, as described in BranchControl::rewindTo().
    /// Calling QThread::requestInterruption() on the current thread cancels the scenario.
    explicit SimulatorRun(const scenario::Scenario& scenario, const std::optional<Cursor>& end = {});
    /// Like the previous constructor, but skips everything before `start`. `scenario`, `start` and `log` are the
    /// toScenario(), checkpoint() and commandLog() of one run. Requires: `start` precedes the record of `end`.
    SimulatorRun(const scenario::Scenario& scenario, const Cursor& end, const Checkpoint& start, CommandLog log);
    SimulatorRun(SimulatorRun&&) = default;

    /// The end of the scenario moves the simulator, so do not keep the reference while the run advances.
    simulator::Simulator& simulator() { return m_runner ? m_runner->simulator() : *m_simulator; }
    const simulator::Simulator& simulator() const {
        return m_runner ? std::as_const(*m_runner).simulator() : *m_simulator;
    }
    /// Returns true if the scenario has steps left and no step has failed.
    bool isPlayingScenario() const { return m_runner.has_value(); }

    /// Sets whether the scenario pauses after each caption until markCaptionRead() is called.
    void setPauseAtCaptions(bool on);
    const BilingualText* unreadCaption() const { return m_runner ? m_runner->unreadNarration() : nullptr; }
    void markCaptionRead();
    bool isPausedAtCaption() const { return m_runner && m_runner->isPaused(); }
    /// Fast-forwards the scenario until a leader is elected or a caption appears. The initial election is shown only if
    /// a caption introduces it.
    void skipFirstElection();
    /// Limits the trace size of a saved run that is replayed at full speed, because the GUI keeps the whole trace in
    /// memory. A scenario must be playing.
    void limitReplayTraceSize();
    /// Returns the error of the step that ended the scenario, or nullopt if no step has failed.
    const std::optional<Error>& failure() const { return m_failure; }
    /// Returns the scenario's result once, after the scenario has ended.
    std::optional<scenario::ScenarioReport> takeReport() { return std::exchange(m_report, std::nullopt); }
    /// Returns true if the scenario ended early because the user intervened. This happens if a user command affects
    /// nodes, links or timers, or if a step fails after the user has issued a client command. Lessons are never
    /// interrupted.
    bool isInterrupted() const { return m_isInterrupted; }

    /// Keeps the scenario's state after its last step, so that playSteps() can continue it.
    void setOpenEnded() { m_mode = Mode::OpenEnded; }
    /// Requires: setOpenEnded() was called before the run started.
    void playSteps(const scenario::Scenario& steps);

    /// Starts the scenario as a lesson. See scenario::ScenarioRunner.
    void startLesson(std::size_t page, const AttemptStart& attempt = {});
    const LessonPosition& lessonPosition() const { return m_runner ? m_runner->lessonPosition() : m_lessonPosition; }
    void continueLesson();
    void performTask();
    bool isPlayingLesson() const { return m_runner && m_mode == Mode::Lesson; }
    /// Ends the lesson if the simulation is waiting for the student. Returns false otherwise. An unplanned command of
    /// the user also ends the lesson.
    bool leaveWaitingLesson();
    /// Returns the run up to the moment at which the user left the lesson, once.
    std::optional<scenario::Scenario> takeLeftRun() { return std::exchange(m_leftRun, std::nullopt); }
    /// Whether a move that the student is watching waits for releaseMove().
    bool isHoldingMove() const { return m_runner && m_runner->isHoldingMove(); }
    void releaseMove();
    /// Returns the time of the next move of an attempt that is being replayed, or nullopt if there is none.
    std::optional<VirtualTime> nextMoveTime() const { return m_runner ? m_runner->nextMoveTime() : std::nullopt; }

    /// Returns the virtual time of the next event or scenario step, or nullopt if nothing is pending.
    std::optional<VirtualTime> nextEventTime() const;
    bool hasEventBy(VirtualTime time) const { return nextEventTime().value_or(VirtualTime::never()) <= time; }
    /// Executes everything up to and including `until`, which must not be in the past.
    void runUntil(VirtualTime until);
    /// Executes one event, or calls scenario::ScenarioRunner::step() while a scenario is playing. Returns false if
    /// nothing is pending.
    bool step();
    /// Returns true if a replica will receive a non-routine message (see simulator::SimulatorActivity) by `latest`.
    /// Runs ahead on a copy of the simulation, which is more expensive while a scenario is playing.
    bool willDeliverMessageBy(VirtualTime latest) const;
    /// Executes and logs a command that does not come from the scenario. `keepAlive` marks a ping of the gateway.
    Result<Text> execute(const command::Command& command, trace::CommandSource source, bool keepAlive = false);

    /// Logs a caption, like the scenario step `say`.
    void logCaption(const std::string& caption);
    /// Completes all pending work except message deliveries and timers, and logs this as a scenario step. Returns false
    /// if there was no such work.
    bool settle();

    /// Returns the trace since the previous call, including any violations.
    trace::Batch takeBatch();
    std::vector<client::ResponseWithClientName> takeResponses();
    /// Returns the names that the user or the scenario has assigned to external clients since the previous call.
    std::vector<command::NameClient> takeRenames();

    /// All commands executed so far, including those of the scenario.
    CommandLog& commandLog();
    /// Returns the current position in the run, for use as `end` in CommandLog::toScenarioText(). Its command is a
    /// placeholder.
    scenario::ExecutedCommand currentPosition() const {
        return scenario::makeExecutedCommand(simulator(), command::HealAll{}, {});
    }
    /// Returns a scenario that reproduces the run up to now, or an error if the run is too long.
    Result<scenario::Scenario> toScenario();
    /// Copies the state of the run. Requires: nothing has run since takeBatch().
    Checkpoint checkpoint();
    /// Returns the sequence number of the last record that takeBatch() has returned, or 0.
    std::uint64_t lastSeq() const { return m_lastSeq; }

private:
    /// Decides when m_runner hands the simulation over to m_simulator and m_suite. The handover is final.
    enum class Mode {
        Plain,      ///< at the end of the scenario, or when the user changes nodes, links or timers
        Lesson,     ///< at the end of the scenario, or when the user leaves the lesson
        OpenEnded,  ///< never
    };

    void retryTask(const AttemptStart& attempt);
    /// Like toScenario(), but returns the lesson's own steps if the run is too long.
    scenario::Scenario lessonSoFar();
    /// Logs the commands that the scenario has executed. Call this before using m_log or m_renames, to keep their
    /// order.
    void logScenarioCommands();
    void recordRename(const command::Command& command, trace::CommandSource source);
    void checkScenarioEnd();
    void releaseRunner();

    /// Plays the scenario. Empty if there is no scenario or it has ended, in which case m_simulator and m_suite are
    /// set.
    std::optional<scenario::ScenarioRunner> m_runner;
    std::optional<simulator::Simulator> m_simulator;
    std::optional<invariants::CheckerSuite> m_suite;
    CommandLog m_log;
    std::uint64_t m_lastSeq = 0;
    VirtualTime m_scenarioEndTime;    ///< the time to advance to when the scenario ends
    LessonPosition m_lessonPosition;  ///< position at which the lesson ended
    trace::Batch m_batch;             ///< the scenario's final trace batch, kept until takeBatch() returns it
    std::vector<client::ResponseWithClientName> m_responses;
    std::vector<command::NameClient> m_renames;
    std::optional<Error> m_failure;
    std::optional<scenario::ScenarioReport> m_report;
    std::optional<scenario::Scenario> m_leftRun;
    Mode m_mode = Mode::Plain;
    bool m_hasUserCommand = false;  ///< the user issued a command while the scenario was playing
    bool m_isInterrupted = false;
};

/// Returns the highest external connection ID in the scenario's commands, or a null ID if there is none.
ConnectionId lastExternalConnection(const scenario::Scenario& scenario);

}  // namespace qs::backend
