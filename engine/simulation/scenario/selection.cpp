#include "engine/simulation/scenario/selection.h"

namespace qs::scenario {

Result<std::vector<Scenario>> parseBranches(std::string_view text, const std::string& file,
                                            const Selection& selection) {
    auto parsed = parse(text, file, selection.parameters);
    QS_TRY(parsed);
    Scenario whole = std::move(parsed).value();
    if (selection.seed) whole.config.seed = *selection.seed;

    std::vector<Scenario> branches = expandBranches(whole);
    if (selection.branch.empty()) return branches;

    const auto chosen = findBranch(whole.branches, selection.branch);
    if (!chosen) return Error{file, "no such branch: " + selection.branch};
    return std::vector{branches[*chosen]};
}

}  // namespace qs::scenario
