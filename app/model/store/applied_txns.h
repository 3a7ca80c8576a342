// The last transaction that each node has applied, folded from records one after the other.
#pragma once

#include <map>

#include "engine/trace/record/record.h"

namespace qs::app {

class AppliedTxns {
public:
    void fold(const trace::Record& record) {
        if (const auto* applied = trace::as<trace::Applied>(record)) {
            m_last[record.node] = applied->txn;
        } else if (const auto* reset = trace::as<trace::TreeReset>(record)) {
            m_last[record.node] = reset->txn;
        } else if (const auto* serving = trace::as<trace::ServingStarted>(record)) {
            m_last[record.node] = serving->txn;
        }
    }
    /// TxnRef 0: the node has applied none.
    trace::TxnRef of(NodeId node) const {
        const auto last = m_last.find(node);
        return last == m_last.end() ? trace::TxnRef() : last->second;
    }

private:
    std::map<NodeId, trace::TxnRef> m_last;
};

}  // namespace qs::app
