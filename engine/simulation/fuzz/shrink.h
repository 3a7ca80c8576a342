// Shrinks a failing run to the commands that are needed to reproduce the violation. Source: A. Zeller, R. Hildebrandt,
// "Simplifying and isolating failure-inducing input", 2002 (ddmin).
#pragma once

#include <cstdint>
#include <string>

#include "engine/simulation/scenario/scenario.h"

namespace qs::fuzz {

/// The maximum number of trace records to simulate while shrinking one failure (about 30 seconds of work). Unlike a
/// time limit, a record limit gives the same result on every machine.
inline constexpr std::uint64_t ShrinkRecordBudget = 25'000'000;

/// Runs the commands of a scenario, which must have absolute times, and returns true if the check reports a violation.
/// An assertion failure in the engine does not count.
bool violatesCheck(const scenario::Scenario& scenario, const std::string& check);

/// Returns a scenario that violates the same check with as few commands as the search can find within `budget`. The
/// commands in `failing` must have absolute times, as the fuzzer writes them; other steps are dropped. A scenario that
/// does not violate `check` is returned unchanged.
scenario::Scenario shrinkScenario(const scenario::Scenario& failing, const std::string& check,
                                  std::uint64_t budget = ShrinkRecordBudget);

}  // namespace qs::fuzz
