// Checks whether a history contains a transaction without walking the history. All histories of a run form a tree with
// few branches, so each transaction is identified by its branch and depth.
#pragma once

#include <vector>

#include "engine/trace/record/tables.h"

namespace qs::views {

class HistoryBranches {
public:
    /// Indexes the transactions added to the tables since the last call.
    void extend(const trace::Tables& tables);
    /// Returns true if the history ending at `head` contains `txn`. TxnRef 0 is in every history. The cost is linear in
    /// the number of branches between the two. Both must have been indexed by extend().
    bool contains(trace::TxnRef head, trace::TxnRef txn) const;

private:
    struct Position {
        std::uint32_t branch = 0;
        std::uint32_t depth = 0;
    };
    /// The branch and depth of each transaction, indexed by TxnRef::index.
    std::vector<Position> m_positions{Position{}};
    /// Whether another transaction follows each transaction on its branch. Indexed by TxnRef::index.
    std::vector<bool> m_hasSuccessor{false};
    /// For each branch, the transaction from which it forks.
    std::vector<trace::TxnRef> m_forkedAt{trace::TxnRef{}};
};

}  // namespace qs::views
