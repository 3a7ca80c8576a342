// Gives the znode tree at the end of any history of transactions, for all replicas and moments. Keeps the trees after
// some transactions as keyframes; these share the znodes that did not change.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class TreeHistories {
public:
    /// `firstSequence`: number of the first sequential znode under "/".
    explicit TreeHistories(std::int32_t firstSequence) : m_first(firstSequence) {}

    /// The tree that results from the history up to and including `txn`; TxnRef 0: the tree of a new ensemble.
    tree::Tree at(trace::TxnRef txn, const trace::Tables& tables);
    /// Keeps `tree` as a keyframe if one is due at `txn`. Requires: `tree` is the tree after `txn`.
    void maybeAddKeyframe(trace::TxnRef txn, const tree::Tree& tree);

private:
    static constexpr std::uint32_t KeyframeInterval = 64;

    tree::Tree m_first;
    std::map<std::uint32_t, tree::Tree> m_keyframes;  ///< trees after some transactions, by TxnRef::index
};

}  // namespace qs::app
