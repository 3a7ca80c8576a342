// Shrinks a failing run to the commands that the violation needs. Source: A. Zeller, R. Hildebrandt, "Simplifying and
// isolating failure-inducing input", 2002 (ddmin).
#pragma once

#include <cstdint>
#include <string>

#include "engine/simulation/scenario/scenario.h"

namespace qs::campaign {

/// Maximum number of trace records that one shrink may simulate; about half a minute of work. A limit in records,
/// unlike one in seconds, gives the same result on every computer.
inline constexpr std::uint64_t ShrinkBudget = 25'000'000;

/// Returns a scenario that ends with a violation of the same check. It has as few commands as the search finds within
/// `budget`. `failing` must have its commands at absolute times, as campaigns write them; other steps are dropped. A
/// scenario that does not violate `check` is returned unchanged.
scenario::Scenario shrink(const scenario::Scenario& failing, const std::string& check,
                          std::uint64_t budget = ShrinkBudget);

}  // namespace qs::campaign
