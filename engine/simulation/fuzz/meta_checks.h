// Checks on the fuzzer itself rather than on the ensemble. Source: verification.md 2, M-01 and M-05.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"

namespace qs::campaign {

/// A campaign runs every Nth seed twice to check determinism (M-01).
inline constexpr std::uint64_t DeterminismCheckInterval = 100;

class MetaChecks {
public:
    MetaChecks();

    /// M-01: compares the trace hashes of two runs of one seed. Returns a description if they differ.
    std::optional<std::string> checkDeterminism(std::uint64_t first, std::uint64_t second);
    /// M-05: verifies that `shrunk`, the result of shrink(failing, check), still violates that check. Runs both
    /// scenarios. If `failing` does not violate the check, M-05 counts as not exercised.
    std::optional<std::string> checkShrinking(const scenario::Scenario& failing, const scenario::Scenario& shrunk,
                                              const std::string& check);
    /// Exercises M-05 even if a campaign has no failures. Shrinks a run that contains a fault outside the fault model
    /// and violates two invariants in sequence. The shrunk run must still violate the second invariant. `seed` varies
    /// the run.
    std::optional<std::string> runShrinkSelfTest(std::uint64_t seed);

    const std::vector<trace::CheckerStatus>& statuses() const { return m_statuses; }

private:
    std::optional<std::string> recordResult(trace::CheckerStatus& status, bool premise, bool holds, std::string text);

    std::vector<trace::CheckerStatus> m_statuses;
};

}  // namespace qs::campaign
