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
    /// If set, violations of all other checks are ignored. This is needed because one fault often violates several
    /// checks and a run ends at the first violation. The run's own checks, such as "durability", always count.
    std::string onlyCheck = {};
    bool hash = false;     ///< Compute SeedResult::traceHash.
    bool recipes = false;  ///< Run recipe clients (see runRecipeSeed()). Requires Protocol::Zab.
};

/// Totals for one seed or a whole campaign. For Paxos, `operations` counts submitted values, `acknowledged` counts runs
/// in which every learner learned the result, `committed` counts chosen values, and `epochs` counts ballots. For the AP
/// store, `acknowledged` counts all responses and `committed` counts writes persisted by the server that received them.
struct Totals {
    std::uint64_t operations = 0;          ///< client requests submitted
    std::uint64_t acknowledged = 0;        ///< Successful client writes.
    std::uint64_t lost = 0;                ///< Requests that ended in a connection loss.
    std::uint64_t committed = 0;           ///< transactions committed
    std::uint64_t registers = 0;           ///< Registers checked for linearizability.
    std::uint64_t undecidedRegisters = 0;  ///< Registers for which that check was inconclusive.
    std::uint64_t epochs = 0;              ///< Epochs established after the first.
    std::uint64_t leaderChanges = 0;       ///< Epochs with a different leader than the previous epoch.
    std::uint64_t faults = 0;              ///< Commands that injected or cleared a fault.
    /// Faults outside the fault model, injected only when the ensemble must still survive them. Also counted in
    /// `faults`.
    std::uint64_t outOfModelFaults = 0;
    std::map<trace::SyncMode, std::uint64_t> syncs;
    std::uint64_t records = 0;
    VirtualTime simulated;
    std::vector<trace::CheckerStatus> checks;
    GoalCounts goals{};

    void add(const Totals& other);
};

struct SeedResult {
    std::uint64_t seed = 0;
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    Totals totals;
    /// The first violation: a check ID, "durability", "linearizability", "liveness" or "internal". Empty if there was
    /// none.
    std::string violated;
    std::string text;
    std::string scenario;         ///< A scenario that reproduces the run.
    std::uint64_t traceHash = 0;  ///< trace::StreamHash of the run
    bool recipes = false;         ///< see SeedOptions
    /// The number of responses that an AP store or recipe run needs to be valid.
    static constexpr std::uint64_t MinResponses = 10;
    /// Returns true if the run had too little activity to be meaningful: fewer than 50 acknowledged writes, fewer than
    /// two epoch changes, or no leader change. Two voters need no leader change, because both are required for a quorum
    /// and the same one nearly always wins. AP store and recipe runs need only MinResponses responses. A Paxos run,
    /// which always ends with a decision, and a run with a violation are always valid.
    bool invalid() const {
        if (protocol == Protocol::Paxos) return false;
        if (recipes || protocol == Protocol::Eventual) return violated.empty() && totals.acknowledged < MinResponses;
        const bool sameLeader = replicas > 2 && totals.leaderChanges < 1;
        return violated.empty() && (totals.acknowledged < 50 || totals.epochs < 2 || sameLeader);
    }
};

SeedResult runSeed(const SeedOptions& options);

struct FuzzOptions {
    std::uint64_t first = 1;
    std::uint64_t last = 20;
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    /// The ID of the check to look for (see SeedOptions::onlyCheck). Its first violation ends the campaign. If empty,
    /// all seeds run.
    std::string stopAt = {};
    bool hash = false;     ///< Hash every seed's trace, not just the seeds that run twice.
    bool recipes = false;  ///< see SeedOptions
};

struct FuzzResult {
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    std::uint64_t seeds = 0;
    Totals totals;
    std::vector<std::uint64_t> invalidSeeds;
    std::vector<SeedResult> failures;
    std::map<std::uint64_t, std::uint64_t> traceHashes;  ///< Keyed by seed.
    MetaChecks meta;

    /// Shrinks the scenarios of the first `maxFailures` failures. Adds an M-05 failure for each shrunk scenario that
    /// does not violate the same check as the original.
    void shrinkFailures(std::size_t maxFailures);
    void addMetaFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text);
};

/// Runs the seeds in order until the first violation of FuzzOptions::stopAt. Starting with the first seed, every 100th
/// seed runs twice (M-01) and every 1000th is followed by MetaChecks::runShrinkSelfTest() (M-05). Each of these is
/// skipped if FuzzOptions::stopAt names a different check.
FuzzResult runFuzzCampaign(const FuzzOptions& options);

}  // namespace qs::campaign
