#include "engine/simulation/scenario/lesson_progress.h"

#include <algorithm>

namespace qs::scenario {

namespace {

using Attempt = LessonPosition::Attempt;

/// Returns the first step of this kind, or steps.end().
template <class Kind>
auto firstOf(LessonProgress::RemainingSteps steps) {
    return std::ranges::find_if(steps,
                                [](const ScenarioStep& step) { return std::holds_alternative<Kind>(step.action); });
}

}  // namespace

void LessonProgress::start(std::size_t firstPage, CommandsByPage ownCommands) {
    m_firstPage = firstPage;
    m_ownCommands = std::move(ownCommands);
}

void LessonProgress::enterPage(RemainingSteps steps) {
    if (std::exchange(m_isPageOpen, true)) return;

    m_position = {m_position.pageNumber + 1};
    m_taskTracker.clear();
    m_task.clear();

    const RemainingSteps task{firstOf<AssignTask>(steps), steps.end()};
    const bool hasGoal = task.begin() < firstOf<ShowExplanation>(steps) && goalOf(task);
    m_goalOptions = hasGoal ? std::optional(std::get<AssignTask>(task.front().action).options) : std::nullopt;
}

void LessonProgress::resume() {
    m_position.stage = Stage::Playing;
    m_position.taskCommands.clear();
}

bool LessonProgress::beginAttempt() {
    if (m_position.attempt != Attempt::None) return false;
    m_position.attempt = Attempt::Open;
    return true;
}

bool LessonProgress::recordsMoves() const {
    if (m_position.attempt == Attempt::None) return m_position.stage == Stage::Task;
    return m_position.attempt != Attempt::Reached;
}

void LessonProgress::addMove(LessonMove move) {
    if (!recordsMoves()) return;
    if (m_position.attempt == Attempt::Missed && move.isCounted) m_position.attempt = Attempt::Open;
    m_position.moves.push_back(std::move(move));
}

void LessonProgress::onGoalReached(VirtualTime now) {
    // A replay with other rules may take longer to show its outcome.
    constexpr VirtualTime ReplayMargin = VirtualTime::ofMs(2000);
    addMove({.time = now + ReplayMargin, .eventCount = UINT64_MAX});
    m_position.attempt = Attempt::Reached;
}

Result<void> LessonProgress::resolveTask(RemainingSteps steps, const command::NodeBindings& names,
                                         const simulator::Simulator& simulator) {
    if (!m_task.empty()) return {};
    for (const ScenarioStep& step : solutionOf(steps)) {
        const std::string& text = std::get<RunCommand>(step.action).text;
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
    // Elsewhere, track only client starts, because a saved run may have millions of commands.
    const bool mayCompleteTask = m_isPageOpen && !m_goalOptions;
    if (mayCompleteTask || std::holds_alternative<command::StartClient>(command)) m_taskTracker.add(command);
}

std::vector<std::string> LessonProgress::takeOwnCommands() {
    return std::exchange(m_ownCommands[m_position.pageNumber], {});
}

bool LessonProgress::advancesTask(const command::Command& command, const simulator::Simulator& simulator) const {
    const std::vector<command::Command> before = remainingCommands(simulator);
    if (std::ranges::contains(before, command)) return true;

    // A resolved `restart all` names the running nodes too, which the simulator would refuse.
    simulator::Simulator after = simulator;
    for (const command::Command& part : TaskTracker().remainingCommands({command}, simulator))
        if (!after.execute(part, trace::CommandSource::User)) return false;

    // One link of a partition counts, although the task's command remains.
    if (const auto isWithin = staysWithinTask(command, simulator, after, m_task)) return *isWithin;

    TaskTracker tracker = m_taskTracker;
    tracker.add(command);

    // A new client counts if it could send one of the task's requests.
    if (const auto* client = std::get_if<command::StartClient>(&command)) {
        for (command::Command each : before) {
            auto* request = std::get_if<command::ClientRequest>(&each);
            if (!request) continue;
            request->client = client->name;
            tracker.add(each);
        }
    }

    return tracker.remainingCommands(m_task, after) != before;
}

bool LessonProgress::isUnplanned(const command::Command& command, const simulator::Simulator& simulator) const {
    if (!hasStudent() || isOneOf<command::NameClient>(command)) return false;
    if (m_position.stage != Stage::Task || m_position.attempt == Attempt::Playing) return true;
    if (!m_goalOptions) return !advancesTask(command, simulator);

    return !std::ranges::contains(m_goalOptions->allowedMoves, moveKindOf(command));
}

void LessonProgress::onFailure(RemainingSteps steps) {
    if (m_firstPage == 0) return;

    // The student's own solution may not suit the steps that prepare the next page. The position advances, so that
    // the student can replay the lesson up to that page.
    const bool hasMorePages = firstOf<ShowExplanation>(steps) != steps.end();
    const bool hasLeftPage = !m_isPageOpen && m_position.stage != Stage::Explanation;
    const bool hasLeftGoal = hasStudent() && m_goalOptions && hasLeftPage;
    if (hasMorePages && hasLeftGoal) ++m_position.pageNumber;

    m_position = {m_position.pageNumber, hasMorePages ? Stage::Failed : Stage::Finished};
}

}  // namespace qs::scenario
