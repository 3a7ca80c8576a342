#include "engine/invariants/replica_digest_comparator.h"

#include "engine/base/overload.h"

namespace qs::invariants {

ReplicaDigestComparator::Comparison ReplicaDigestComparator::update(const trace::Record& record,
                                                                    const trace::Tables& tables,
                                                                    const CommittedTree& tree,
                                                                    const CommittedTree::CommittedTxn*& step) {
    if (isOneOf<trace::TreeReset, trace::NodeStarted>(record.event)) m_diverged[record.node] = false;
    const auto* applied = trace::as<trace::Applied>(record);
    if (!applied) return Comparison::Skipped;
    bool& diverged = m_diverged[record.node];
    step = diverged ? nullptr : tree.findTxn(applied->txn, tables);
    if (!step) return Comparison::Skipped;
    diverged = applied->digest != step->treeDigest;
    return diverged ? Comparison::Diverged : Comparison::Same;
}

}  // namespace qs::invariants
