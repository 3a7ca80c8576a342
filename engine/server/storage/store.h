// Store: turns the Persist effects of a ZAB peer into file operations in ZooKeeper's formats. A loss of power between
// any two file operations leaves the state before or after one effect, and nothing in between.
// Source: ZooKeeper 3.8 FileTxnSnapLog, FileTxnLog, AtomicFileWritingIdiom; zookeeper-protocol.md 6.
//
// How a driver uses a store:
//   recover(files) returns state, store and repairs. Carry out the repairs first, then start the peer.
//   Collect the peer's Persist effects. When the disk is free, pass all that wait to write() and carry out its steps in
//   order. After each step, report step.durable (unless 0) to the peer as Persisted. Consecutive appends share one
//   Fsync.
//   Call roll() now and then, when no steps are under way.
//   A file operation that fails must end the process: only recover() can tell what is on disk then.
//
// Departures from ZooKeeper, which can lose or mix histories when it crashes at these points:
// - A snapshot that replaces the history is first written beside it. The snapshot's last transaction Z goes to
//   install.log.Z, which later becomes log.Z (a replay skips it, because the snapshot contains it). The rename to
//   install.snapshot.Z makes the replacement final: while that file exists, recovery reads only it and the log with Z,
//   and removes all other logs and snapshots unread.
// - The creation of the empty file truncate.Z makes a truncation final: while that file exists, recovery removes
//   everything above Z.
// - A directory is synced after its files were created, renamed or removed.
#pragma once

#include <optional>
#include <span>

#include "engine/protocols/zab/effects.h"
#include "engine/server/storage/file_op.h"
#include "engine/server/storage/record_index.h"

namespace qs::storage {

/// One log file.
struct Segment {
    Zxid first;  ///< zxid in the file's name, that of its first record
    /// Index of the records. Empty for a file that lies wholly below the newest Store::MinRetainedSnapshots snapshots,
    /// or below the snapshot that recovery began with.
    RecordIndex records;
};

/// Index of the files on disk, without their contents. Copies share the index of the log.
class Store {
public:
    /// Number of snapshots that must stay on disk: the newest, and two that replace it if a truncation removes it.
    static constexpr std::size_t MinRetainedSnapshots = 3;

    /// Used by recover(). Both lists name the files on disk, in ascending order.
    Store(std::vector<Segment> segments, std::vector<Zxid> snapshots)
        : m_segments(std::move(segments)), m_snapshots(std::move(snapshots)) {}

    /// Returns the steps that make `persists` durable, in their order. Requires: a truncation is not below the oldest
    /// snapshot.
    Steps write(std::span<const zab::Persist> persists);
    /// Whether the next transaction goes to the end of an existing file.
    bool isOpen() const { return m_open; }
    /// Number of snapshots that roll() keeps, with the logs they need: at least MinRetainedSnapshots, or 0 for all. The
    /// default is MinRetainedSnapshots.
    void setSnapshotRetainCount(std::size_t count) { m_retainCount = count; }

    /// For a standalone server. Its epochs go to a file of their own, so that the promises of a member stay as they
    /// are. `quiet`: nobody has written to this disk alone yet. Sessions that only begin and end are then kept in
    /// memory until a transaction changes a znode, so that a look at the data leaves no trace in the log. A crash ends
    /// them.
    void setStandalone(bool deferSessions);

    /// Saves a snapshot of the replica's own tree, continues the log in a new file, and removes old snapshots and the
    /// logs that only these needed. Returns no steps if the newest snapshot on disk is at least as late, or
    /// transactions are kept in memory. Requires: the snapshot's last transaction was given to write().
    Steps roll(const zab::Snapshot& snapshot);
    /// Does the same as roll() for a snapshot that the caller has already written and synced as
    /// temporarySnapshot(zxid). Only removes that file where roll() returns no steps. Requires: write() got no
    /// SaveSnapshot and no TruncateLog since the caller began to write that snapshot.
    Steps rollTo(Zxid zxid);

    /// Appends the index to `out`, for tools that compare states.
    void appendState(StateEncoding& out) const;

private:
    bool keepsInMemory(const tree::Txn& txn) const;
    void append(const tree::Txn& txn, std::string& batch, Steps& steps);
    void truncate(Zxid zxid, std::uint64_t id, Steps& steps);
    void replace(const zab::Snapshot& snapshot, std::uint64_t id, Steps& steps);
    void purge(Steps& steps);
    void freeOldIndexes();
    Zxid lastZxid() const { return m_segments.empty() ? Zxid{} : m_segments.back().records.last(); }

    std::vector<Segment> m_segments;
    std::vector<Zxid> m_snapshots;
    std::size_t m_retainCount = MinRetainedSnapshots;
    bool m_open = false;        ///< the next append goes to the last segment, not to a new one
    bool m_standalone = false;  ///< setStandalone() was called
    /// Transactions that are not written yet; nullopt: each is written at once.
    std::optional<std::vector<tree::TxnPtr>> m_held;
};

/// Replaces the file `name` atomically: writes a temporary file and renames it. The last step, a SyncDirectory, carries
/// `durable`.
void replaceFile(const std::string& name, std::string bytes, std::uint64_t durable, Steps& steps);
/// Name of the file in which a snapshot is written before its rename to the final name.
std::string temporarySnapshot(Zxid zxid);
/// Completes a replacement for which install.snapshot.Z exists, and renames that file to snapshot.Z. `dead`: names of
/// the logs and snapshots that it replaces. `withLog`: install.log.Z is still to be renamed.
void finishInstall(Zxid zxid, const std::vector<std::string>& dead, bool withLog, Steps& steps);
/// Completes a truncation for which truncate.Z exists, and removes truncate.Z. `dead`: names of files wholly above Z.
/// `cut`: the file that holds Z, and the offset where Z ends; an empty name when no file is to be cut.
void finishTruncation(Zxid zxid, const std::vector<std::string>& dead, const Truncate& cut, Steps& steps);

}  // namespace qs::storage
