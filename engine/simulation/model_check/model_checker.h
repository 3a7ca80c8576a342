// The bounded explorer: searches all futures of one ensemble from a given state, up to a depth.
#pragma once

#include <optional>
#include <string>

#include "engine/simulation/model_check/model_schedule.h"

namespace qs::explorer {

struct ModelCheckOptions {
    std::uint32_t depth = 8;  ///< maximum number of events after the end of the scenario
    std::uint32_t states = 50'000'000;
};

struct ModelCheckResult {
    SearchCounts search;
    double cpuSeconds = 0;
    std::size_t events = 0;  ///< number of events up to the violation
    /// Paxos: commands that lead to the violation.
    std::vector<std::string> commands;
    /// A scenario that makes the Lab do the events up to the violation; nullopt: no violation was found.
    std::optional<scenario::Scenario> counterexample;
    /// Ids of the checks that fail when the Lab runs the counterexample, separated by blanks; "assertion": an assertion
    /// of the engine fails; empty: the Lab finds no violation.
    std::string simulatorViolations;
};

/// Errors: the scenario asks for an ensemble, a limit or a step that the explorer does not take.
Result<ModelCheckResult> modelCheck(const scenario::Scenario& scenario, const ModelCheckOptions& options);

}  // namespace qs::explorer
