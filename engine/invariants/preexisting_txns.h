// Finds the transactions that nodes had on disk before the trace began. Only an ensemble that is older than its trace
// has such transactions; the checks treat them as proposed and logged earlier.
#pragma once

#include "engine/base/membership.h"
#include "engine/trace/record/event_type_set.h"

namespace qs::check {

class PreexistingTxns {
public:
    static trace::EventTypeSet kinds() {
        return trace::EventTypeSet::of<trace::NodeStarted, trace::Persisted, trace::TreeReset>();
    }

    /// The transaction that `r` reports as read from disk by the first start of a node; 0: `r` reports none.
    trace::TxnRef observe(const trace::Record& r) {
        if (const auto* started = trace::as<trace::NodeStarted>(r)) {
            if (started->incarnation == 1) m_reading.insert(r.node);
        } else if (trace::as<trace::TreeReset>(r)) {
            m_reading.erase(r.node);  // the node has read its whole disk
        } else if (const auto* durable = trace::as<trace::Persisted>(r)) {
            if (m_reading.contains(r.node) && durable->what == trace::DurableKind::Txn) return durable->txn;
        }
        return {};
    }

private:
    NodeSet m_reading;
};

}  // namespace qs::check
