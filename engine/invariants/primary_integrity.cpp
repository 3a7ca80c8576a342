#include <map>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/txn_list.h"

namespace qs::invariants {

namespace {

/// Checks that a leader has every delivered transaction from earlier epochs. Each (transaction, epoch) pair is checked
/// at most once, when the transaction has been delivered and the epoch's leader has started broadcasting.
class PrimaryIntegrity : public Checker {
public:
    PrimaryIntegrity()
        : Checker("Z-07", "Primary integrity",
                  "Before its first broadcast, a leader has every transaction from earlier epochs that any node has "
                  "delivered or will deliver.",
                  trace::EventTypeSet::of<trace::Proposed, trace::Applied, trace::ServingStarted, trace::ServingStopped,
                                          trace::NodeKilled>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* proposed = trace::as<trace::Proposed>(r)) {
            onProposed(r, *proposed, tables);
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            if (m_serving.contains(r.node)) deliver(r, applied->txn, tables);
        } else if (const auto* serving = trace::as<trace::ServingStarted>(r)) {
            m_serving.insert(r.node);
            for (trace::TxnRef at = serving->txn; at && !m_delivered.contains(at); at = tables.previous(at))
                deliver(r, at, tables);
        } else if (isOneOf<trace::ServingStopped, trace::NodeKilled>(r.event)) {
            m_serving.erase(r.node);
        }
    }

private:
    struct Primary {
        NodeId leader;
        TxnList history;
        bool has(trace::TxnRef ref) const { return history.find(ref) < history.size(); }
    };

    void onProposed(const trace::Record& r, const trace::Proposed& e, const trace::Tables& tables) {
        const Epoch epoch = e.zxid.epoch();
        const auto [it, isFirst] = m_primaries.try_emplace(epoch);
        if (!isFirst) return;
        Primary& primary = it->second;
        primary.leader = r.node;
        primary.history = TxnList::historyOf(tables.previous(e.txn), tables);
        bool any = false;
        for (std::size_t i = 0; i < m_order.size(); ++i) {
            const trace::TxnRef ref = m_order[i];
            if (tables.zxid(ref).epoch() >= epoch) continue;
            any = true;
            if (primary.has(ref)) continue;
            reportViolation(r, makeText<Phrase::LeaderMissingDeliveredTxn>(primary.leader, epoch, tables.zxid(ref),
                                                                           txnName(ref, tables)));
            break;
        }
        recordEvaluation(any);
    }

    void deliver(const trace::Record& r, trace::TxnRef ref, const trace::Tables& tables) {
        if (m_delivered.contains(ref)) return;
        m_delivered.insert(ref);
        m_order.push_back(ref);
        const auto later = m_primaries.upper_bound(tables.zxid(ref).epoch());
        recordEvaluation(later != m_primaries.end());
        for (auto it = later; it != m_primaries.end(); ++it) {
            if (it->second.has(ref)) continue;
            reportViolation(r, makeText<Phrase::DeliveredTxnMissingFromLeader>(it->second.leader, it->first,
                                                                               tables.zxid(ref), txnName(ref, tables)));
            return;
        }
    }

    std::map<Epoch, Primary> m_primaries;
    NodeSet m_serving;
    TxnSet m_delivered;
    TxnList m_order;  ///< all transactions that any node has delivered
};

}  // namespace

std::unique_ptr<Checker> makePrimaryIntegrityChecker() {
    return makeChecker<PrimaryIntegrity>();
}

}  // namespace qs::invariants
