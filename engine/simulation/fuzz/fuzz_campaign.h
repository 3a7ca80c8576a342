// Random fault campaigns. Each seed draws faults and client requests for one Lab, then heals the ensemble and expects
// it to converge with every acknowledged write in place. Seeds are independent of each other.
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
    int replicas = 3;  ///< number of voters, or of acceptors, 1..9
    Protocol protocol = Protocol::Zab;
    /// Id of the only check whose findings count; empty: all checks count. One fault often violates several checks, and
    /// a run ends with the first finding that counts. What the run itself finds, such as "durability", always counts.
    std::string onlyCheck = {};
    bool hash = false;     ///< fills SeedResult::traceHash
    bool recipes = false;  ///< the clients run recipes (runRecipeSeed()); only for Protocol::Zab
};

/// Totals of one seed, or of all seeds of a swarm together. With Paxos `operations` counts the values handed over,
/// `acknowledged` the runs in which every learner knew the result, `committed` the chosen values, and `epochs` the
/// ballots. With the AP store `acknowledged` counts all answers, and `committed` the writes on the disk of their
/// server.
struct Totals {
    std::uint64_t operations = 0;          ///< client requests submitted
    std::uint64_t acknowledged = 0;        ///< client writes answered ok
    std::uint64_t lost = 0;                ///< requests whose answer never came, so their outcome is unknown
    std::uint64_t committed = 0;           ///< transactions committed
    std::uint64_t registers = 0;           ///< registers judged for linearizability
    std::uint64_t undecidedRegisters = 0;  ///< judged registers for which the search gave up
    std::uint64_t epochs = 0;              ///< epochs established, without the first
    std::uint64_t leaderChanges = 0;       ///< epochs whose leader is not the leader of the previous epoch
    std::uint64_t faults = 0;              ///< faults injected, and commands drawn that end faults
    /// Faults outside the fault model, drawn only where the ensemble must survive them all the same. They are counted
    /// in `faults`, too.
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
    /// First violation: the id of a check, "durability", "linearizability", "liveness" or "internal"; empty: none.
    std::string violated;
    std::string text;
    std::string scenario;         ///< the commands of the run as a scenario
    std::uint64_t traceHash = 0;  ///< trace::StreamHash of the run
    bool recipes = false;         ///< see SeedOptions
    /// Answers that a seed of the AP store, or with recipes, needs to say anything.
    static constexpr std::uint64_t MinResponses = 10;
    /// Whether too little happened for the seed to say anything: fewer than 50 acknowledged writes, fewer than two
    /// epochs after the first, or a single leader all the time. With two voters a single leader is normal: both are
    /// needed for a quorum, and the same voter nearly always wins. A seed with a violation is never invalid, nor is one
    /// of Paxos: it always ends with a decision. With the AP store and with recipes MinResponses are enough.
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
    /// Id of the check to look for, see SeedOptions::judge. Its first violation ends the swarm. Empty: all seeds run.
    std::string stopAt = {};
    bool hash = false;     ///< hash the traces of all seeds, not only of those that run twice
    bool recipes = false;  ///< see SeedOptions
};

struct FuzzResult {
    int replicas = 3;
    Protocol protocol = Protocol::Zab;
    std::uint64_t seeds = 0;
    Totals totals;
    std::vector<std::uint64_t> invalidSeeds;
    std::vector<SeedResult> failures;
    std::map<std::uint64_t, std::uint64_t> traceHashes;  ///< hash of the trace, by seed
    MetaChecks meta;

    /// Shrinks the scenarios of the first `most` failures. Adds an M-05 failure for each shrunk scenario that does not
    /// break the same check as the original.
    void shrinkFailures(std::size_t maxFailures);
    void addMetaFailure(const char* check, std::uint64_t seed, const std::optional<std::string>& text);
};

/// Runs the seeds in order, up to the first violation of FuzzOptions::stopAt. Beginning with the first seed, every
/// hundredth seed runs twice (M-01), and MetaChecks::runShrinkSelfTest() runs after every thousandth (M-05). Each of
/// the two is left out if FuzzOptions::stopAt is the id of another check.
FuzzResult runFuzzCampaign(const FuzzOptions& options);

}  // namespace qs::campaign
