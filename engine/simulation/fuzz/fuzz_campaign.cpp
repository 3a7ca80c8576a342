#include "engine/simulation/fuzz/fuzz_campaign.h"

#include <algorithm>

#include "engine/simulation/fuzz/shrink.h"

namespace qs::campaign {

namespace {

constexpr std::uint64_t ShrinkSelfTestInterval = 1000;

}  // namespace

void Totals::add(const Totals& other) {
    operations += other.operations;
    registers += other.registers;
    undecidedRegisters += other.undecidedRegisters;
    acknowledged += other.acknowledged;
    lost += other.lost;
    committed += other.committed;
    epochs += other.epochs;
    leaderChanges += other.leaderChanges;
    faults += other.faults;
    outOfModelFaults += other.outOfModelFaults;
    for (const auto& [mode, count] : other.syncs)
        syncs[mode] += count;
    records += other.records;
    simulated = simulated + other.simulated;
    for (std::size_t i = 0; i < goals.size(); ++i)
        goals[i] += other.goals[i];
    if (checks.empty()) {
        checks = other.checks;
        return;
    }
    for (std::size_t i = 0; i < checks.size() && i < other.checks.size(); ++i) {
        checks[i].evaluated += other.checks[i].evaluated;
        checks[i].premiseTrue += other.checks[i].premiseTrue;
        checks[i].violations += other.checks[i].violations;
    }
}

void FuzzResult::addMetaFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text) {
    if (!text) return;
    SeedResult found;
    found.seed = seed;
    found.replicas = replicas;
    found.violated = check;
    found.text = *text;
    failures.push_back(std::move(found));
}

void FuzzResult::shrinkFailures(std::size_t maxFailures) {
    const std::size_t count = std::min(maxFailures, failures.size());
    for (std::size_t i = 0; i < count; ++i) {
        const auto failing = scenario::parse(failures[i].scenario, "");
        if (!failing) continue;
        const scenario::Scenario shrunk = shrink(*failing, failures[i].violated);
        failures[i].scenario = scenario::format(shrunk);
        addMetaFailure("M-05", failures[i].seed, meta.checkShrinking(*failing, shrunk, failures[i].violated));
    }
}

FuzzResult runFuzzCampaign(const FuzzOptions& options) {
    FuzzResult out;
    out.replicas = options.replicas;
    out.protocol = options.protocol;
    const auto wanted = [&](const char* check) { return options.stopAt.empty() || options.stopAt == check; };
    for (std::uint64_t seed = options.first; seed <= options.last; ++seed) {
        const bool twice = (seed - options.first) % DeterminismCheckInterval == 0 && wanted("M-01");
        const SeedOptions one{seed,           options.replicas,      options.protocol,
                              options.stopAt, options.hash || twice, options.recipes};
        SeedResult r = runSeed(one);
        ++out.seeds;
        out.totals.add(r.totals);
        if (one.hash) out.traceHashes.emplace(seed, r.traceHash);
        if (r.invalid()) out.invalidSeeds.push_back(seed);
        if (!r.violated.empty()) out.failures.push_back(std::move(r));
        if (twice)
            out.addMetaFailure("M-01", seed,
                               out.meta.checkDeterminism(out.traceHashes.at(seed), runSeed(one).traceHash));
        if ((seed - options.first) % ShrinkSelfTestInterval == 0 && wanted("M-05") && options.protocol == Protocol::Zab)
            out.addMetaFailure("M-05", seed, out.meta.runShrinkSelfTest(seed));
        const bool found = !out.failures.empty() && out.failures.back().violated == options.stopAt;
        if (found || seed == UINT64_MAX) break;
    }
    return out;
}

}  // namespace qs::campaign
