#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/replica_digest_comparator.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

class AtomicMulti : public TreeChecker {
public:
    AtomicMulti()
        : TreeChecker(
              "S-04", "Multi is atomic",
              "Every replica applies all operations of a multi under one zxid, or none of them if the multi failed.",
              ReplicaDigestComparator::eventTypes()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        const CommittedTree::CommittedTxn* step = nullptr;
        const auto found = m_digests.update(r, tables, *m_tree, step);
        if (found == ReplicaDigestComparator::Comparison::Skipped || !tables.txn(step->txn)) return;
        const auto* multi = std::get_if<tree::MultiTxn>(&tables.txn(step->txn)->body);
        if (!multi) return;
        recordEvaluation(multi->parts.size() > 1);
        if (found != ReplicaDigestComparator::Comparison::Diverged) return;
        reportViolation(r, multi->hasFailed() ? makeText<Phrase::FailedMultiApplied>(r.node, step->zxid)
                                              : makeText<Phrase::MultiPartiallyApplied>(r.node, step->zxid));
    }

private:
    ReplicaDigestComparator m_digests;
};

}  // namespace

std::unique_ptr<Checker> makeAtomicMultiChecker() {
    return makeChecker<AtomicMulti>();
}

}  // namespace qs::invariants
