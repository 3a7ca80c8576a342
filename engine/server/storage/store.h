// Translates a ZAB peer's Persist effects into file operations in ZooKeeper's formats. Each effect is atomic with
// respect to a power failure.
// Source: ZooKeeper 3.8 FileTxnSnapLog, FileTxnLog, AtomicFileWritingIdiom; zookeeper-protocol.md 6.
//
// A driver uses a store as follows:
// 1. Call recover(), execute the repair steps that it returns, and start the peer.
// 2. Collect the peer's Persist effects. When the disk is idle, pass them all to write() and execute the steps in
//    order. After each step, report a nonzero durablePersistId to the peer as Persisted. Consecutive appends share one
//    Fsync.
// 3. Call snapshotAndRollLog() periodically, while no steps are in progress.
// 4. Exit if a file operation fails, because only recover() can then determine what is on disk.
//
// Differences from ZooKeeper, which can lose or mix histories if it crashes at these points:
// - A snapshot that replaces the history is first written alongside it. Its last transaction Z goes to install.log.Z,
//   which later becomes log.Z (replay skips it, since the snapshot contains it). The rename to install.snapshot.Z
//   commits the replacement. While that file exists, recovery reads only it and the log with Z, and removes all other
//   logs and snapshots.
// - Creating the empty file truncate.Z commits a truncation. While that file exists, recovery removes everything after
//   Z.
// - A directory is synced after files in it are created, renamed or removed.
#pragma once

#include <optional>
#include <span>

#include "engine/protocols/zab/effects.h"
#include "engine/server/storage/file_op.h"
#include "engine/server/storage/record_index.h"

namespace qs::storage {

/// One log file.
struct LogSegment {
    Zxid firstZxid;  ///< zxid of the first record, as in the file name
    /// Index of the records in the file. The index is empty if the whole file is older than the snapshot that recovery
    /// loaded, or older than the newest Store::MinRetainedSnapshots snapshots.
    RecordIndex recordIndex;
};

/// An index of the files on disk, without their contents. Copies share the record index.
class Store {
public:
    using Persist = zab::Persist;
    using SnapshotPtr = zab::SnapshotPtr;

    /// Minimum number of snapshots on disk: the newest, plus two fallbacks in case a truncation removes it.
    static constexpr std::size_t MinRetainedSnapshots = 3;

    /// Used by recover(). Both lists describe the files on disk, in ascending order.
    Store(std::vector<LogSegment> segments, std::vector<Zxid> snapshots)
        : m_segments(std::move(segments)), m_snapshots(std::move(snapshots)) {}

    /// Returns the steps that make `persists` durable, in order. A truncation must not go below the oldest snapshot.
    FileSteps write(std::span<const zab::Persist> persists);
    /// Returns true if the next transaction will be appended to an existing file.
    bool hasOpenLog() const { return m_open; }
    /// Sets how many snapshots snapshotAndRollLog() keeps, along with the logs they need. `count` must be at least
    /// MinRetainedSnapshots (the default), or 0 to keep all.
    void setSnapshotRetainCount(std::size_t count) { m_retainCount = count; }

    /// Switches to standalone mode. Epochs are then written to a separate file, which preserves the promises that the
    /// server made as an ensemble member. Pass true for `deferSessions` if the disk has no standalone writes yet.
    /// Transactions that only open or close sessions then stay in memory until a znode changes, so that read-only
    /// clients leave the log untouched. A crash ends those sessions.
    void setStandalone(bool deferSessions);

    /// Saves a snapshot of the replica's tree, starts a new log file, and removes old snapshots and the logs that only
    /// they needed. Returns no steps if an equally new snapshot is on disk or transactions are being held in memory.
    /// The snapshot's last transaction must already have been passed to write().
    FileSteps snapshotAndRollLog(const zab::Snapshot& snapshot);
    /// Like snapshotAndRollLog(), for a snapshot that the caller has already written and synced under the name
    /// temporarySnapshotName(zxid). If snapshotAndRollLog() would do nothing, this only removes that file. write() must
    /// not have received a SaveSnapshot or TruncateLog since the caller started writing the snapshot.
    FileSteps adoptSnapshotAndRollLog(Zxid zxid);

    /// Appends the index to `out` for state comparison.
    void appendState(StateEncoding& out) const;

private:
    bool keepsInMemory(const tree::Txn& txn) const;
    void append(const tree::Txn& txn, std::string& batch, FileSteps& steps);
    void truncate(Zxid zxid, std::uint64_t id, FileSteps& steps);
    void replace(const zab::Snapshot& snapshot, std::uint64_t id, FileSteps& steps);
    void purge(FileSteps& steps);
    void freeOldIndexes();
    Zxid lastZxid() const { return m_segments.empty() ? Zxid{} : m_segments.back().recordIndex.lastZxid(); }

    std::vector<LogSegment> m_segments;
    std::vector<Zxid> m_snapshots;
    std::size_t m_retainCount = MinRetainedSnapshots;
    bool m_open = false;  ///< the next append goes to the last segment, not to a new one
    bool m_standalone = false;
    /// Session transactions that a standalone server has not written yet, or nullopt if transactions are written
    /// immediately.
    std::optional<std::vector<tree::TxnPtr>> m_held;
};

/// Adds the steps that replace the file `name` atomically by writing a temporary file and renaming it. The last step, a
/// SyncDirectory, completes the disk write with the ID `durable`.
void replaceFile(const std::string& name, std::string bytes, std::uint64_t durable, FileSteps& steps);
/// Returns the name under which a snapshot is written before it is renamed.
std::string temporarySnapshotName(Zxid zxid);
/// Completes a replacement marked by install.snapshot.Z and renames that file to snapshot.Z. `dead` lists the logs and
/// snapshots being replaced. `withLog` is true if install.log.Z still has to be renamed.
void finishInstall(Zxid zxid, const std::vector<std::string>& dead, bool withLog, FileSteps& steps);
/// Completes a truncation to zxid Z and removes its marker file, truncate.Z. `dead` lists the files that lie entirely
/// after Z. `cut` names the log that contains Z and the offset at which Z ends. Its name is empty if no log needs
/// truncating.
void finishTruncation(Zxid zxid, const std::vector<std::string>& dead, const Truncate& cut, FileSteps& steps);

}  // namespace qs::storage
