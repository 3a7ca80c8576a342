// Detects the transactions that nodes had on disk before the trace began. They exist only if the ensemble is older than
// its trace, and the checkers treat them as already proposed and logged.
#pragma once

#include "engine/trace/record/event_type_set.h"

namespace qs::invariants {

class PreexistingTxns {
public:
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::NodeStarted, trace::Persisted, trace::TreeReset>();
    }

    /// Returns the transaction if `r` reports one being loaded from disk at a node's first start, or a null reference
    /// otherwise.
    trace::TxnRef observe(const trace::Record& r) {
        if (const auto* started = trace::as<trace::NodeStarted>(r)) {
            if (started->incarnation == 1) m_reading.insert(r.node);
        } else if (trace::as<trace::TreeReset>(r)) {
            m_reading.erase(r.node);  // The node has finished loading its disk.
        } else if (const auto* durable = trace::as<trace::Persisted>(r)) {
            if (m_reading.contains(r.node) && durable->what == trace::PersistedKind::Txn) return durable->txn;
        }
        return {};
    }

private:
    NodeSet m_reading;
};

}  // namespace qs::invariants
