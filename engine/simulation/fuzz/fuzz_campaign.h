// Fuzz campaigns. Each seed injects random faults and client requests into one simulator, then heals the ensemble and
// expects it to converge with every acknowledged write intact. Seeds are independent of each other.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/simulation/fuzz/goals.h"
#include "engine/simulation/fuzz/meta_checks.h"
#include "engine/trace/record/batch.h"

namespace qs::campaign {

struct SeedOptions {
    std::uint64_t seed = 1;
    int replicas = 3;  ///< The number of voters or acceptors, 1 to 9.
    Protocol protocol = Protocol::Zab;
    /// If set, only violations of this check are reported. One fault often violates several checks, and a run ends at
    /// the first violation. The run's own checks, such as "durability", are always reported.
    std::string onlyCheckId = {};
    bool computeTraceHash = false;  ///< Compute SeedResult::traceHash.
    bool useRecipes = false;        ///< Run recipe clients (see fuzzRecipesWithSeed()). Requires Protocol::Zab.
};

/// Totals for one seed or a whole campaign. Some fields have a different meaning in other protocols:
/// - Paxos: `operations` counts submitted values, `acknowledged` counts runs in which every learner learned the result,
///   `committed` counts chosen values, and `epochs` counts ballots.
/// - AP store: `acknowledged` counts all responses, and `committed` counts writes persisted by the server that received
///   them.
struct FuzzTotals {
    std::uint64_t operations = 0;              ///< Client requests submitted.
    std::uint64_t acknowledgedOperations = 0;  ///< Successful client writes.
    std::uint64_t connectionLosses = 0;        ///< Requests that ended in a connection loss.
    std::uint64_t committedOperations = 0;     ///< Transactions committed.
    std::uint64_t checkedRegisters = 0;        ///< Registers checked for linearizability.
    std::uint64_t undecidedRegisters = 0;      ///< Registers for which the linearizability check was inconclusive.
    std::uint64_t epochs = 0;                  ///< Epochs established after the first.
    std::uint64_t leaderChanges = 0;           ///< Epochs with a different leader than the previous epoch.
    std::uint64_t faults = 0;                  ///< Commands that injected or cleared a fault.
    /// Faults outside the fault model. They are injected only when the ensemble is expected to survive them, and are
    /// also counted in `faults`.
    std::uint64_t outOfModelFaults = 0;
    std::map<trace::SyncMode, std::uint64_t> syncs;
    std::uint64_t records = 0;
    VirtualTime simulatedTime;
    std::vector<trace::CheckerStatus> checks;
    GoalCounts goals{};

    void add(const FuzzTotals& other);
};

struct SeedResult {
    std::uint64_t seed = 0;
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    FuzzTotals totals;
    /// The first violation: a check ID, "durability", "linearizability", "liveness" or "internal". Empty if there was
    /// none.
    std::string violatedCheckId;
    std::string violationText;
    std::string reproducingScenario;  ///< A scenario that reproduces the run.
    std::uint64_t traceHash = 0;      ///< The trace::StreamHash of the run.
    bool useRecipes = false;          ///< See SeedOptions::useRecipes.
    /// The number of responses that an AP store or recipe run needs to be valid.
    static constexpr std::uint64_t MinResponses = 10;
    /// Returns true if the run had too little activity to be meaningful. A ZAB run needs 50 acknowledged writes, two
    /// epoch changes and one leader change. With two voters, no leader change is required, because the same node is
    /// nearly always elected. AP store and recipe runs need only MinResponses responses. Paxos runs and runs with a
    /// violation are always valid.
    bool hasTooLittleActivity() const {
        if (protocol == Protocol::Paxos) return false;
        if (useRecipes || protocol == Protocol::Eventual)
            return violatedCheckId.empty() && totals.acknowledgedOperations < MinResponses;
        const bool sameLeader = replicas > 2 && totals.leaderChanges < 1;
        return violatedCheckId.empty() && (totals.acknowledgedOperations < 50 || totals.epochs < 2 || sameLeader);
    }
};

SeedResult fuzzWithSeed(const SeedOptions& options);

struct FuzzOptions {
    std::uint64_t firstSeed = 1;
    std::uint64_t lastSeed = 20;
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    /// The ID of the check to look for (see SeedOptions::onlyCheckId). The first violation of that check ends the
    /// campaign. If empty, all seeds run.
    std::string targetCheckId = {};
    bool hashAllTraces = false;  ///< Hash every seed's trace, not just the seeds that run twice.
    bool useRecipes = false;     ///< See SeedOptions::useRecipes.
};

struct FuzzResult {
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    std::uint64_t seedCount = 0;
    FuzzTotals totals;
    std::vector<std::uint64_t> invalidSeeds;
    std::vector<SeedResult> failures;
    std::map<std::uint64_t, std::uint64_t> traceHashes;  ///< Keyed by seed.
    MetaChecks metaChecks;

    /// Shrinks the scenarios of the first `maxFailures` failures. Adds an M-05 failure for each shrunk scenario that
    /// does not violate the same check as the original.
    void shrinkFailures(std::size_t maxFailures);
    void addMetaFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text);
};

/// Runs the seeds in order until the check FuzzOptions::targetCheckId is violated. Starting with the first seed, every
/// 100th seed runs twice (M-01) and every 1000th is followed by MetaChecks::runShrinkSelfTest() (M-05). Each of these
/// meta-checks is skipped if a different check is targeted.
FuzzResult runFuzzCampaign(const FuzzOptions& options);

}  // namespace qs::campaign
