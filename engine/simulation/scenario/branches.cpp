// Splits a scenario into its branches, and joins runs into one scenario.
#include <algorithm>

#include "engine/simulation/scenario/line_reader.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

namespace {

/// Returns the number of leading steps that can precede the branches.
std::size_t sharedStepCount(const std::vector<Scenario>& runs) {
    const StepList& first = runs.front().steps;
    // The parser counts a shared step once per branch toward its limit.
    const std::size_t maxBytes = MaxExpansionBytes / 2 / runs.size();
    std::size_t count = 0;
    for (std::size_t bytes = 0; count < first.size(); ++count) {
        const auto hasStep = [&](const Scenario& run) {
            return count < run.steps.size() && run.steps[count] == first[count];
        };
        bytes += format(first[count].action).size();
        if (bytes > maxBytes || !std::ranges::all_of(runs, hasStep)) break;
    }
    const auto isInsideBlock = [&count](const Scenario& run) {
        return count < run.steps.size() && run.steps[count].nestingDepth > 0;
    };
    while (count > 0 && std::ranges::any_of(runs, isInsideBlock))
        --count;
    return count;
}

}  // namespace

std::optional<std::size_t> findBranch(const std::vector<BranchHeader>& branches, std::string_view name) {
    for (std::size_t i = 0; i < branches.size(); ++i)
        if (branches[i].name.text == name) return i;
    return std::nullopt;
}

Scenario selectBranch(const Scenario& scenario, std::size_t index) {
    Scenario out = scenario;
    out.view.reset();
    if (scenario.branches.empty()) return out;
    out.branches.clear();
    out.steps = {};
    if (index > 0) out.recap = {};  // Only the first branch can be a lesson.
    for (const ScenarioStep& step : scenario.steps) {
        if (step.branchNumber == 0) out.steps.push_back(step);
        if (step.branchNumber == index + 1) out.steps.push_back({step.line, step.nestingDepth - 1, step.action});
    }
    return out;
}

std::vector<Scenario> expandBranches(const Scenario& scenario) {
    if (scenario.branches.empty()) return {scenario};
    std::vector<Scenario> out;
    for (const BranchHeader& branch : scenario.branches) {
        Scenario one = selectBranch(scenario, out.size());
        if (!one.name.chinese.empty()) one.name.chinese += "：" + branch.name.chineseOrEnglish();
        one.name.text += (one.name.text.empty() ? "" : ": ") + branch.name.text;
        out.push_back(std::move(one));
    }
    return out;
}

Scenario joinBranches(const std::vector<Scenario>& runs, std::vector<BranchHeader> headers) {
    const Scenario& first = runs.front();
    Scenario out{{}, first.name, first.question, {}, first.config, std::move(headers), {}};
    const std::size_t shared = sharedStepCount(runs);
    for (std::size_t i = 0; i < shared; ++i)
        out.steps.push_back(first.steps[i]);
    for (std::size_t run = 0; run < runs.size(); ++run) {
        for (std::size_t i = shared; i < runs[run].steps.size(); ++i) {
            const ScenarioStep& step = runs[run].steps[i];
            out.steps.push_back({0, step.nestingDepth + 1, step.action, run + 1});
        }
    }
    return out;
}

}  // namespace qs::scenario
