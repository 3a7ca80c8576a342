// Base class for checkers that use the committed tree. The tree is shared within a CheckerSuite, because it is
// expensive to build.
#pragma once

#include "engine/invariants/checker.h"
#include "engine/invariants/committed_tree.h"

namespace qs::invariants {

class TreeChecker : public Checker {
public:
    void setSharedState(const SharedGhostState& shared) override { m_tree = shared.tree; }
    void observe(const trace::Record& record, const trace::Tables& tables) final {
        m_tree->advance(record, tables);
        check(record, tables);
    }

protected:
    /// `eventTypes` lists the event types that the checker observes in addition to those of CommittedTree.
    TreeChecker(std::string_view id, std::string_view name, std::string_view description,
                const trace::EventTypeSet& eventTypes)
        : Checker(id, name, description, eventTypes | CommittedTree::eventTypes()) {}
    /// Checks one record, which the tree already reflects.
    virtual void check(const trace::Record& record, const trace::Tables& tables) = 0;

    /// Calls f(step) for each transaction committed at or before `record` that this checker has not visited yet.
    template <class F>
    void forEachNewCommit(const trace::Record& record, F&& f) {
        m_next = m_tree->forEachFrom(m_next, [&](const CommittedTree::CommittedTxn& step) {
            const bool isFresh = step.recordSeq <= record.seq;
            if (isFresh) f(step);
            return isFresh;
        });
    }
    /// Returns true if the transaction with `zxid` was committed when `record` was written. Always true for counter 0,
    /// which marks the start of an epoch and has no transaction.
    bool wasCommittedAt(const trace::Record& record, Zxid zxid) const {
        if (zxid.counter() == 0) return true;
        const CommittedTree::CommittedTxn* step = m_tree->findTxn(zxid);
        return step && step->recordSeq <= record.seq;
    }
    /// Returns true for the /zookeeper subtree, where servers change znodes without a transaction (configuration, quota
    /// usage).
    static bool isSystemPath(std::string_view path) { return path == "/zookeeper" || path.starts_with("/zookeeper/"); }

    std::shared_ptr<CommittedTree> m_tree = std::make_shared<CommittedTree>(0);

private:
    std::size_t m_next = 0;
};

}  // namespace qs::invariants
