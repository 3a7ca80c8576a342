#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/history_tree.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

/// Compares only adjacent epochs, which is sufficient because the prefix relation is transitive.
class LeaderCompleteness : public Checker {
public:
    LeaderCompleteness()
        : Checker("Z-08", "Leader completeness",
                  "Every transaction committed in an epoch is in the initial history of all later epochs, even if a "
                  "deposed leader commits it late.",
                  trace::EventTypeSet::of<trace::EpochEstablished, trace::Committed>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
            onEstablished(r, *established, tables);
        } else if (const auto* committed = trace::as<trace::Committed>(r)) {
            onCommitted(r, *committed, tables);
        }
    }

private:
    void onEstablished(const trace::Record& r, const trace::EpochEstablished& e, const trace::Tables& tables) {
        auto later = m_initial.upper_bound(e.epoch);
        if (later != m_initial.end()) verify(r, e.txn, *later, tables);
        const auto earlier = m_initial.lower_bound(e.epoch);
        if (earlier != m_initial.begin()) verify(r, std::prev(earlier)->second, {e.epoch, e.txn}, tables);
        // Commits can already exist for a newly established epoch only if the epoch number was reused after a disk
        // loss.
        const auto committed = m_committed.upper_bound(e.epoch);
        if (committed != m_committed.begin()) verify(r, std::prev(committed)->second, {e.epoch, e.txn}, tables);
        m_initial.try_emplace(e.epoch, e.txn);
    }
    void onCommitted(const trace::Record& r, const trace::Committed& e, const trace::Tables& tables) {
        const auto later = m_initial.upper_bound(e.zxid.epoch());
        if (later != m_initial.end()) verify(r, e.txn, *later, tables);
        m_committed[e.zxid.epoch()] = e.txn;
    }
    void verify(const trace::Record& r, trace::TxnRef required, const std::pair<Epoch, trace::TxnRef>& initial,
                const trace::Tables& tables) {
        recordEvaluation(static_cast<bool>(required));
        if (isHistoryPrefix(required, initial.second, tables)) return;
        reportViolation(r, makeText<Phrase::EpochMissingCommittedTxn>(initial.first, tables.zxid(required),
                                                                      txnName(required, tables)));
    }

    std::map<Epoch, trace::TxnRef> m_initial;    ///< last transaction of the initial history of each epoch
    std::map<Epoch, trace::TxnRef> m_committed;  ///< last transaction that the leader of each epoch committed
};

}  // namespace

std::unique_ptr<Checker> makeLeaderCompletenessChecker() {
    return makeChecker<LeaderCompleteness>();
}

}  // namespace qs::invariants
