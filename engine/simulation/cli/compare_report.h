// The result of a comparison as text: words, JSON, and the history of its clients for other checkers.
#pragma once

#include <string>

#include "engine/simulation/compare/comparison.h"

namespace qs::campaign {

std::string describe(const compare::Comparison& comparison);
std::string toJson(const compare::Comparison& comparison);
/// One JSON object a line for each start and each end of an operation, in the order of their times, as Jepsen's
/// checkers and Porcupine take them: {"process","type","f","key","value","time"}, with nanoseconds. `type` is invoke,
/// ok, fail (it is not done) or info (it may be done).
std::string historyJsonLines(const compare::System& system);

}  // namespace qs::campaign
