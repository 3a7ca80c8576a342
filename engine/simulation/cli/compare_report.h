// Formats the result of a comparison as text or JSON, and exports client histories for external checkers.
#pragma once

#include <string>

#include "engine/simulation/compare/comparison.h"

namespace qs::cli {

std::string describe(const compare::Comparison& comparison);
std::string toJson(const compare::Comparison& comparison);
/// Returns one JSON object per line for each invocation and completion, in chronological order. The format is the one
/// that Jepsen's checkers and Porcupine read: {"process","type","f","key","value","time"}, with time in nanoseconds.
/// `type` is invoke, ok, fail (did not take effect) or info (may have taken effect).
std::string historyJsonLines(const compare::ComparedSystem& system);

}  // namespace qs::cli
