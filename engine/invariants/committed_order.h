// Ghost state: the transactions in commit order, built from the leaders' commits and the initial history of each epoch.
// A history that does not extend this order is ignored here. Z-08 checks whether such a history contradicts the order.
// Source: verification.md, section 2 (the committed list C).
#pragma once

#include <vector>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::invariants {

class CommittedOrder {
public:
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::Committed, trace::EpochEstablished>();
    }
    /// `tail` is the last transaction that is already known to be committed.
    explicit CommittedOrder(trace::TxnRef tail = {}) : m_tail(tail) {}

    /// Returns the transactions that `record` commits for the first time, oldest first. Empty for most records. If the
    /// first one has a Tables::treeAfter(), it ends a snapshot that replaces the transactions before it.
    const std::vector<trace::TxnRef>& advance(const trace::Record& record, const trace::Tables& tables);

private:
    trace::TxnRef m_tail;
    std::vector<trace::TxnRef> m_newlyCommitted;
};

}  // namespace qs::invariants
