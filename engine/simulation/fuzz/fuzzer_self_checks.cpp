#include "engine/simulation/fuzz/fuzzer_self_checks.h"

#include <algorithm>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/fuzz/shrink.h"

namespace qs::fuzz {

namespace {

constexpr std::uint64_t SelfTestBudget = 60'000;  ///< The maximum number of trace records to simulate.

struct ScheduledCommand {
    std::int64_t ms;
    const char* command;
};
/// A run with a fault outside the fault model: a replica loses a transaction that it acknowledged. A new epoch starts
/// without the transaction (Z-08), and the ensemble then delivers a different transaction at the same position (Z-03).
constexpr ScheduledCommand SelfTestCommands[] = {
    {3000, "client d at leader"},
    {3400, "client d: create /before kept"},
    {4000, "hold PROPOSAL leader->2"},
    {4100, "client d: create /paid yes"},
    {4600, "kill all"},
    {4700, "disk 1 wipe"},
    {4800, "restart 1,2"},
};
constexpr const char* SelfTestCheck = "Z-03";
constexpr std::int64_t SelfTestEndMs = 11000;

}  // namespace

FuzzerSelfChecks::FuzzerSelfChecks() {
    m_statuses = {{"M-01", "Same seed, same trace", "Running a seed twice produces byte-identical traces."},
                  {"M-05", "Shrinking preserves the violation",
                   "A shrunk scenario violates the same invariant as the original run."}};
}

std::optional<std::string> FuzzerSelfChecks::checkDeterminism(std::uint64_t first, std::uint64_t second) {
    return recordResult(m_statuses[0], true, first == second, "two runs of the same seed produced different traces");
}

std::optional<std::string> FuzzerSelfChecks::checkShrinking(const scenario::Scenario& failing,
                                                            const scenario::Scenario& shrunk,
                                                            const std::string& check) {
    const bool premise = violatesCheck(failing, check);
    return recordResult(m_statuses[1], premise, !premise || violatesCheck(shrunk, check),
                        "a run that violates " + check + " was shrunk to one that does not");
}

std::optional<std::string> FuzzerSelfChecks::runShrinkSelfTest(std::uint64_t seed) {
    Rng rng(seed);
    scenario::Scenario failing;
    failing.config.seed = seed;
    for (const ScheduledCommand& timed : SelfTestCommands) {
        failing.steps.add(scenario::DelayStep{true, VirtualTime::ofMs(timed.ms)});
        failing.steps.add(scenario::RunCommand{timed.command, 1});
        if (rng.withProbability(1, 2)) failing.steps.add(scenario::RunCommand{"client d: get /before", 1});
    }
    failing.steps.add(scenario::DelayStep{true, VirtualTime::ofMs(SelfTestEndMs)});
    return checkShrinking(failing, shrinkScenario(failing, SelfTestCheck, SelfTestBudget), SelfTestCheck);
}

std::optional<std::string> FuzzerSelfChecks::recordResult(trace::CheckerStatus& status, bool premise, bool holds,
                                                          std::string text) {
    ++status.evaluationCount;
    if (premise) ++status.exercisedCount;
    if (holds) return std::nullopt;
    ++status.violationCount;
    return text;
}

}  // namespace qs::fuzz
