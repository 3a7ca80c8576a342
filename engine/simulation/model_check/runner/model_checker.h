// A bounded model checker. It explores all executions of one ensemble from a given state, up to a maximum depth.
#pragma once

#include <optional>
#include <string>

#include "engine/simulation/model_check/zab/model_schedule.h"

namespace qs::model_check {

struct ModelCheckOptions {
    std::uint32_t maxDepth = 8;  ///< The maximum number of events to explore after the end of the scenario.
    std::uint32_t maxStates = 50'000'000;
};

struct ModelCheckResult {
    SearchStats searchStats;
    double cpuSeconds = 0;
    std::size_t eventCount = 0;  ///< The number of events that lead to the violation.
    /// Paxos only: the commands that lead to the violation.
    std::vector<std::string> counterexampleCommands;
    /// A scenario that reproduces the violation in the simulator, or nullopt if none was found.
    std::optional<scenario::Scenario> counterexample;
    /// The space-separated IDs of the checks that fail when the simulator runs the counterexample. The value is
    /// "assertion" if an engine assertion fails, and empty if the simulator finds no violation.
    std::string simulatorViolations;
};

/// Returns an error if the scenario uses an ensemble, bound or step that the model checker does not support.
Result<ModelCheckResult> modelCheck(const scenario::Scenario& scenario, const ModelCheckOptions& options);

}  // namespace qs::model_check
