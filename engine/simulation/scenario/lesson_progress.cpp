#include "engine/simulation/scenario/lesson_progress.h"

#include <algorithm>

namespace qs::scenario {

namespace {

/// Returns the first step of this kind, or steps.end().
template <class Kind>
auto firstOf(LessonProgress::Remaining steps) {
    return std::ranges::find_if(steps, [](const Step& step) { return std::holds_alternative<Kind>(step.action); });
}

}  // namespace

void LessonProgress::beginPage() {
    ++m_position.page;
    m_taskTracker.clear();
    m_task.clear();
}

std::optional<Error> LessonProgress::resolveTask(const Task& task, const command::Bindings& names,
                                                 const sim::Simulator& simulator) {
    if (!m_task.empty()) return std::nullopt;
    for (const std::string& text : task.commands) {
        const auto command = command::parse(text, names);
        if (!command) {
            m_task.clear();
            return Error{text, command.error().message()};
        }
        m_task.push_back(resolveSelectors(*command, simulator));
    }
    return std::nullopt;
}

bool LessonProgress::waitAt(Stage stage) {
    if (hasStudent()) m_position.stage = stage;
    return hasStudent();
}

bool LessonProgress::waitForTask(const sim::Simulator& simulator) {
    m_position.task.clear();
    for (const command::Command& command : remainingCommands(simulator))
        m_position.task.push_back(command::format(command));
    return !m_position.task.empty() && waitAt(Stage::Task);
}

void LessonProgress::onCommand(const command::Command& command) {
    // A saved run has no pages and may have millions of commands.
    if (m_position.page > 0 || std::holds_alternative<command::ClientStart>(command)) m_taskTracker.add(command);
}

bool LessonProgress::allows(const command::Command& command, Remaining steps) {
    if (m_position.stage == Stage::Explanation) {
        m_hasUnexpectedFault = m_hasUnexpectedFault || isFault(command);
        return true;
    }
    const bool isTaskUnknown = m_task.empty() && firstOf<Task>(steps) < firstOf<Explain>(steps);
    return isTaskUnknown || !isUnrelatedFault(command, m_task);
}

bool LessonProgress::leavePage(Remaining steps) {
    if (!m_hasUnexpectedFault || firstOf<Explain>(steps) == steps.end()) return true;
    ++m_position.page;  // The student can replay the lesson up to this page.
    return false;
}

void LessonProgress::onFailure(Remaining steps) {
    if (m_firstPage != 0)
        m_position = {m_position.page, firstOf<Explain>(steps) != steps.end() ? Stage::Failed : Stage::Finished};
}

}  // namespace qs::scenario
