#include "engine/simulation/fuzz/fuzz_campaign.h"

#include <algorithm>

#include "engine/simulation/fuzz/shrink.h"

namespace qs::fuzz {

namespace {

constexpr std::uint64_t ShrinkSelfTestInterval = 1000;

}  // namespace

void FuzzTotals::add(const FuzzTotals& other) {
    submittedOperations += other.submittedOperations;
    checkedRegisters += other.checkedRegisters;
    undecidedRegisters += other.undecidedRegisters;
    acknowledgedOperations += other.acknowledgedOperations;
    connectionLosses += other.connectionLosses;
    committedOperations += other.committedOperations;
    epochChanges += other.epochChanges;
    leaderChanges += other.leaderChanges;
    faultCommandCount += other.faultCommandCount;
    outOfModelFaults += other.outOfModelFaults;
    for (const auto& [mode, count] : other.syncCountsByMode)
        syncCountsByMode[mode] += count;
    traceRecordCount += other.traceRecordCount;
    simulatedTime = simulatedTime + other.simulatedTime;
    for (std::size_t i = 0; i < goalCounts.size(); ++i)
        goalCounts[i] += other.goalCounts[i];

    // The checkers of a store depend on its settings, which vary with the seed.
    auto next = checkerStatuses.begin();
    for (const trace::CheckerStatus& check : other.checkerStatuses) {
        auto own = std::ranges::find(checkerStatuses, check.id, &trace::CheckerStatus::id);
        if (own == checkerStatuses.end()) {
            own = checkerStatuses.insert(next, check);
        } else {
            own->evaluationCount += check.evaluationCount;
            own->exercisedCount += check.exercisedCount;
            own->violationCount += check.violationCount;
        }
        next = std::next(own);
    }
}

void FuzzResult::addMetaCheckFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text) {
    if (!text) return;
    SeedResult found;
    found.seed = seed;
    found.replicaCount = replicaCount;
    found.violatedCheckId = check;
    found.violationText = *text;
    failures.push_back(std::move(found));
}

void FuzzResult::shrinkFailures(std::size_t maxFailures) {
    const std::size_t count = std::min(maxFailures, failures.size());
    for (std::size_t i = 0; i < count; ++i) {
        const auto failing = scenario::parse(failures[i].reproducingScenario, "");
        if (!failing) continue;
        const scenario::Scenario shrunk = shrinkScenario(*failing, failures[i].violatedCheckId);
        failures[i].reproducingScenario = scenario::format(shrunk);
        addMetaCheckFailure("M-05", failures[i].seed,
                            metaChecks.checkShrinking(*failing, shrunk, failures[i].violatedCheckId));
    }
}

FuzzResult runFuzzCampaign(const FuzzOptions& options) {
    FuzzResult out;
    out.replicaCount = options.replicaCount;
    out.protocol = options.protocol;
    const auto wanted = [&](const char* check) {
        return options.targetCheckId.empty() || options.targetCheckId == check;
    };
    for (std::uint64_t seed = options.firstSeed; seed <= options.lastSeed; ++seed) {
        const bool twice = (seed - options.firstSeed) % DeterminismCheckInterval == 0 && wanted("M-01");
        const SeedOptions one{.seed = seed,
                              .replicaCount = options.replicaCount,
                              .protocol = options.protocol,
                              .onlyCheckId = options.targetCheckId,
                              .computeTraceHash = options.hashAllTraces || twice,
                              .useRecipes = options.useRecipes,
                              .isProductionOnly = options.isProductionOnly,
                              .injectsAtRequests = options.injectsAtRequests};
        SeedResult r = fuzzWithSeed(one);
        ++out.seedCount;
        out.totals.add(r.totals);
        if (one.computeTraceHash) out.traceHashes.emplace(seed, r.traceHash);
        if (r.hasTooLittleActivity()) out.lowActivitySeeds.push_back(seed);
        if (!r.violatedCheckId.empty()) out.failures.push_back(std::move(r));
        if (twice)
            out.addMetaCheckFailure(
                "M-01", seed, out.metaChecks.checkDeterminism(out.traceHashes.at(seed), fuzzWithSeed(one).traceHash));
        if ((seed - options.firstSeed) % ShrinkSelfTestInterval == 0 && wanted("M-05") &&
            options.protocol == DefaultProtocol)
            out.addMetaCheckFailure("M-05", seed, out.metaChecks.runShrinkSelfTest(seed));
        const bool found = !out.failures.empty() && out.failures.back().violatedCheckId == options.targetCheckId;
        if (found || seed == UINT64_MAX) break;
    }
    return out;
}

}  // namespace qs::fuzz
