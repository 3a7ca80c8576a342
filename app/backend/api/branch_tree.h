// The branches of a simulated run. Each branch is a scenario that reproduces it from the start, so nothing that happens
// in one branch can change another. The simulator runs only the current branch.
#pragma once

#include <vector>

#include "engine/simulation/scenario/scenario.h"

namespace qs::backend {

class BranchTree {
public:
    /// Creates a tree with one unnamed branch.
    BranchTree() = default;
    /// Requires: `current` is the index of a branch of `file`, or 0 if it has no branches.
    BranchTree(const scenario::Scenario& file, std::size_t current);

    const std::vector<BranchHeader>& headers() const { return m_headers; }
    std::size_t current() const { return m_current; }
    /// The run of the current branch is outdated once the simulator has continued it.
    const scenario::Scenario& runOf(std::size_t index) const { return m_runs[index]; }
    /// Returns true if the number of branches or the total size of their runs has reached its limit.
    bool isFull() const;

    /// Stores `previous` as the run of the current branch, and makes a new child of that branch current.
    void fork(scenario::Scenario previous, VirtualTime time, const BilingualText& name);
    /// Stores `previous` as the run of the current branch, and makes another branch current.
    void switchTo(std::size_t index, scenario::Scenario previous);
    /// If another branch has the name, appends a number to it.
    void rename(std::size_t index, const BilingualText& name);
    /// Removes a branch and keeps its children. Requires: `index` is not current().
    void remove(std::size_t index);

    /// Returns a scenario with all branches. `currentRun` is the run of the current branch.
    scenario::Scenario toScenario(const scenario::Scenario& currentRun) const;

private:
    std::vector<BranchHeader> m_headers{1};
    std::vector<scenario::Scenario> m_runs{1};  ///< One for each header.
    std::size_t m_current = 0;
};

}  // namespace qs::backend
