// Compact lists and sets of transactions. A run of consecutively numbered transactions, such as those of one leader,
// takes constant space.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/invariants/partition_point.h"
#include "engine/invariants/range_set.h"
#include "engine/trace/record/tables.h"

namespace qs::invariants {

class TxnList {
public:
    /// Returns the history that ends at `end`, oldest transaction first. Runs in linear time.
    static TxnList historyOf(trace::TxnRef end, const trace::Tables& tables);

    std::size_t size() const { return m_size; }
    bool empty() const { return m_size == 0; }
    /// Requires: index < size().
    trace::TxnRef operator[](std::size_t index) const;
    trace::TxnRef back() const { return (*this)[m_size - 1]; }
    void push_back(trace::TxnRef txn);
    /// Keeps the first `count` transactions. Requires: count <= size().
    void truncate(std::size_t count);
    /// Returns the number of leading transactions, among the first `count`, for which `isBefore` is true. The list must
    /// be partitioned by `isBefore`.
    template <class Predicate>
    std::size_t countWhile(std::size_t count, Predicate isBefore) const {
        return partitionPoint(count, [&](std::size_t i) { return isBefore((*this)[i]); });
    }
    /// Returns the transaction's index, or size() if it is not in the list. The list must be part of one history, so
    /// that its transaction numbers are ascending.
    std::size_t find(trace::TxnRef txn) const;

private:
    /// Transactions with consecutive numbers.
    struct Run {
        std::size_t offset = 0;   ///< list index of the first transaction
        std::uint32_t first = 0;  ///< TxnRef::index of the first transaction
    };
    std::vector<Run> m_runs;
    std::size_t m_size = 0;
};

class TxnSet {
public:
    void insert(trace::TxnRef txn) { m_indices.insert(txn.index); }
    bool contains(trace::TxnRef txn) const { return m_indices.contains(txn.index); }

private:
    RangeSet<std::uint32_t> m_indices;  ///< by TxnRef::index
};

}  // namespace qs::invariants
