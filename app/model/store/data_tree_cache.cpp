#include "app/model/store/data_tree_cache.h"

#include <vector>

#include "engine/base/containers.h"

namespace qs::model {

tree::Tree DataTreeCache::treeAfter(trace::TxnRef txn, const trace::Tables& tables) {
    // Go back to a known tree: a keyframe, a snapshot in the trace, or the initial tree.
    std::vector<trace::TxnRef> toReplay;  // Newest first.
    while (txn && !m_keyframes.contains(txn.index) && !tables.treeAfter(txn)) {
        toReplay.push_back(txn);
        txn = tables.previous(txn);
    }

    const auto startingTree = [&]() -> tree::Tree {
        auto* keyframe = findValue(m_keyframes, txn.index);
        if (keyframe) return *keyframe;
        return txn ? *tables.treeAfter(txn) : m_initialTree;
    };
    tree::Tree out = startingTree();
    for (auto it = toReplay.rbegin(); it != toReplay.rend(); ++it) {
        out.apply(*tables.txn(*it));
        maybeAddKeyframe(*it, out);
    }
    return out;
}

void DataTreeCache::maybeAddKeyframe(trace::TxnRef txn, const tree::Tree& tree) {
    if (txn.index % KeyframeInterval == 0) m_keyframes.emplace(txn.index, tree);
}

}  // namespace qs::model
