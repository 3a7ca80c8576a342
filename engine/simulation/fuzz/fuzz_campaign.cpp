#include "engine/simulation/fuzz/fuzz_campaign.h"

#include <algorithm>

#include "engine/simulation/fuzz/shrink.h"

namespace qs::campaign {

namespace {

constexpr std::uint64_t ShrinkSelfTestInterval = 1000;

}  // namespace

void FuzzTotals::add(const FuzzTotals& other) {
    operations += other.operations;
    checkedRegisters += other.checkedRegisters;
    undecidedRegisters += other.undecidedRegisters;
    acknowledgedOperations += other.acknowledgedOperations;
    connectionLosses += other.connectionLosses;
    committedOperations += other.committedOperations;
    epochs += other.epochs;
    leaderChanges += other.leaderChanges;
    faults += other.faults;
    outOfModelFaults += other.outOfModelFaults;
    for (const auto& [mode, count] : other.syncs)
        syncs[mode] += count;
    records += other.records;
    simulatedTime = simulatedTime + other.simulatedTime;
    for (std::size_t i = 0; i < goals.size(); ++i)
        goals[i] += other.goals[i];
    if (checks.empty()) {
        checks = other.checks;
        return;
    }
    for (std::size_t i = 0; i < checks.size() && i < other.checks.size(); ++i) {
        checks[i].evaluationCount += other.checks[i].evaluationCount;
        checks[i].exercisedCount += other.checks[i].exercisedCount;
        checks[i].violationCount += other.checks[i].violationCount;
    }
}

void FuzzResult::addMetaFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text) {
    if (!text) return;
    SeedResult found;
    found.seed = seed;
    found.replicas = replicas;
    found.violatedCheckId = check;
    found.violationText = *text;
    failures.push_back(std::move(found));
}

void FuzzResult::shrinkFailures(std::size_t maxFailures) {
    const std::size_t count = std::min(maxFailures, failures.size());
    for (std::size_t i = 0; i < count; ++i) {
        const auto failing = scenario::parse(failures[i].reproducingScenario, "");
        if (!failing) continue;
        const scenario::Scenario shrunk = shrink(*failing, failures[i].violatedCheckId);
        failures[i].reproducingScenario = scenario::format(shrunk);
        addMetaFailure("M-05", failures[i].seed,
                       metaChecks.checkShrinking(*failing, shrunk, failures[i].violatedCheckId));
    }
}

FuzzResult runFuzzCampaign(const FuzzOptions& options) {
    FuzzResult out;
    out.replicas = options.replicas;
    out.protocol = options.protocol;
    const auto wanted = [&](const char* check) {
        return options.targetCheckId.empty() || options.targetCheckId == check;
    };
    for (std::uint64_t seed = options.firstSeed; seed <= options.lastSeed; ++seed) {
        const bool twice = (seed - options.firstSeed) % DeterminismCheckInterval == 0 && wanted("M-01");
        const SeedOptions one{seed,
                              options.replicas,
                              options.protocol,
                              options.targetCheckId,
                              options.hashAllTraces || twice,
                              options.useRecipes};
        SeedResult r = fuzzWithSeed(one);
        ++out.seedCount;
        out.totals.add(r.totals);
        if (one.computeTraceHash) out.traceHashes.emplace(seed, r.traceHash);
        if (r.hasTooLittleActivity()) out.invalidSeeds.push_back(seed);
        if (!r.violatedCheckId.empty()) out.failures.push_back(std::move(r));
        if (twice)
            out.addMetaFailure("M-01", seed,
                               out.metaChecks.checkDeterminism(out.traceHashes.at(seed), fuzzWithSeed(one).traceHash));
        if ((seed - options.firstSeed) % ShrinkSelfTestInterval == 0 && wanted("M-05") &&
            options.protocol == Protocol::Zab)
            out.addMetaFailure("M-05", seed, out.metaChecks.runShrinkSelfTest(seed));
        const bool found = !out.failures.empty() && out.failures.back().violatedCheckId == options.targetCheckId;
        if (found || seed == UINT64_MAX) break;
    }
    return out;
}

}  // namespace qs::campaign
