// Formats the results of the fuzzer and the model checker as text or JSON.
#pragma once

#include <string>

#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/model_check/runner/model_checker.h"

namespace qs::cli {

/// Returns the name of the scenario file for a failing seed, such as "seed-7.scenario".
std::string scenarioFileName(const fuzz::SeedResult& failure);
/// Formats the result as multi-line text. `replay` is a command line that reruns a single seed when "--seeds S..S" is
/// appended.
std::string describe(const fuzz::FuzzResult& result, const std::string& replay);
/// Formats the result as one JSON object. `folder` is the directory that holds the failing scenarios, or empty if none
/// were saved.
std::string toJson(const fuzz::FuzzResult& result, const std::string& replay, double cpuSeconds,
                   const std::string& folder);

/// Formats the model checker's result as text. `file` is the path of the saved counterexample, or empty if none was
/// saved.
std::string describe(const model_check::ModelCheckResult& e, const std::string& file);
std::string toJson(const model_check::ModelCheckResult& e, const std::string& file);

}  // namespace qs::cli
