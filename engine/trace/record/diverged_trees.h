// The trees of ZAB replicas that do not follow from the history of their last transaction.
//
// The tables store one predecessor for each transaction, so they define one tree after it. With a safety rule turned
// off, a replica can apply a transaction after another predecessor, such as a write that it should have truncated. Its
// tree then diverges, and the difference survives in its snapshots and in those that it sends as a leader.
//
// The views and the recorder both apply every record to this class, and a checkpoint stores it. It needs the complete
// trace of a simulator. It does not see the copies of the tree that a replica keeps in memory (Core::checkpoint), so a
// TRUNC that reloads such a copy is assumed to end the divergence.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <vector>

#include "engine/trace/record/ensemble_settings.h"
#include "engine/trace/record/tables.h"

namespace qs::trace {

/// Returns whether the replicas of such an ensemble need DivergedTrees.
bool canDiverge(const EnsembleSettings& settings);

/// What DivergedTrees knows about one replica. A null tree is the one that follows from the history.
struct ReplicaTrees {
    using Snapshots = std::map<Zxid, TreePtr>;

    TreePtr current;
    Snapshots loaded;    ///< The snapshot of the last TreeReset, to which a TRUNC returns. At most one.
    Snapshots offered;   ///< The snapshots that leaders have started to send since the replica's last election.
    Snapshots unsynced;  ///< The snapshot from a leader that is not on disk yet. At most one.
    Snapshots onDisk;    ///< The newest snapshot files that have diverged.

    /// Returns the four lists in the order in which a recording stores them.
    auto snapshotLists(this auto& self) {
        return std::array{&self.loaded, &self.offered, &self.unsynced, &self.onDisk};
    }
    /// Returns all trees that are not null.
    std::vector<TreePtr> trees() const;
};

class DivergedTrees {
public:
    using Replicas = std::map<NodeId, ReplicaTrees>;
    /// Returns the tree that follows from the history of a transaction.
    using TreeAfter = std::function<tree::Tree(TxnRef)>;

    explicit DivergedTrees(Replicas replicas = {}) : m_replicas(std::move(replicas)) {}

    /// `lastApplied` is the last transaction that the record's node had applied before the record. `tables` is a Tables
    /// or a SegmentTables.
    void apply(const Record& record, TxnRef lastApplied, const auto& tables, const TreeAfter& treeAfter) {
        const auto* applied = as<Applied>(record);
        if (!applied) return applySnapshotEvent(record);

        TreePtr& current = m_replicas[record.node].current;
        if (!current && tables.previous(applied->txn) == lastApplied) return;

        tree::Tree next = current ? *current : treeAfter(lastApplied);
        next.apply(*tables.txn(applied->txn));
        current = std::make_shared<const tree::Tree>(std::move(next));
    }

    /// Returns the node's tree, or null if it follows from the history of its last transaction.
    TreePtr treeOf(NodeId node) const;
    /// Returns what a checkpoint must store, which is nothing unless some tree has diverged.
    Replicas replicas() const;

private:
    void applySnapshotEvent(const Record& record);

    Replicas m_replicas;
};

}  // namespace qs::trace
