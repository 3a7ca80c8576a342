// Answers whether a history contains a transaction, without a walk through the history. All histories of a run form one
// tree with few branches; each transaction is stored as its branch and its depth.
#pragma once

#include <vector>

#include "engine/trace/record/tables.h"

namespace qs::app {

class HistoryBranches {
public:
    /// Reads the transactions that are new in the tables.
    void extend(const trace::Tables& tables);
    /// True if the history that ends with `of` contains `txn`; TxnRef 0 is in every history. Takes one step for each
    /// branch between `of` and `txn`. Requires: extend() has read both.
    bool contains(trace::TxnRef head, trace::TxnRef txn) const;

private:
    struct Position {
        std::uint32_t branch = 0;
        std::uint32_t depth = 0;
    };
    std::vector<Position> m_positions{Position{}};  ///< place of each transaction, by TxnRef::index
    std::vector<bool> m_hasSuccessor{false};  ///< by TxnRef::index: the transaction is not the last one of its branch
    /// By branch: the transaction after which the branch begins.
    std::vector<trace::TxnRef> m_forkedAt{trace::TxnRef{}};
};

}  // namespace qs::app
