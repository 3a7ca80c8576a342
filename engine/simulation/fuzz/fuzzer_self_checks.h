// Checks on the fuzzer itself rather than on the ensemble. Source: verification.md 2, M-01 and M-05.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"

namespace qs::fuzz {

/// A campaign checks determinism (M-01) once per this many seeds, by running the seed twice.
inline constexpr std::uint64_t DeterminismCheckInterval = 100;

class FuzzerSelfChecks {
public:
    FuzzerSelfChecks();

    /// Compares the trace hashes of two runs of one seed (check M-01). Returns an error message if they differ, or
    /// nullopt otherwise.
    std::optional<std::string> checkDeterminism(std::uint64_t first, std::uint64_t second);
    /// Runs both scenarios to verify that `shrunk` still violates the same check as `failing` (check M-05). Returns an
    /// error message if it does not. If `failing` itself does not violate the check, M-05 counts as not exercised.
    std::optional<std::string> checkShrinking(const scenario::Scenario& failing, const scenario::Scenario& shrunk,
                                              const std::string& check);
    /// Tests the shrinker (check M-05) even if a campaign has no failures. Shrinks a built-in run that violates two
    /// invariants in sequence, and verifies that the result still violates the second invariant. `seed` varies the run.
    std::optional<std::string> runShrinkSelfTest(std::uint64_t seed);

    const std::vector<trace::CheckerStatus>& statuses() const { return m_statuses; }

private:
    std::optional<std::string> recordResult(trace::CheckerStatus& status, bool premise, bool holds, std::string text);

    std::vector<trace::CheckerStatus> m_statuses;
};

}  // namespace qs::fuzz
