#include "engine/simulation/operator_fuzz/operators.h"

#include <nlohmann/json.hpp>

#include "engine/base/printable.h"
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

std::string replayOf(const OperatorsSeed& failure, const std::string& replay) {
    const std::string seed = std::to_string(failure.seed);
    return replay + " --seeds " + seed + ".." + seed + " --log";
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
            one.text = "a second run of the seed differs";
        }
        if (!one.violated.empty()) out.failures.push_back(std::move(one));
        if (seed == UINT64_MAX || (!options.stopAt.empty() && !out.failures.empty())) break;
    }
    return out;
}

std::string describe(const OperatorsResult& r, const std::string& replay) {
    const auto n = [](std::uint64_t v) { return std::to_string(v); };
    std::string out;
    for (const std::string& line : r.log)
        out += line + "\n";
    out += n(r.seeds) + " seeds, " + n(r.failures.size()) + " with a violation\n  " + n(r.totals.committed) +
           " transactions committed, " + n(r.totals.starts) + " starts, " + toString(r.totals.simulated) +
           " of virtual time\n";
    for (std::size_t i = 0; i < Promises.size(); ++i) {
        const std::uint64_t count = r.totals.exercised[i];
        const bool broken =
            std::ranges::any_of(r.failures, [&](const auto& f) { return f.violated == Promises[i].id; });
        out += std::string("  ") + Promises[i].id + ", " + Promises[i].words + ": " +
               (broken       ? "VIOLATED"
                : count == 0 ? "not exercised"
                             : "holds") +
               " (exercised " + n(count) + ")\n";
    }
    for (std::size_t i = 0; i < ActWords.size(); ++i)
        out += "  " + (r.totals.acts[i] == 0 ? std::string("not exercised") : n(r.totals.acts[i]) + " times") + ": " +
               ActWords[i] + "\n";
    for (const OperatorsSeed& f : r.failures)
        out += "VIOLATION seed " + n(f.seed) + " " + f.violated + ": " + f.text + "\n  replay: " + replayOf(f, replay) +
               "\n";
    return out;
}

std::string toJson(const OperatorsResult& r, const std::string& replay, double cpuSeconds) {
    nlohmann::json promises = nlohmann::json::object();
    for (std::size_t i = 0; i < Promises.size(); ++i)
        promises[Promises[i].id] = r.totals.exercised[i];
    nlohmann::json acts = nlohmann::json::object();
    for (std::size_t i = 0; i < ActWords.size(); ++i)
        acts[ActWords[i]] = r.totals.acts[i];
    nlohmann::json failures = nlohmann::json::array();
    for (const OperatorsSeed& f : r.failures)
        failures.push_back(
            {{"seed", f.seed}, {"check", f.violated}, {"text", f.text}, {"replay", replayOf(f, replay)}});
    const nlohmann::json out = {{"seeds", r.seeds},
                                {"violations", r.failures.size()},
                                {"committed", r.totals.committed},
                                {"starts", r.totals.starts},
                                {"simulatedHours", static_cast<double>(r.totals.simulated.ms()) / 3600000.0},
                                {"cpuSeconds", cpuSeconds},
                                {"exercised", promises},
                                {"acts", acts},
                                {"log", r.log},
                                {"failures", failures}};
    return printableJson(out);
}

}  // namespace qs::campaign
