// Tracks a student's progress through a lesson: the current page, what the lesson is waiting for, and whether the
// page's task is done. Without a student, the lesson never waits and the runner performs the tasks itself.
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
    using Remaining = std::span<const Step>;

    /// The student follows the lesson from this page on.
    void setFirstPage(std::size_t page) { m_firstPage = page; }
    bool hasStudent() const { return m_firstPage != 0 && m_position.page >= m_firstPage; }
    const LessonPosition& lessonPosition() const { return m_position; }

    void beginPage();
    /// Resolves the task's commands with resolveSelectors(), once per page. Fails if a name in them is not bound yet.
    std::optional<Error> resolveTask(const Task& task, const command::Bindings& names, const sim::Simulator& simulator);
    /// Returns the commands of the task that are not done yet.
    std::vector<command::Command> remainingCommands(const sim::Simulator& simulator) const {
        return m_taskTracker.remaining(m_task, simulator);
    }
    /// Enters the stage and returns true if there is a student.
    bool waitAt(Stage stage);
    /// Like waitAt(Stage::Task), but returns false if the task is done.
    bool waitForTask(const sim::Simulator& simulator);
    void resume() { m_position = {m_position.page}; }

    /// Call this for every executed command, with its selectors resolved before execution.
    void onCommand(const command::Command& command);
    /// Returns false if the student's command is a fault that would invalidate the explanation of this page.
    bool allows(const command::Command& command, Remaining steps);
    /// Returns false, and moves to the next page, if a fault after the explanation has invalidated that page.
    bool leavePage(Remaining steps);
    void onFailure(Remaining steps);

private:
    std::size_t m_firstPage = 0;  ///< 0 if there is no student.
    LessonPosition m_position;
    std::vector<command::Command> m_task;  ///< Empty until resolveTask() has succeeded on this page.
    bool m_hasUnexpectedFault = false;     ///< The student injected a fault after an explanation.
    TaskTracker m_taskTracker;
};

}  // namespace qs::scenario
