#include "engine/simulation/operator_fuzz/operators.h"

#include "engine/simulation/fuzz/meta_checks.h"

namespace qs::campaign {

namespace {

void add(OperatorsSeed& sum, const OperatorsSeed& one) {
    for (std::size_t i = 0; i < sum.acts.size(); ++i)
        sum.acts[i] += one.acts[i];
    for (std::size_t i = 0; i < sum.exercised.size(); ++i)
        sum.exercised[i] += one.exercised[i];
    sum.committed += one.committed;
    sum.starts += one.starts;
    sum.simulated = sum.simulated + one.simulated;
}

}  // namespace

OperatorsResult runOperators(const OperatorsOptions& options) {
    OperatorsResult out;
    for (std::uint64_t seed = options.first; seed <= options.last; ++seed) {
        OperatorsSeed one = runOperatorsSeed(seed, options);
        ++out.seeds;
        add(out.totals, one);
        out.log.insert(out.log.end(), one.log.begin(), one.log.end());
        if ((seed - options.first) % SeedsARepeat == 0 && options.stopAt.empty() && one.violated.empty() &&
            runOperatorsSeed(seed, {}).hash != one.hash) {
            one.violated = "repeats";
            one.text = "two runs of the same seed produced different results";
        }
        if (!one.violated.empty()) out.failures.push_back(std::move(one));
        if (seed == UINT64_MAX || (!options.stopAt.empty() && !out.failures.empty())) break;
    }
    return out;
}

}  // namespace qs::campaign
