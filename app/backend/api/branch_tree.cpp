#include "app/backend/api/branch_tree.h"

#include <algorithm>

namespace qs::backend {

BranchTree::BranchTree(const scenario::Scenario& file, std::size_t current) : m_current(current) {
    if (!file.branches.empty()) m_headers = file.branches;
    m_runs.clear();
    for (std::size_t i = 0; i < m_headers.size(); ++i)
        m_runs.push_back(scenario::selectBranch(file, i));
}

bool BranchTree::isFull() const {
    constexpr std::size_t MaxSteps = 1'000'000;
    std::size_t steps = 0;

    for (std::size_t i = 0; i < m_runs.size(); ++i)
        if (i != m_current) steps += m_runs[i].steps.size();
    return m_headers.size() >= scenario::MaxBranches || steps >= MaxSteps;
}

void BranchTree::fork(scenario::Scenario previous, VirtualTime time, const BilingualText& name) {
    m_headers.push_back({{}, m_current, time});
    m_runs.emplace_back(previous).steps = {};
    switchTo(m_headers.size() - 1, std::move(previous));
    rename(m_current, name);
}

void BranchTree::switchTo(std::size_t index, scenario::Scenario previous) {
    m_runs[m_current] = std::move(previous);
    m_current = index;
}

void BranchTree::rename(std::size_t index, const BilingualText& name) {
    BilingualText unique = name;
    for (int count = 2; scenario::findBranch(m_headers, unique.text).value_or(index) != index; ++count)
        unique = {name.text + " (" + std::to_string(count) + ")"};
    m_headers[index].name = unique;
}

void BranchTree::remove(std::size_t index) {
    // The children move to the parent. If there is none, the first child becomes the parent of the others.
    BranchHeader origin = m_headers[index];
    for (std::size_t i = index + 1; i < m_headers.size(); ++i) {
        BranchHeader& child = m_headers[i];
        if (child.parent != index) continue;
        child.parent = origin.parent;
        if (!origin.parent) origin = {{}, i, child.forkTime};
        child.forkTime = child.parent ? std::min(child.forkTime, origin.forkTime) : VirtualTime();
    }

    m_headers.erase(m_headers.begin() + static_cast<std::ptrdiff_t>(index));
    m_runs.erase(m_runs.begin() + static_cast<std::ptrdiff_t>(index));
    for (BranchHeader& each : m_headers)
        if (each.parent && *each.parent > index) --*each.parent;
    if (m_current > index) --m_current;
}

scenario::Scenario BranchTree::toScenario(const scenario::Scenario& currentRun) const {
    std::vector<scenario::Scenario> runs = m_runs;
    runs[m_current] = currentRun;
    scenario::Scenario out = scenario::joinBranches(runs, m_headers);
    out.name = currentRun.name;
    return out;
}

}  // namespace qs::backend
