// The Lab that an ensemble drives, with its checks and the log of every command it executed. A scenario may play in the
// Lab, which goes on after the scenario has ended. The class knows no wall clock.
#pragma once

#include <optional>
#include <vector>

#include "app/backend/simulator/command_log.h"
#include "engine/simulation/scenario/runner.h"

namespace qs::app {

class SimulatorRun {
public:
    explicit SimulatorRun(const sim::SimulatorConfig& config);
    /// Requires: the scenario has no branches (scenario::futures). QThread::requestInterruption() on the calling
    /// thread cancels the scenario.
    explicit SimulatorRun(const scenario::Scenario& scenario);
    SimulatorRun(SimulatorRun&&) = default;

    sim::Simulator& simulator() { return m_runner ? m_runner->simulator() : *m_simulator; }
    const sim::Simulator& simulator() const { return m_runner ? std::as_const(*m_runner).simulator() : *m_simulator; }
    /// True: the scenario has steps left, and none has failed.
    bool playing() const { return m_runner.has_value(); }

    /// The same as in scenario::Runner: the scenario stands after each of its texts until it is read.
    void setPauseAtCaptions(bool on);
    const BilingualText* unreadCaption() const { return m_runner ? m_runner->unreadNarration() : nullptr; }
    void markRead();
    bool isPausedAtCaption() const { return m_runner && m_runner->isPaused(); }
    /// Plays the scenario at once up to its first leader or its first text, whatever comes first. An election at the
    /// beginning is news only to a scenario that says something before it.
    void skipFirstElection();
    /// Limits the trace of a saved run that is replayed at full speed, because the window keeps all of it. Requires:
    /// playing().
    void limitReplay();
    /// The reason for which a step of the scenario failed, which ended it; none: no step has failed.
    const std::optional<Error>& failure() const { return m_failure; }
    /// How the scenario has ended; none: it still plays, or there is none.
    const std::optional<scenario::Report>& report() const { return m_report; }
    /// Whether the scenario ended early because the user has taken over. It ends with the first command of the user to
    /// nodes, links or timers, and with a step that fails after the user's clients have asked for something. A lesson
    /// has its own rules.
    bool isInterrupted() const { return m_isInterrupted; }

    /// The same as in scenario::Runner, for a scenario that is a lesson.
    void startLesson(std::size_t page);
    const LessonPosition& lessonPosition() const { return m_runner ? m_runner->lessonPosition() : m_lessonPosition; }
    void continueLesson();
    void performTask();

    /// Virtual time of the Lab's next event or of the scenario's next step; none: nothing is pending.
    std::optional<VirtualTime> nextAt() const;
    /// Handles everything up to and including `until`. Requires: until >= simulator().now().
    void runUntil(VirtualTime until);
    /// Handles one event; while a scenario plays, does what scenario::Runner::step() does. False: nothing is pending.
    bool step();
    /// Whether a replica will receive a message by `latest`, without routine ones (sim::Activity). Looks ahead in a
    /// copy, which costs more while a scenario plays.
    bool deliversBy(VirtualTime latest) const;
    /// Executes and logs a command that is not the scenario's.
    Result<Text> execute(const command::Command& command, trace::CommandSource source, bool keepAlive);

    /// Logs a sentence for the audience, as `say` in a scenario is logged.
    void logCaption(const std::string& caption);
    /// Lets the Lab settle, and logs it. Returns false if nothing was to be finished.
    bool settle();

    /// The trace since the last call, with the findings of the checks.
    trace::Batch takeBatch();
    std::vector<client::NamedResponse> takeResponses();
    /// The names that the user or the scenario has given to outside clients since the last call.
    std::vector<command::NameClient> takeRenames();

    /// All commands executed so far, including those of the scenario.
    CommandLog& log();
    /// The present place in the run, to be passed to CommandLog::text() as `end`.
    scenario::ExecutedCommand end() const { return scenario::makeExecutedCommand(simulator(), command::HealAll{}, {}); }

private:
    void takeCommands();
    void recordRename(const command::Command& command, trace::CommandSource source);
    void checkScenarioEnd();
    void releaseRunner();

    /// Plays the scenario. Set until the scenario has ended; after that, or without a scenario, m_simulator and m_suite
    /// are set instead.
    std::optional<scenario::Runner> m_runner;
    std::optional<sim::Simulator> m_simulator;
    std::optional<check::Suite> m_suite;
    CommandLog m_log;
    LessonPosition m_lessonPosition;  ///< place of the lesson at its end
    trace::Batch m_batch;             ///< last batch of m_runner, not taken yet
    std::vector<client::NamedResponse> m_responses;
    std::vector<command::NameClient> m_renames;
    std::optional<Error> m_failure;
    std::optional<scenario::Report> m_report;
    bool m_isLesson = false;        ///< startLesson() was called
    bool m_hasUserCommand = false;  ///< the user has given a command while the scenario played
    bool m_isInterrupted = false;
};

/// The highest number of an outside connection in the scenario's commands; none: no such connection.
ConnectionId lastExternalConnection(const scenario::Scenario& scenario);
/// Appends `from` to `to`. Requires: `from` is the part of the trace that follows `to`.
void append(trace::Batch& to, trace::Batch from);

}  // namespace qs::app
