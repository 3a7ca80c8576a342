// Reconstructs the data tree after any transaction, for all replicas and times. Some trees are cached as keyframes,
// which share their unchanged znodes.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

class DataTreeCache {
public:
    /// `firstSequence` is the sequence number assigned to the first sequential znode under "/".
    explicit DataTreeCache(std::int32_t firstSequence) : m_initialTree(firstSequence) {}

    /// Returns the tree after `txn`, or the initial tree for a null `txn`.
    tree::Tree treeAfter(trace::TxnRef txn, const trace::Tables& tables);
    /// Stores `tree` as a keyframe if `txn` falls on the keyframe interval. Requires: `tree` is the data tree after
    /// `txn`.
    void maybeAddKeyframe(trace::TxnRef txn, const tree::Tree& tree);

private:
    static constexpr std::uint32_t KeyframeInterval = 64;

    tree::Tree m_initialTree;
    /// Cached data trees, keyed by the TxnRef::index of the last applied transaction.
    std::map<std::uint32_t, tree::Tree> m_keyframes;
};

}  // namespace qs::model
