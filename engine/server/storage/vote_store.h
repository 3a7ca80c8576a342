// Translates a Multi-Paxos peer's Persist effects into file operations, in the formats of multipaxos/files.h. A driver
// uses it like a Store (store.h).
//
// To compact the files, the store replaces first the snapshot and then the log. A crash in between leaves a log with
// votes that the snapshot covers, and recovery ignores those.
#pragma once

#include "engine/protocols/multipaxos/files.h"
#include "engine/server/storage/recover.h"

namespace qs::storage {

class VoteStore {
public:
    using Persist = multipaxos::Persist;
    using SnapshotPtr = std::shared_ptr<const multipaxos::DurableState>;

    /// See multipaxos::encodeLog() for `owner`.
    explicit VoteStore(std::string owner) : m_owner(std::move(owner)) {}

    /// Returns the steps that make `persists` durable with one sync. Requires: there is at least one.
    FileSteps write(std::span<const Persist> persists);
    /// Starts a compaction. `checkpoint` must include every promise and vote after its snapshot that has been passed
    /// to write(). The store keeps later ones in memory until the compaction ends.
    void beginSnapshot(const multipaxos::DurableState& checkpoint) { m_compacted = checkpoint; }
    /// Ends the compaction, after the caller has written and synced the snapshot as temporarySnapshotName(slot).
    FileSteps adoptSnapshotAndRollLog(Zxid slot);
    /// Returns the steps of a whole compaction.
    FileSteps snapshotAndRollLog(const multipaxos::DurableState& checkpoint);

private:
    std::string m_owner;
    std::optional<multipaxos::DurableState> m_compacted;  ///< The content of the files after the current compaction.
};

struct RecoveredVotes {
    multipaxos::DurableState state;
    VoteStore store;
    /// Steps to execute before the peer starts. They remove a torn write and leftover files, and sync what was read.
    FileSteps repairSteps = {};
    std::size_t logBytes = 0;
    bool hadTornWrite = false;
};

/// Recovers from a directory. An empty directory yields a new replica with the tree `fresh`. Fails, naming the file, if
/// a file is corrupt or missing, or if the data belongs to ZAB or to another `owner`.
Result<RecoveredVotes> recoverVotes(const DirectoryReader& directory, const std::string& owner,
                                    const tree::Tree& fresh = tree::Tree());

}  // namespace qs::storage
