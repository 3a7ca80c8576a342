#include "tests/operator_fuzz/operator_fuzz.h"

namespace qs::fuzz {

namespace {

constexpr std::uint64_t DeterminismCheckInterval = 100;

void add(OperatorSeedResult& sum, const OperatorSeedResult& one) {
    for (std::size_t i = 0; i < sum.eventCounts.size(); ++i)
        sum.eventCounts[i] += one.eventCounts[i];
    for (std::size_t i = 0; i < sum.invariantExerciseCounts.size(); ++i)
        sum.invariantExerciseCounts[i] += one.invariantExerciseCounts[i];
    sum.committedTxnCount += one.committedTxnCount;
    sum.serverStartCount += one.serverStartCount;
    sum.simulatedTime = sum.simulatedTime + one.simulatedTime;
}

}  // namespace

OperatorFuzzResult runOperatorFuzz(const OperatorFuzzOptions& options) {
    OperatorFuzzResult out;
    for (std::uint64_t seed = options.firstSeed; seed <= options.lastSeed; ++seed) {
        OperatorSeedResult one = fuzzOperatorActionsWithSeed(seed, options);
        ++out.seedCount;
        add(out.totals, one);
        out.log.insert(out.log.end(), one.log.begin(), one.log.end());
        if ((seed - options.firstSeed) % DeterminismCheckInterval == 0 && options.targetCheckId.empty() &&
            one.violatedCheckId.empty() &&
            fuzzOperatorActionsWithSeed(seed, {}).appliedTxnsHash != one.appliedTxnsHash) {
            one.violatedCheckId = "repeats";
            one.violationText = "two runs of the same seed produced different results";
        }
        if (!one.violatedCheckId.empty()) out.failures.push_back(std::move(one));
        if (seed == UINT64_MAX || (!options.targetCheckId.empty() && !out.failures.empty())) break;
    }
    return out;
}

}  // namespace qs::fuzz
