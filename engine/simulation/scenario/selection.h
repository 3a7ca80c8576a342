// The parts of a scenario file that a command line can select or override.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

struct Selection {
    std::string branch = {};  ///< The name of one branch, or empty for all.
    ParameterOverrides parameters = {};
    std::optional<std::uint64_t> seed = {};  ///< Replaces the seed of the `ensemble` line.
};

/// Parses a scenario file. Returns one scenario for each selected branch, or just the scenario if it has no branches.
Result<std::vector<Scenario>> parseBranches(std::string_view text, const std::string& file, const Selection& selection);

}  // namespace qs::scenario
