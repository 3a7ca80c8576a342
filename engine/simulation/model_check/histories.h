// The transactions of all explored futures, each with its predecessor. The content of a transaction depends on the
// history before it (see propose()), so one name stands for a whole history, as a TxnRef does in the trace.
#pragma once

#include <unordered_map>
#include <vector>

#include "engine/zookeeper/tree/txn.h"

namespace qs::explorer {

/// Hash of a transaction's content; 0: the empty history.
using TxnHash = std::uint64_t;

class Histories {
public:
    /// Creates a transaction that opens a session; `number` counts the transactions of one future. The time field of
    /// the transaction holds a hash of `previous` and the history before it, so that transactions with equal contents
    /// have equal histories.
    tree::TxnPtr propose(std::uint32_t number, Zxid zxid, const tree::TxnPtr& previous);

    static TxnHash hashOf(const tree::TxnPtr& txn) { return txn ? tree::contentHash(*txn) : 0; }
    /// The predecessor of `txn`; 0 for the first transaction and for a transaction that no leader proposed.
    TxnHash previous(TxnHash txn) const;
    Zxid zxid(TxnHash txn) const;
    /// All transactions from the first up to `end`.
    std::vector<TxnHash> upTo(TxnHash end) const;
    /// Whether the history that ends with `a` is a prefix of the one that ends with `b`, or equal to it.
    bool isPrefix(TxnHash a, TxnHash b) const;
    const tree::TxnPtr& txn(TxnHash name) const { return m_entries.at(name).txn; }

private:
    struct Entry {
        tree::TxnPtr txn;
        TxnHash previous = 0;
    };
    std::unordered_map<TxnHash, Entry> m_entries;
};

}  // namespace qs::explorer
