// The command line of the operator fuzzer.
//
// Exit codes:
// 0: success
// 1: with --coverage, an action or an invariant was not exercised
// 2: invalid arguments
// 3: an invariant was violated
#include <algorithm>
#include <iostream>
#include <sstream>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "tests/operator_fuzz/operator_fuzz.h"

namespace {

using namespace qs::fuzz;

constexpr const char* Usage = R"(usage: operator_fuzz [OPTION...]
  --seeds A..B   Run this range of seeds (default: 1..20).
  --log          Print a timestamped event log.
  --coverage     Fail if an action or an invariant was not exercised.
  --mutant NAME  Enable this injected bug, and stop when its invariant is violated. Requires the "mutants" preset.
  --list-checks  List the invariants and exit.
)";

bool parseSeeds(const std::string& range, OperatorFuzzOptions& options) {
    std::istringstream in(range);
    return in >> options.firstSeed && in.get() == '.' && in.get() == '.' && in >> options.lastSeed && in.eof() &&
           options.firstSeed <= options.lastSeed;
}

bool selectMutant(const std::string& name, OperatorFuzzOptions& options) {
    const auto mutant = std::ranges::find(qs::mutants(), name, &qs::Mutant::name);
    if (mutant == qs::mutants().end()) return false;
    options.targetCheckId = mutant->killingCheckerId;
    return qs::activateMutant(name);
}

void printReport(const OperatorFuzzResult& r, const std::string& replay) {
    for (const std::string& line : r.log)
        fmt::print("{}\n", line);
    fmt::print("{} seeds, {} with a violation\n  {} transactions committed, {} starts, {} of virtual time\n",
               r.seedCount, r.failures.size(), r.totals.committedTxnCount, r.totals.serverStartCount,
               r.totals.simulatedTime);
    for (std::size_t i = 0; i < OperatorInvariants.size(); ++i) {
        const auto [id, description] = OperatorInvariants[i];
        const std::uint64_t count = r.totals.invariantExerciseCounts[i];
        const bool broken = std::ranges::count(r.failures, std::string(id), &OperatorSeedResult::violatedCheckId) > 0;
        const char* state = broken ? "VIOLATED" : count == 0 ? "not exercised" : "holds";
        fmt::print("  {}, {}: {} (exercised {})\n", id, description, state, count);
    }
    for (std::size_t i = 0; i < OperatorEventDescriptions.size(); ++i) {
        const std::uint64_t count = r.totals.eventCounts[i];
        fmt::print("  {}: {}\n", count == 0 ? "not exercised" : fmt::format("{} times", count),
                   OperatorEventDescriptions[i]);
    }
    for (const OperatorSeedResult& f : r.failures)
        fmt::print("VIOLATION seed {0} {1}: {2}\n  replay: {3} --seeds {0}..{0} --log\n", f.seed, f.violatedCheckId,
                   f.violationText, replay);
}

}  // namespace

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
    OperatorFuzzOptions options;
    std::string replay = argv[0];
    bool requiresCoverage = false;
    for (int i = 1; i < argc; ++i) {
        const std::string option = argv[i];
        const std::string value = i + 1 < argc ? argv[i + 1] : "";
        if (option == "--seeds" && parseSeeds(value, options)) {
            ++i;
        } else if (option == "--mutant" && selectMutant(value, options)) {
            replay += " --mutant " + value;
            ++i;
        } else if (option == "--log") {
            options.keepLog = true;
        } else if (option == "--coverage") {
            requiresCoverage = true;
        } else if (option == "--list-checks") {
            for (const auto [id, description] : OperatorInvariants)
                fmt::print("{}  {}\n", id, description);
            return 0;
        } else {
            std::cerr << Usage;
            return 2;
        }
    }
    const OperatorFuzzResult result = runOperatorFuzz(options);
    printReport(result, replay);
    if (!result.failures.empty()) return 3;
    const bool hasGaps = std::ranges::count(result.totals.invariantExerciseCounts, 0U) > 0 ||
                         std::ranges::count(result.totals.eventCounts, 0U) > 0;
    return requiresCoverage && hasGaps ? 1 : 0;
}
