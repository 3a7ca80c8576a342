#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/replica_digest_comparator.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// Compares the replicas' znodes using the tree digest, which covers the versions and zxids of all znodes outside
/// /zookeeper. That subtree is exempt because servers write configuration and quota usage there without a transaction.
class ZnodeVersions : public TreeChecker {
public:
    ZnodeVersions()
        : TreeChecker("S-06", "Znode versions",
                      "Each change increments the corresponding version, cversion or aversion by one. On every "
                      "replica, mzxid and pzxid are the zxids of the last data change and the last child change.",
                      ReplicaDigestComparator::eventTypes()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        forEachNewCommit(r, [&](const CommittedTree::CommittedTxn& step) {
            const tree::Txn& txn = *tables.txn(step.txn);
            if (std::holds_alternative<tree::ErrorTxn>(txn.body)) return;
            recordEvaluation(true);
            if (!step.versionsValid) {
                reportViolation(r, makeText<Phrase::CounterWrong>(step.zxid, txnName(txn.body)));
            }
        });
        const CommittedTree::CommittedTxn* step = nullptr;
        const auto found = m_digests.update(r, tables, *m_tree, step);
        if (found == ReplicaDigestComparator::Comparison::Skipped) return;
        recordEvaluation(true);
        if (found == ReplicaDigestComparator::Comparison::Diverged) {
            reportViolation(r, makeText<Phrase::ZnodesDiffer>(step->zxid, txnName(step->txn, tables), r.node));
        }
    }

private:
    ReplicaDigestComparator m_digests;
};

}  // namespace

std::unique_ptr<Checker> makeZnodeVersionsChecker() {
    return makeChecker<ZnodeVersions>();
}

}  // namespace qs::invariants
