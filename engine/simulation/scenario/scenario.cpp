// These functions are not inline because copying, comparing and destroying an Action is expensive to compile.
#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

bool ScenarioStep::operator==(const ScenarioStep& other) const {
    return nestingDepth == other.nestingDepth && action == other.action && branchNumber == other.branchNumber;
}

void StepList::push_back(ScenarioStep step) {
    detach().push_back(std::move(step));
}

void StepList::add(StepAction action) {
    push_back({0, 0, std::move(action)});
}

std::vector<ScenarioStep>& StepList::detach() {
    if (m_steps.use_count() != 1) m_steps = std::make_shared<std::vector<ScenarioStep>>(all());
    return *m_steps;
}

bool StepList::operator==(const StepList& other) const {
    return all() == other.all();
}

const std::vector<ScenarioStep>& StepList::all() const {
    static const std::vector<ScenarioStep> none;
    return m_steps ? *m_steps : none;
}

QS_DEFINE_SPECIAL_MEMBERS(StepAction);

}  // namespace qs::scenario
