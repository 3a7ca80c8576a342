// Fuzzes operator actions: moving, swapping, copying and restoring data directories, running servers standalone, and
// reconfiguring with read-only configuration files. The actions are interleaved with crashes, link cuts and power
// failures. The servers run on real files (file_server.h). Seeds are independent of each other.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/operator_fuzz/client_visible_history.h"

namespace qs::fuzz {

/// The operator actions and environment events that a run counts.
enum class OperatorEvent : std::uint8_t {
    StandaloneServerJoined,
    MigratedFromZooKeeper,
    RestoredIntoNewEnsemble,
    RestoredInPlace,
    DiskCopied,
    RanStandalone,
    RanStandaloneDuringOutage,
    ForeignDiskInserted,
    OriginalDiskRestored,
    DisksSwapped,
    BackupRestored,
    Reconfigured,
    RevertInterrupted,
    ConfigSavedInDataDir,
    ConfigSaveFailed,
    LogRemoved,
    OversizedTxn,
    LeaderIsolatedDuringSync,
    PowerFailed,
    UnsyncedDataLost,
    StandaloneWritesRefused,
    LogReloaded,
};
inline constexpr std::array<const char*, 22> OperatorEventDescriptions{
    "a standalone server joined the ensemble",
    "the members started from ZooKeeper data directories",
    "the members started from a backup of another ensemble",
    "all servers were restored from the snapshots and logs of one",
    "a server got a copy of another server's disk",
    "a member ran standalone and rejoined",
    "a member ran standalone while the whole ensemble was down",
    "a member got a disk from another ensemble",
    "a member got its original disk back",
    "two members swapped disks",
    "a member was restored from a backup",
    "the ensemble was reconfigured",
    "power failed while reverting to an earlier configuration",
    "a server could not update zoo.cfg and used its data directory instead",
    "a server could not save its configuration anywhere",
    "an older log file was missing at startup",
    "a request expanded into a transaction that was too large for learners",
    "a leader with many unreplicated writes was isolated before it could serve",
    "power failed on all servers",
    "a server lost unsynced writes in a power failure",
    "a member refused to start with writes from standalone mode",
    "a server reloaded its full log in order to truncate it",
};
using OperatorEventCounts = std::array<std::uint64_t, OperatorEventDescriptions.size()>;

struct OperatorSeedResult {
    std::uint64_t seed = 1;
    OperatorEventCounts eventCounts{};
    ClientVisibleHistory::ExerciseCounts invariantExerciseCounts{};
    std::uint64_t committedTxnCount = 0;
    std::uint64_t serverStartCount = 0;
    VirtualTime simulatedTime;
    std::uint64_t appliedTxnsHash = 0;  ///< A hash of every transaction that the servers applied.
    std::string violatedCheckId;  ///< The ID of the first violated invariant, or "internal". Empty if there was none.
    std::string violationText;
    std::vector<std::string> log;  ///< Timestamped events. Empty unless logging was requested.
};

struct OperatorFuzzOptions {
    std::uint64_t firstSeed = 1;
    std::uint64_t lastSeed = 20;
    bool keepLog = false;       ///< If true, events are recorded in OperatorSeedResult::log.
    std::string targetCheckId;  ///< If set, only this invariant is checked, and its first violation ends the campaign.
};

OperatorSeedResult fuzzOperatorActionsWithSeed(std::uint64_t seed, const OperatorFuzzOptions& options);

struct OperatorFuzzResult {
    std::uint64_t seedCount = 0;
    OperatorSeedResult totals;  ///< Totals over all seeds.
    std::vector<OperatorSeedResult> failures;
    std::vector<std::string> log;
};

/// Runs the seeds in order. Starting with the first, every 100th seed runs twice to check determinism.
OperatorFuzzResult runOperatorFuzz(const OperatorFuzzOptions& options);

}  // namespace qs::fuzz
