#include <map>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/txn_list.h"

namespace qs::invariants {

namespace {

/// Stores the longest sequence of transactions that any node has delivered. Every node's sequence must be a prefix or
/// an extension of it, which implies that any two sequences are prefix-related. Applied transactions count as delivered
/// once the node is serving. Equal TxnRefs imply equal contents, not just equal zxids.
class Agreement : public Checker {
public:
    Agreement()
        : Checker("Z-03", "Agreement",
                  "For any two nodes, one node's sequence of delivered transactions is a prefix of the other's.",
                  trace::EventTypeSet::of<trace::Applied, trace::TreeReset, trace::ServingStarted,
                                          trace::ServingStopped, trace::NodeKilled>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* applied = trace::as<trace::Applied>(r)) {
            Delivered& d = m_nodes[r.node];
            d.list.push_back(applied->txn);
            if (d.serving) verify(r, d, tables);
        } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
            replace(m_nodes[r.node], reset->txn, tables);
        } else if (trace::as<trace::ServingStarted>(r)) {
            m_nodes[r.node].serving = true;
            verify(r, m_nodes[r.node], tables);
        } else if (isOneOf<trace::ServingStopped, trace::NodeKilled>(r.event)) {
            m_nodes[r.node].serving = false;
        }
    }

private:
    struct Delivered {
        TxnList list;             ///< applied transactions, in order
        std::size_t checked = 0;  ///< length of the prefix of `list` that has been compared with m_order
        bool serving = false;
        bool diverged = false;  ///< a violation was reported for this node, so further violations are suppressed
    };

    /// Replaces the node's sequence with the history that ends at `end`.
    static void replace(Delivered& d, trace::TxnRef end, const trace::Tables& tables) {
        d.list = TxnList::historyOf(end, tables);
        d.checked = 0;
        d.diverged = false;
    }

    void verify(const trace::Record& r, Delivered& d, const trace::Tables& tables) {
        for (; d.checked < d.list.size() && !d.diverged; ++d.checked) {
            const trace::TxnRef mine = d.list[d.checked];
            recordEvaluation(d.checked < m_order.size());
            if (d.checked == m_order.size()) {
                m_order.push_back(mine);
            } else if (m_order[d.checked] != mine) {
                d.diverged = true;
                reportViolation(r, makeText<Phrase::DeliveryOrderDiffers>(r.node, text(mine, tables), d.checked + 1,
                                                                          text(m_order[d.checked], tables)));
            }
        }
    }

    static std::string text(trace::TxnRef ref, const trace::Tables& tables) {
        return toString(tables.zxid(ref)) + " " + txnName(ref, tables);
    }

    TxnList m_order;  ///< the longest sequence that any node has delivered
    std::map<NodeId, Delivered> m_nodes;
};

}  // namespace

std::unique_ptr<Checker> makeAgreementChecker() {
    return makeChecker<Agreement>();
}

}  // namespace qs::invariants
