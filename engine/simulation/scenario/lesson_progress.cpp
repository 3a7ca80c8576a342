#include "engine/simulation/scenario/lesson_progress.h"

#include <algorithm>

namespace qs::scenario {

namespace {

/// Returns the first step of this kind, or steps.end().
template <class Kind>
auto firstOf(LessonProgress::RemainingSteps steps) {
    return std::ranges::find_if(steps,
                                [](const ScenarioStep& step) { return std::holds_alternative<Kind>(step.action); });
}

}  // namespace

void LessonProgress::beginPage() {
    ++m_position.pageNumber;
    m_taskTracker.clear();
    m_task.clear();
}

Result<void> LessonProgress::resolveTask(const AssignTask& task, const command::NodeBindings& names,
                                         const simulator::Simulator& simulator) {
    if (!m_task.empty()) return {};
    for (const std::string& text : task.commands) {
        const auto command = command::parse(text, names);
        if (!command) {
            m_task.clear();
            return Error{text, command.error().message()};
        }
        m_task.push_back(resolveSelectors(*command, simulator));
    }
    return {};
}

bool LessonProgress::waitForStudentAt(Stage stage) {
    // A student who starts after the last page sees only the recap.
    const bool waits = stage == Stage::Finished ? m_firstPage != 0 : hasStudent();
    if (waits) m_position.stage = stage;
    return waits;
}

bool LessonProgress::waitForTask(const simulator::Simulator& simulator) {
    m_position.taskCommands.clear();
    for (const command::Command& command : remainingCommands(simulator))
        m_position.taskCommands.push_back(command::format(command));
    return !m_position.taskCommands.empty() && waitForStudentAt(Stage::Task);
}

void LessonProgress::onCommand(const command::Command& command) {
    // Outside a lesson page, track only client starts, because a saved run may have millions of commands.
    if (m_position.pageNumber > 0 || std::holds_alternative<command::StartClient>(command)) m_taskTracker.add(command);
}

bool LessonProgress::isTaskUnknown(RemainingSteps steps) const {
    return m_task.empty() && firstOf<AssignTask>(steps) < firstOf<ShowExplanation>(steps);
}

bool LessonProgress::isOffTask(const command::Command& command, RemainingSteps steps,
                               const simulator::Simulator& simulator) const {
    if (!hasStudent() || m_position.stage == Stage::Explanation || !changesData(command)) return false;
    if (isTaskUnknown(steps) || firstOf<ShowExplanation>(steps) == steps.end()) return false;
    TaskTracker after = m_taskTracker;
    after.add(command);
    return after.remainingCommands(m_task, simulator) == remainingCommands(simulator);
}

bool LessonProgress::allowsCommand(const command::Command& command, RemainingSteps steps) {
    if (m_position.stage == Stage::Explanation) {
        m_hasDiverged = m_hasDiverged || isFault(command) || changesData(command);
        return true;
    }
    return isTaskUnknown(steps) || !isUnrelatedFault(command, m_task);
}

bool LessonProgress::leavePage(RemainingSteps steps) {
    if (!m_hasDiverged || firstOf<ShowExplanation>(steps) == steps.end()) return true;
    ++m_position.pageNumber;  // Advance anyway, so that the student can replay the lesson up to the new page.
    return false;
}

void LessonProgress::onFailure(RemainingSteps steps) {
    if (m_firstPage != 0)
        m_position = {m_position.pageNumber,
                      firstOf<ShowExplanation>(steps) != steps.end() ? Stage::Failed : Stage::Finished};
}

}  // namespace qs::scenario
