// Stores the zxids and predecessors of transactions whose contents have been evicted from a table. Zxids and table
// indices are usually both consecutive, so the entries are run-length encoded.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/base/ids.h"
#include "engine/trace/record/record.h"

namespace qs::trace {

class EvictedTxnTable {
public:
    /// Returns the number of transactions. Their indices range from 1 to size().
    std::uint32_t size() const { return m_size; }
    /// Appends a transaction with index size() + 1. `isKnown` is false for a placeholder transaction.
    void add(Zxid zxid, TxnRef previous, bool isKnown);
    /// Returns the zxid of an evicted transaction. Like previous(), requires 1 <= ref.index <= size().
    Zxid zxid(TxnRef ref) const;
    TxnRef previous(TxnRef ref) const;
    /// Returns the newest non-placeholder transaction with this zxid, or 0 if there is none.
    TxnRef find(Zxid zxid) const;

private:
    /// A chain of transactions with consecutive indices and zxids.
    struct Run {
        std::uint32_t first = 0;  ///< index of the first transaction
        Zxid zxid;                ///< zxid of the first transaction
        TxnRef previous;          ///< predecessor of the first transaction
        bool isKnown = true;
    };
    const Run& runOf(std::uint32_t index) const;

    std::vector<Run> m_runs;
    std::uint32_t m_size = 0;
    Zxid m_highest;
};

}  // namespace qs::trace
