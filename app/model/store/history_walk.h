// Walks back through a history of transactions, change by change.
#pragma once

#include <variant>

#include "engine/trace/record/tables.h"

namespace qs::app {

/// Calls f(txn, change) for each create, set and delete of a znode in the history up to and including `last`, the
/// newest first, until f returns false. Looks at the newest 2000 transactions. The changes of a multi come one by one.
template <class F>
void walkBack(trace::TxnRef last, const trace::Tables& tables, F&& f) {
    int remaining = 2000;
    for (; last && remaining > 0; last = tables.previous(last), --remaining) {
        const tree::Txn& txn = *tables.txn(last);
        const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
        if (!multi) {
            if (!f(txn, txn.body)) return;
        } else if (!multi->failed()) {
            for (auto part = multi->parts.rbegin(); part != multi->parts.rend(); ++part)
                if (!std::holds_alternative<tree::CheckTxn>(*part) && !f(txn, tree::bodyOf(*part))) return;
        }
    }
}

}  // namespace qs::app
