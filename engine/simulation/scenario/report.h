// Formats the result of a scenario run as text or as JUnit XML for CI systems.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"

namespace qs::scenario {

struct Report {
    std::size_t completedSteps = 0;
    std::optional<Error> failure;  ///< Why the next step failed, if it did.
    std::vector<trace::CheckerStatus> checks;
    std::uint64_t unexpectedViolations = 0;  ///< The number of violations that the scenario did not expect.
    VirtualTime endTime;
    bool isRealTime = false;  ///< The scenario ran on a local cluster.
    /// Returns 0 on success, 1 if a step failed, or 3 if there was an unexpected violation.
    int exitCode() const { return unexpectedViolations > 0 ? 3 : failure ? 1 : 0; }
};

/// Returns the command as written, but with any password replaced by its hash.
std::string withoutPassword(const std::string& command);
/// Returns "holds", "VIOLATED" or "not exercised".
std::string statusText(const trace::CheckerStatus& check);
/// Formats a check as one line, such as "Z-03 Agreement: holds (premise true 12)".
std::string formatCheckStatus(const trace::CheckerStatus& check);
/// Formats the failure, one line per check, and the verdict. After a failure, only violated checks are listed.
std::string toText(const Scenario& scenario, const Report& report);

/// A scenario without branches, and the result of running it.
struct ScenarioResult {
    Scenario scenario;
    Report report;
};
/// Writes one test suite per run, with a test case for each waiting or verifying step, each failed command and each
/// violated check. `runs` must not be empty.
std::string toJunitXml(const std::vector<ScenarioResult>& runs);

}  // namespace qs::scenario
