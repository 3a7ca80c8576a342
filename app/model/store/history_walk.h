// Iterates backward over the changes in a transaction history.
#pragma once

#include <variant>

#include "engine/trace/record/tables.h"

namespace qs::app {

/// Calls f(txn, change) for each change in the history up to and including `last`, newest first, until f returns false.
/// At most 2000 transactions are visited. The operations of a multi are passed individually.
template <class F>
void walkHistoryBackward(trace::TxnRef last, const trace::Tables& tables, F&& f) {
    int remaining = 2000;
    for (; last && remaining > 0; last = tables.previous(last), --remaining) {
        const tree::Txn& txn = *tables.txn(last);
        const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
        if (!multi) {
            if (!f(txn, txn.body)) return;
        } else if (!multi->hasFailed()) {
            for (auto part = multi->parts.rbegin(); part != multi->parts.rend(); ++part)
                if (!std::holds_alternative<tree::CheckTxn>(*part) && !f(txn, tree::bodyOf(*part))) return;
        }
    }
}

}  // namespace qs::app
