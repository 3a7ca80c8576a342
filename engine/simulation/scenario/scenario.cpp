// These functions are not inline because copying, comparing and destroying an Action is expensive to compile.
#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

bool Step::operator==(const Step& other) const {
    return depth == other.depth && action == other.action && branch == other.branch;
}

Steps::Steps(std::vector<Step> steps) : m_steps(std::make_shared<std::vector<Step>>(std::move(steps))) {}

void Steps::push_back(Step step) {
    detach().push_back(std::move(step));
}

void Steps::add(Action action) {
    push_back({0, 0, std::move(action)});
}

std::vector<Step>& Steps::detach() {
    if (m_steps.use_count() != 1) m_steps = std::make_shared<std::vector<Step>>(all());
    return *m_steps;
}

bool Steps::operator==(const Steps& other) const {
    return all() == other.all();
}

const std::vector<Step>& Steps::all() const {
    static const std::vector<Step> none;
    return m_steps ? *m_steps : none;
}

}  // namespace qs::scenario
