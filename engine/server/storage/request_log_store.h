// Translates the Persist effects of a consensus module into operations on a log file and a snapshot file. A driver uses
// it like a Store (store.h).
//
// To compact the files, the store replaces first the snapshot and then the log. A crash in between leaves a log with
// entries that the snapshot covers, and recovery ignores those.
#pragma once

#include "engine/protocols/registry/consensus_modules.h"
#include "engine/server/storage/recover.h"

namespace qs::storage {

template <class Consensus>
class RequestLogStore {
public:
    using Persist = typename Consensus::Persist;
    using DurableState = typename Consensus::DurableState;
    using SnapshotPtr = std::shared_ptr<const DurableState>;

    struct Recovered {
        DurableState state;
        /// Steps to execute before the peer starts. They remove a torn write and leftover files, and sync what was
        /// read.
        FileSteps repairSteps = {};
        std::size_t logBytes = 0;
        bool hadTornWrite = false;
    };

    /// `owner` describes the replica that may use the files.
    explicit RequestLogStore(std::string owner) : m_owner(std::move(owner)) {}

    /// Recovers from a directory. An empty directory yields a new replica with the tree `fresh`. Fails, naming the
    /// file, if a file is corrupt or missing, or if the data belongs to another protocol or another owner.
    Result<Recovered> recover(const DirectoryReader& directory, const tree::Tree& fresh = tree::Tree()) const;
    /// Returns the steps that make `persists` durable, with one sync for adjacent appends. A ReplaceState cancels the
    /// current compaction.
    FileSteps write(std::span<const Persist> persists);
    /// Starts a compaction. `checkpoint` must include every operation after its snapshot that has been passed
    /// to write(). The store keeps later ones in memory until the compaction ends.
    void beginSnapshot(const DurableState& checkpoint) { m_compacted = checkpoint; }
    /// Ends the compaction, after the caller has written and synced the snapshot as temporarySnapshotName(slot).
    FileSteps adoptSnapshotAndRollLog(Zxid slot);
    /// Returns the steps of a whole compaction.
    FileSteps snapshotAndRollLog(const DurableState& checkpoint);

private:
    static constexpr const request_log::Formats& Files = Consensus::FileAndWireFormats;

    std::string m_owner;
    std::optional<DurableState> m_compacted;  ///< The content of the files after the current compaction.
};

}  // namespace qs::storage
