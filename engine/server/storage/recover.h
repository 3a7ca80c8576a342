// Recovery: reads a replica's directory back into the durable state of a ZAB peer.
// Source: ZooKeeper 3.8 FileTxnSnapLog.restore, QuorumPeer.loadDataBase; zookeeper-protocol.md 6. Departs where
// ZooKeeper would start with a part of the history: a log with damage or a hole is refused, but for the torn end of a
// log and some gaps that ZooKeeper itself leaves (gap_checker.h has the rule). An older snapshot replaces a damaged one
// only with logs that reach from it to the damaged one without a hole.
#pragma once

#include <limits>
#include <span>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/protocols/zab/core.h"
#include "engine/server/storage/store.h"

namespace qs::storage {

struct Recovered {
    /// Durable state of the peer. The last transaction of its snapshot comes from the log; if that record is gone, a
    /// stand-in takes its place (tree/stand_in.h).
    zab::DurableState state;
    Store store;
    /// Steps to carry out before the peer starts. They finish what a crash interrupted, cut off torn ends of logs,
    /// remove leftover files, and sync the newest log, whose last bytes may be in the page cache only. For a new
    /// replica they write snapshot.0.
    Steps repairs;
    std::size_t sinceSnapshot = 0;       ///< number of logged transactions above the newest snapshot
    std::uint32_t logs = 0;              ///< number of log files read
    bool torn = false;                   ///< the last record was incomplete and is dropped
    std::optional<Error> snapshotError;  ///< damage of the newest snapshot, which an older one and the logs replace
    bool unfinished = false;             ///< a truncation or snapshot replacement was interrupted; repairs finish it
    Epoch standaloneEpoch;               ///< last epoch that a standalone server has begun with these files; 0: none
};

/// A directory whose files are read in pieces, because together they may be far larger than the replica's state.
class DirectoryReader {
public:
    virtual ~DirectoryReader() = default;
    /// Names of all files. Errors: the directory cannot be listed, or a file lies in the wrong one of dataDir and
    /// dataLogDir; the error names the directory or file.
    virtual Result<std::vector<std::string>> names() const = 0;
    /// Fills `into` with the file's bytes from `offset` on. Returns their number, which is less than the size of `into`
    /// only at the end of the file. Requires: `name` is one of names(). Errors: the file cannot be read; the error
    /// names it.
    virtual Result<std::size_t> read(const std::string& name, std::uint64_t offset, std::span<char> into) const = 0;
};

/// Limit for the transactions that recovery holds in memory: at most twice `transactions`. At least the last
/// `transactions` stay in the history; older ones may be applied to the tree that the history begins with. They stay on
/// disk, after DurableState::reloadableFrom.
struct HistoryLimit {
    std::size_t transactions = std::numeric_limits<std::size_t>::max();
};

/// Logs without a snapshot, as ZooKeeper before 3.5.3 may leave them.
enum class LogsWithoutSnapshot : std::uint8_t {
    Reject,
    Accept,  ///< they are read if they begin with the first transaction of all
};

/// Recovers from a directory. An empty one is a new replica, which starts with the tree `fresh`. `extendedTypes`: see
/// tree::kindOf(). Errors name the file and, for damage in a file, its offset.
Result<Recovered> recover(const DirectoryReader& folder, HistoryLimit keep, const tree::Tree& fresh = tree::Tree(),
                          LogsWithoutSnapshot policy = LogsWithoutSnapshot::Reject, bool extendedTypes = true);
Result<Recovered> recover(const Files& files, const tree::Tree& fresh = tree::Tree());

}  // namespace qs::storage
