// The transactions of all explored executions, each linked to its predecessor. A transaction's content depends on the
// history before it (see createTxn()), so its hash identifies a whole history, like a TxnRef in the trace.
#pragma once

#include <unordered_map>
#include <vector>

#include "engine/zookeeper/tree/txn.h"

namespace qs::model_check {

/// The hash of a transaction's content, or 0 for the empty history.
using TxnHash = std::uint64_t;

class HistoryGraph {
public:
    /// Creates a createSession transaction that follows `previous`. `number` is the transaction's sequence number
    /// within the execution. The time field stores a hash of the preceding history, so transactions with equal content
    /// have equal histories.
    tree::TxnPtr createTxn(std::uint32_t number, Zxid zxid, const tree::TxnPtr& previous);

    static TxnHash hashOf(const tree::TxnPtr& txn) { return txn ? tree::contentHash(*txn) : 0; }
    /// Returns the predecessor of `txn`, or 0 if `txn` is the first transaction or was never proposed.
    TxnHash predecessorOf(TxnHash txn) const;
    Zxid zxidOf(TxnHash txn) const;
    /// Returns all transactions from the first up to and including `end`.
    std::vector<TxnHash> historyUpTo(TxnHash end) const;
    /// Returns true if the history that ends with `a` is a prefix of, or equal to, the history that ends with `b`.
    bool isPrefix(TxnHash a, TxnHash b) const;

private:
    struct Entry {
        tree::TxnPtr txn;
        TxnHash previous = 0;
    };
    std::unordered_map<TxnHash, Entry> m_entries;
};

}  // namespace qs::model_check
