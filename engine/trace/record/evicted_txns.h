// Zxids and predecessors of the oldest transactions of a table, whose contents are forgotten. A leader numbers its
// transactions one after the other, and so does the table; such a run takes as much memory as a single transaction.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/base/ids.h"
#include "engine/trace/record/record.h"

namespace qs::trace {

class EvictedTxns {
public:
    /// Number of transactions: these have the indices from 1 to size().
    std::uint32_t size() const { return m_size; }
    /// Adds the transaction with the index size() + 1. `isKnown`: it is no stand-in (tree/stand_in.h).
    void add(Zxid zxid, TxnRef previous, bool isKnown);
    /// Requires of both functions: 1 <= ref.index <= size().
    Zxid zxid(TxnRef ref) const;
    TxnRef previous(TxnRef ref) const;
    /// The newest transaction with this zxid, stand-ins excluded; 0: there is none.
    TxnRef find(Zxid zxid) const;

private:
    /// Transactions with ascending indices and zxids, each the predecessor of the next.
    struct Run {
        std::uint32_t first = 0;  ///< index of the first transaction
        Zxid zxid;                ///< its zxid
        TxnRef previous;          ///< its predecessor
        bool isKnown = true;
    };
    const Run& runOf(std::uint32_t index) const;

    std::vector<Run> m_runs;
    std::uint32_t m_size = 0;
    Zxid m_highest;
};

}  // namespace qs::trace
