// Tracks a student's progress through a lesson: the current page, what the lesson is waiting for, and whether the
// page's task is done. In an unattended run, the lesson never waits and the runner performs the tasks itself.
#pragma once

#include <optional>
#include <span>

#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/scenario/task_tracker.h"

namespace qs::scenario {

class LessonProgress {
public:
    using Stage = LessonPosition::Stage;
    /// The current step and all later steps.
    using RemainingSteps = std::span<const ScenarioStep>;

    /// Sets the first page on which the lesson waits for the student, and what the student did in an earlier run.
    void start(std::size_t firstPage, CommandsByPage ownCommands);
    bool hasStudent() const { return m_firstPage != 0 && m_position.pageNumber >= m_firstPage; }
    const LessonPosition& lessonPosition() const { return m_position; }

    /// Call this at each question and task. It starts a page unless one is open. `steps` start with that step.
    void enterPage(RemainingSteps steps);
    void onExplanation() { m_isPageOpen = false; }

    // --- Tasks with a goal

    /// Starts to record moves. Returns false if the attempt has already begun.
    bool beginAttempt();
    void setAttempt(LessonPosition::Attempt attempt) { m_position.attempt = attempt; }
    /// Whether a task is open, so that addMove() has an effect.
    bool recordsMoves() const;
    void addMove(LessonMove move);
    void onGoalReached(VirtualTime now);

    // --- Tasks without a goal

    /// Resolves the node selectors in the task's commands, once per page. Returns an error if a command uses a node
    /// name that is not bound yet. `steps` start with the task.
    Result<void> resolveTask(RemainingSteps steps, const command::NodeBindings& names,
                             const simulator::Simulator& simulator);
    /// Returns the commands of the task that are not done yet.
    std::vector<command::Command> remainingCommands(const simulator::Simulator& simulator) const {
        return m_taskTracker.remainingCommands(m_task, simulator);
    }
    /// Returns the commands with which the student has done this page's task in an earlier run, at most once.
    std::vector<std::string> takeOwnCommands();
    /// Returns true if the command is a part of the task, or starts a client for one. Its selectors must be resolved.
    bool advancesTask(const command::Command& command, const simulator::Simulator& simulator) const;
    /// Enters `stage` and returns true if a student is taking the lesson. Returns false in an unattended run.
    bool waitForStudentAt(Stage stage);
    /// Like waitForStudentAt(Stage::Task), but returns false if the task is done.
    bool waitForTask(const simulator::Simulator& simulator);
    void resume();

    /// Returns true if the lesson's texts may no longer hold after this command of the student. Only the moves that an
    /// open task asks for or allows are planned. The command's selectors must be resolved.
    bool isUnplanned(const command::Command& command, const simulator::Simulator& simulator) const;
    /// Call this for every executed command, with its selectors resolved before execution.
    void onCommand(const command::Command& command);
    void onFailure(RemainingSteps steps);

private:
    std::size_t m_firstPage = 0;  ///< The first page that waits for the student, or 0 in an unattended run.
    LessonPosition m_position;
    bool m_isPageOpen = false;
    std::optional<TaskOptions> m_goalOptions;  ///< Set if the task of this page has a goal.
    std::vector<command::Command> m_task;      ///< Empty until resolveTask() has succeeded on this page.
    CommandsByPage m_ownCommands;
    TaskTracker m_taskTracker;
};

}  // namespace qs::scenario
