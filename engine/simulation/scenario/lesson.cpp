// Validates the structure of a lesson and splits its steps into pages.
#include <algorithm>

#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

namespace {

constexpr std::size_t MaxChoices = 4;

/// Returns true if the step is an `expect`.
bool isExpectation(const StepAction& action) {
    return isOneOf<ExpectLeader, ExpectCommitted, ExpectResponse, ExpectAllResponses, ExpectRole, ExpectZnode,
                   ExpectSync, ExpectWatchFired, ExpectConverged, ExpectEpoch, ExpectChosen, ExpectLearned,
                   ExpectBallotCount, ExpectViolation, ExpectVoterCount>(action);
}

/// Validates steps one at a time. problem() returns an error message, or null if the step is valid.
class LessonValidator {
public:
    const char* problem(const StepAction& action) {
        if (const auto* ask = std::get_if<AskQuestion>(&action)) return onAsk(*ask);
        if (const auto* task = std::get_if<AssignTask>(&action)) {
            if (!m_open || std::exchange(m_hasTask, true))
                return "a page can have only one `task`, which must follow its `ask`";
            return task->commands.empty() ? "expected the task's commands, indented below it" : nullptr;
        }
        m_hasExpectation = m_hasExpectation || isExpectation(action);
        if (!isOneOf<ShowExplanation>(action)) return nullptr;
        if (!std::exchange(m_open, false)) return "`explain` must follow an `ask`";
        return m_hasExpectation ? nullptr
                                : "expected an `expect` between `ask` and `explain` to demonstrate the answer";
    }
    bool isOpen() const { return m_open; }

private:
    const char* onAsk(const AskQuestion& ask) {
        if (m_open) return "the previous question has no `explain`";
        m_open = true;
        m_hasTask = false;
        m_hasExpectation = false;
        const auto right = std::ranges::count_if(ask.choices, &LessonChoice::isCorrect);
        const bool good = right == 1 && ask.choices.size() >= 2 && ask.choices.size() <= MaxChoices;
        return good ? nullptr : "expected 2 to 4 choices indented below the question, exactly one of them `right`";
    }

    bool m_open = false;  ///< The current question has not been explained yet.
    bool m_hasTask = false;
    bool m_hasExpectation = false;
};

}  // namespace

Result<void> validateLesson(const Scenario& scenario) {
    LessonValidator validator;
    const auto at = [&](const ScenarioStep& step, const char* text) {
        return Error{std::to_string(step.line) + ":1", text};
    };
    const ScenarioStep* last = nullptr;
    for (const ScenarioStep& step : scenario.steps) {
        if (const char* problem = validator.problem(step.action)) return at(step, problem);
        if (isOneOf<AskQuestion>(step.action)) last = &step;
        if (isOneOf<AskQuestion, AssignTask, ShowExplanation>(step.action) && !scenario.branches.empty() &&
            step.branchNumber != 1)
            return at(step, "if a lesson has branches, its pages must be in the first one");
    }
    if (validator.isOpen()) return at(*last, "this question has no `explain`");
    return {};
}

std::vector<LessonPage> lessonPages(const Scenario& scenario) {
    std::vector<LessonPage> pages;
    for (const ScenarioStep& step : scenario.steps) {
        if (const auto* ask = std::get_if<AskQuestion>(&step.action)) {
            pages.push_back({ask->question, ask->choices, {}, {}, false, ask->rival});
        } else if (const auto* task = std::get_if<AssignTask>(&step.action)) {
            pages.back().task = task->text;
        } else if (const auto* explain = std::get_if<ShowExplanation>(&step.action)) {
            pages.back().explanation = explain->text;
            pages.back().showsQuorums = explain->showsQuorums;
        }
    }
    return pages;
}

}  // namespace qs::scenario
