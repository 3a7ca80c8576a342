// Iterates backward over the changes in a transaction history.
#pragma once

#include <variant>

#include "engine/trace/record/tables.h"

namespace qs::model {

/// Calls f(change) for the transaction, or for each operation of a successful multi in reverse order. Stops and returns
/// false as soon as f returns false.
template <class F>
bool forEachChangeBackward(const tree::Txn& txn, F&& f) {
    const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
    if (!multi) return f(txn.body);
    if (multi->hasFailed()) return true;
    for (auto part = multi->parts.rbegin(); part != multi->parts.rend(); ++part)
        if (!std::holds_alternative<tree::CheckTxn>(*part) && !f(tree::bodyOf(*part))) return false;
    return true;
}

/// Calls f(txn, change) for each change in the history up to and including `last`, newest first, until f returns false.
/// At most 2000 transactions are visited. The operations of a multi are passed individually.
template <class F>
void walkHistoryBackward(trace::TxnRef last, const trace::Tables& tables, F&& f) {
    constexpr int MaxTxns = 2000;
    for (int count = 0; last && count < MaxTxns; ++count) {
        const tree::Txn& txn = *tables.txn(last);
        if (!forEachChangeBackward(txn, [&](const tree::TxnBody& change) { return f(txn, change); })) return;
        last = tables.previous(last);
    }
}

}  // namespace qs::model
