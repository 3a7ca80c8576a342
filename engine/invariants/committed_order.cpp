#include "engine/invariants/committed_order.h"

#include <algorithm>

namespace qs::invariants {

const std::vector<trace::TxnRef>& CommittedOrder::advance(const trace::Record& record, const trace::Tables& tables) {
    m_newlyCommitted.clear();
    trace::TxnRef end;
    if (const auto* committed = trace::as<trace::Committed>(record)) end = committed->txn;
    if (const auto* established = trace::as<trace::EpochEstablished>(record)) end = established->txn;
    // A Multi-Paxos leader commits again what its predecessors may have committed.
    if (!end || (m_tail && tables.zxid(end) <= tables.zxid(m_tail))) return m_newlyCommitted;
    for (trace::TxnRef at = end; at != m_tail; at = tables.previous(at)) {
        if (!at) {  // The history does not extend the committed order.
            m_newlyCommitted.clear();
            return m_newlyCommitted;
        }
        m_newlyCommitted.push_back(at);
        if (tables.treeAfter(at)) break;
    }
    std::reverse(m_newlyCommitted.begin(), m_newlyCommitted.end());
    m_tail = end;
    return m_newlyCommitted;
}

}  // namespace qs::invariants
