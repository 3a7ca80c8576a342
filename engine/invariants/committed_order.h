// The transactions in the order in which the ensemble committed them: by decisions of leaders, and as initial histories
// of epochs. Ghost state for the checks. A history that does not continue this order is ignored here; the check Z-08
// judges whether it contradicts the order. Source: verification.md 2, the committed list C.
#pragma once

#include <vector>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

class CommittedOrder {
public:
    static trace::EventTypeSet kinds() { return trace::EventTypeSet::of<trace::Committed, trace::EpochEstablished>(); }
    /// The transactions that `record` commits for the first time, oldest first; empty for most records.
    const std::vector<trace::TxnRef>& advance(const trace::Record& record, const trace::Tables& tables);

private:
    trace::TxnRef m_tail;
    std::vector<trace::TxnRef> m_newlyCommitted;
};

}  // namespace qs::check
