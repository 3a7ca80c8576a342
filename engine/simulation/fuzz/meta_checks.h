// Checks on the campaign itself, beside those on the ensembles. Source: verification.md 2, M-01 and M-05.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"

namespace qs::campaign {

/// A campaign runs one seed in so many twice, for M-01.
inline constexpr std::uint64_t DeterminismCheckInterval = 100;

class MetaChecks {
public:
    MetaChecks();

    /// M-01: compares the trace hashes of two runs of one seed. Returns a description if they differ.
    std::optional<std::string> checkDeterminism(std::uint64_t first, std::uint64_t second);
    /// M-05: checks that `shrunk`, the result of shrink(failing, check), still breaks that check. Plays both scenarios;
    /// if `failing` does not break the check, the result proves nothing and counts as not exercised.
    std::optional<std::string> checkShrinking(const scenario::Scenario& failing, const scenario::Scenario& shrunk,
                                              const std::string& check);
    /// M-05 for a campaign without failures: shrinks a run with a fault outside the fault model. The run breaks two
    /// properties one after the other; its shrunk form must still break the second. `seed` varies the run.
    std::optional<std::string> runShrinkSelfTest(std::uint64_t seed);

    const std::vector<trace::CheckerStatus>& statuses() const { return m_statuses; }

private:
    std::optional<std::string> recordResult(trace::CheckerStatus& status, bool premise, bool holds, std::string text);

    std::vector<trace::CheckerStatus> m_statuses;
};

}  // namespace qs::campaign
