// Fuzz campaigns. Each seed injects random faults and client requests into one simulator, then heals the ensemble and
// expects it to converge with every acknowledged write intact. Seeds are independent of each other.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/simulation/fuzz/fuzzer_self_checks.h"
#include "engine/simulation/fuzz/goal_tracker.h"
#include "engine/trace/record/batch.h"

namespace qs::fuzz {

struct SeedOptions {
    std::uint64_t seed = 1;
    int replicaCount = 3;  ///< The number of voters or acceptors, 1 to 9.
    Protocol protocol = DefaultProtocol;
    /// If set, violations of all other trace checks are ignored. This is useful because one fault often violates
    /// several checks, and a run ends at the first violation. The fuzzer's own checks, such as "durability", are always
    /// reported.
    std::string onlyCheckId = {};
    bool computeTraceHash = false;  ///< Compute SeedResult::traceHash.
    bool useRecipes = false;        ///< Run recipe clients (see fuzzRecipesWithSeed()). Requires a leader.
    /// Use only the settings of a server process. Otherwise, some seeds have smaller limits or the settings of a
    /// lesson.
    bool isProductionOnly = false;
    /// If false, a run of a protocol with a leader has only the crashes that force its leader to change.
    bool injectsRandomFaults = true;
    /// Also draw `inject` commands. Requires a leader, and no recipes. Without them, a seed has its usual outcome.
    bool injectsAtRequests = false;
};

/// Totals for one seed or a whole campaign. The field comments describe ZAB runs. Some fields differ in other
/// protocols:
/// - Paxos: `submittedOperations` counts submitted values, `acknowledgedOperations` counts runs in which every learner
///   learned the result, `committedOperations` counts chosen values, and `epochChanges` counts ballots.
/// - Multi-Paxos: `epochChanges` counts established ballots. `syncCountsByMode` counts ENTRIES as DIFF, and SNAPSHOT as
///   SNAP.
/// - AP store: `acknowledgedOperations` counts all responses, and `committedOperations` counts writes persisted by the
///   server that received them.
struct FuzzTotals {
    std::uint64_t submittedOperations = 0;     ///< Client requests submitted.
    std::uint64_t acknowledgedOperations = 0;  ///< Successful client writes.
    std::uint64_t connectionLosses = 0;        ///< Requests that ended in a connection loss.
    std::uint64_t committedOperations = 0;     ///< Transactions committed.
    std::uint64_t checkedRegisters = 0;        ///< Registers checked for linearizability.
    std::uint64_t undecidedRegisters = 0;      ///< Registers for which the linearizability check was inconclusive.
    std::uint64_t epochChanges = 0;            ///< Epochs established after the first.
    std::uint64_t leaderChanges = 0;           ///< Epochs with a different leader than the previous epoch.
    std::uint64_t faultCommandCount = 0;       ///< Commands that injected or cleared a fault.
    /// The number of injected faults that are outside the fault model. They are injected only when the ensemble is
    /// expected to survive them. `faultCommandCount` includes them.
    std::uint64_t outOfModelFaults = 0;
    std::map<trace::SyncMode, std::uint64_t> syncCountsByMode;
    std::uint64_t traceRecordCount = 0;
    VirtualTime simulatedTime;
    std::vector<trace::CheckerStatus> checkerStatuses;
    GoalCounts goalCounts{};

    void add(const FuzzTotals& other);
};

struct SeedResult {
    std::uint64_t seed = 0;
    int replicaCount = 3;
    Protocol protocol = DefaultProtocol;
    FuzzTotals totals;
    /// The ID of the first violated check, or empty if there was no violation. Besides trace check IDs, the value can
    /// be "burst", "durability", "linearizability", "liveness" or "internal".
    std::string violatedCheckId;
    std::string violationText;
    std::string reproducingScenario;  ///< A scenario that reproduces the run.
    std::uint64_t traceHash = 0;      ///< The trace::StreamHash of the run.
    bool useRecipes = false;          ///< See SeedOptions::useRecipes.
    /// The minimum number of responses for an AP store or recipe run to count as meaningful.
    static constexpr std::uint64_t MinResponses = 10;
    /// Returns true if the run had too little activity to be meaningful. A ZAB run needs 50 acknowledged writes, two
    /// epoch changes and one leader change. With two voters, no leader change is required, because the same node is
    /// nearly always elected. AP store and recipe runs need only MinResponses responses. Paxos runs and runs with a
    /// violation are always valid.
    bool hasTooLittleActivity() const {
        if (!traitsOf(protocol).hasZnodes) return false;
        if (useRecipes || !traitsOf(protocol).hasLeader)
            return violatedCheckId.empty() && totals.acknowledgedOperations < MinResponses;
        const bool sameLeader = replicaCount > 2 && totals.leaderChanges < 1;
        return violatedCheckId.empty() && (totals.acknowledgedOperations < 50 || totals.epochChanges < 2 || sameLeader);
    }
};

SeedResult fuzzWithSeed(const SeedOptions& options);

struct FuzzOptions {
    std::uint64_t firstSeed = 1;
    std::uint64_t lastSeed = 20;
    int replicaCount = 3;
    Protocol protocol = DefaultProtocol;
    /// The ID of the check to look for (see SeedOptions::onlyCheckId). The first violation of that check ends the
    /// campaign. If empty, all seeds run.
    std::string targetCheckId = {};
    /// If true, hashes every run's trace. Otherwise only the runs of the determinism check are hashed.
    bool hashAllTraces = false;
    bool useRecipes = false;         ///< See SeedOptions::useRecipes.
    bool isProductionOnly = false;   ///< See SeedOptions::isProductionOnly.
    bool injectsAtRequests = false;  ///< See SeedOptions::injectsAtRequests.
};

struct FuzzResult {
    int replicaCount = 3;
    Protocol protocol = DefaultProtocol;
    std::uint64_t seedCount = 0;
    FuzzTotals totals;
    std::vector<std::uint64_t> lowActivitySeeds;
    std::vector<SeedResult> failures;
    std::map<std::uint64_t, std::uint64_t> traceHashes;  ///< Keyed by seed.
    FuzzerSelfChecks metaChecks;

    /// Shrinks the scenarios of the first `maxFailures` failures. If a shrunk scenario no longer violates the original
    /// check, adds a failure of the shrinker check (M-05).
    void shrinkFailures(std::size_t maxFailures);
    void addMetaCheckFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text);
};

/// Runs the seeds in order until FuzzOptions::targetCheckId is violated. Starting with the first seed, every 100th seed
/// runs twice to check determinism (M-01), and every 1000th seed is followed by the shrinker self-test (M-05). If a
/// target check is set, these two checks run only if they are the target.
FuzzResult runFuzzCampaign(const FuzzOptions& options);

}  // namespace qs::fuzz
