// Random campaigns of what operators do with servers: data directories that are moved, exchanged and restored, servers
// that run alone for a while, reconfigurations whose files cannot be written; between crashes, cut links and power
// failures. The servers run on real files (file_server.h). Seeds are independent of each other.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/simulation/operator_fuzz/served_history.h"

namespace qs::campaign {

/// Acts of an operator, or of the world around the servers, in a run.
enum class Act : std::uint8_t {
    Newcomer,
    Inherited,
    RanAlone,
    RanAloneInTheDark,
    Stranger,
    OwnDiskBack,
    Exchange,
    Backup,
    Reconfigured,
    ThereAndBack,
    ListKeptInside,
    ListLost,
    LogRemoved,
    LongTxn,
    LedInVain,
    PowerFailed,
    Forgot,
    TookBack,
    ReadAgain,
};
inline constexpr std::array<const char*, 19> ActWords{
    "a server of its own, with writes of its own, became a member",
    "the members began with disks that ZooKeeper left",
    "a member ran alone and came back",
    "a member ran alone while the whole ensemble was down",
    "a disk of another ensemble came to a member",
    "a member got its own disk back",
    "two members exchanged their disks",
    "a member's disk was replaced by an earlier copy",
    "the ensemble was reconfigured",
    "power failed on the way back to an earlier configuration",
    "a server could not write beside zoo.cfg",
    "a server could keep its configuration nowhere",
    "a start lacked one of the older logs",
    "a request grew into a transaction that learners refuse",
    "a leader with many writes of its own was cut off before it served",
    "power failed everywhere",
    "a server lost with the power what it had written and not synced",
    "a server took back what it held before it ran alone",
    "a server read its log again to be cut back",
};
using ActCounts = std::array<std::uint64_t, ActWords.size()>;

struct OperatorsSeed {
    std::uint64_t seed = 1;
    ActCounts acts{};
    ServedHistory::Counts exercised{};
    std::uint64_t committed = 0;
    std::uint64_t starts = 0;
    VirtualTime simulated;
    std::uint64_t hash = 0;  ///< hash of all that the servers applied
    std::string violated;    ///< id of the first broken promise, or "internal"; empty: none
    std::string text;
    std::vector<std::string> log;  ///< the acts with their times; empty unless asked for
};

struct OperatorsOptions {
    std::uint64_t first = 1;
    std::uint64_t last = 20;
    bool log = false;    ///< fill OperatorsSeed::log
    std::string stopAt;  ///< id of the only promise that counts; the first seed that breaks it is the last. Empty: all
};

OperatorsSeed runOperatorsSeed(std::uint64_t seed, const OperatorsOptions& options);

struct OperatorsResult {
    std::uint64_t seeds = 0;
    OperatorsSeed totals;  ///< sums of all seeds
    std::vector<OperatorsSeed> failures;
    std::vector<std::string> log;
};

/// Runs the seeds in order. Every hundredth, beginning with the first, runs twice, and both runs must be equal.
OperatorsResult runOperators(const OperatorsOptions& options);

}  // namespace qs::campaign
