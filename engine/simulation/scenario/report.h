// The end of a run of a scenario: for a person, and as JUnit XML, which systems for continuous integration read.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"

namespace qs::scenario {

struct Report {
    std::size_t done = 0;          ///< number of steps that are done
    std::optional<Error> failure;  ///< why the next one failed; none: all are done
    std::vector<trace::CheckerStatus> checks;
    std::uint64_t violations = 0;  ///< number of violations that the scenario did not expect
    VirtualTime end;
    bool isRealTime = false;  ///< server processes have played the scenario
    /// 0: success, 1: a step failed, 3: a check found a violation that was not expected.
    int exitCode() const { return violations > 0 ? 3 : failure ? 1 : 0; }
};

/// A command of a scenario as reports quote it: as it is written, but with the hash of a password in its place.
std::string withoutPassword(const std::string& command);
/// "holds", "VIOLATED" or "not exercised".
std::string statusText(const trace::CheckerStatus& check);
/// One line for a check: "Z-03 Agreement: holds (premise true 12)".
std::string formatCheckStatus(const trace::CheckerStatus& check);
/// A line for the failure, one for each check, and the verdict. After a failure only broken checks have a line.
std::string toText(const Scenario& scenario, const Report& report);

/// A scenario without branches that was played, and how it has ended.
struct ScenarioResult {
    Scenario scenario;
    Report report;
};
/// For each run a test suite, with a test case for each step that waits or judges, for a command that failed, and for
/// each check that found a violation. Requires: there is one run at least.
std::string toJunitXml(const std::vector<ScenarioResult>& runs);

}  // namespace qs::scenario
