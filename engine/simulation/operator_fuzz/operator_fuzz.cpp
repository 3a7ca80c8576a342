#include "engine/simulation/operator_fuzz/operator_fuzz.h"

#include "engine/simulation/fuzz/meta_checks.h"

namespace qs::campaign {

namespace {

void add(OperatorSeedResult& sum, const OperatorSeedResult& one) {
    for (std::size_t i = 0; i < sum.eventCounts.size(); ++i)
        sum.eventCounts[i] += one.eventCounts[i];
    for (std::size_t i = 0; i < sum.exercised.size(); ++i)
        sum.exercised[i] += one.exercised[i];
    sum.committed += one.committed;
    sum.starts += one.starts;
    sum.simulated = sum.simulated + one.simulated;
}

}  // namespace

OperatorFuzzResult runOperatorFuzz(const OperatorFuzzOptions& options) {
    OperatorFuzzResult out;
    for (std::uint64_t seed = options.first; seed <= options.last; ++seed) {
        OperatorSeedResult one = runOperatorSeed(seed, options);
        ++out.seeds;
        add(out.totals, one);
        out.log.insert(out.log.end(), one.log.begin(), one.log.end());
        if ((seed - options.first) % DeterminismCheckInterval == 0 && options.stopAt.empty() && one.violated.empty() &&
            runOperatorSeed(seed, {}).hash != one.hash) {
            one.violated = "repeats";
            one.text = "two runs of the same seed produced different results";
        }
        if (!one.violated.empty()) out.failures.push_back(std::move(one));
        if (seed == UINT64_MAX || (!options.stopAt.empty() && !out.failures.empty())) break;
    }
    return out;
}

}  // namespace qs::campaign
