// Lists and sets of transactions that take little memory: transactions that are numbered one after the other, as those
// of a leader are, take as much as a single one.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/invariants/partition_point.h"
#include "engine/invariants/range_set.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

class TxnList {
public:
    /// The history that ends with `end`, oldest transaction first. Takes time linear in its length.
    static TxnList historyOf(trace::TxnRef end, const trace::Tables& tables);

    std::size_t size() const { return m_size; }
    bool empty() const { return m_size == 0; }
    /// Requires: index < size().
    trace::TxnRef operator[](std::size_t index) const;
    trace::TxnRef back() const { return (*this)[m_size - 1]; }
    void push_back(trace::TxnRef txn);
    /// Keeps the first `count` transactions. Requires: count <= size().
    void truncate(std::size_t count);
    /// Number of transactions before the first one for which `isBefore` is false, among the first `count`. Requires: it
    /// is false for all behind that one.
    template <class Predicate>
    std::size_t countWhile(std::size_t count, Predicate isBefore) const {
        return partitionPoint(count, [&](std::size_t i) { return isBefore((*this)[i]); });
    }
    /// Place of the transaction in the list; size() if it is not there. Requires: the list is a part of one history,
    /// whose transactions have ascending numbers.
    std::size_t find(trace::TxnRef txn) const;

private:
    /// Transactions with ascending numbers.
    struct Run {
        std::size_t offset = 0;   ///< place of the first one in the list
        std::uint32_t first = 0;  ///< its TxnRef::index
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

}  // namespace qs::check
