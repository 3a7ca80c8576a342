// Counts the transactions in the history up to a given transaction. Memory is bounded: only some transactions have
// their count stored. The count of any other transaction is found from the nearest stored count before it.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"

namespace qs::app {

struct HistoryPosition {
    trace::TxnRef txn;
    std::int64_t count = 0;  ///< number of transactions in the history up to and including `txn`
};

class HistoryPositions {
public:
    /// The place of `txn`. `near`: a known place, which saves steps if it lies shortly before `txn` in its history.
    HistoryPosition positionOf(trace::TxnRef txn, const HistoryPosition& hint, const trace::Tables& tables);

    std::size_t cacheSize() const { return m_cache.size(); }

    static constexpr std::size_t MaxCacheSize = 4096;

private:
    void addToCache(const HistoryPosition& position);

    std::map<std::uint32_t, std::int64_t> m_cache;  ///< kept counts, by TxnRef::index
    std::uint32_t m_stride = 1;                     ///< counts are kept only where TxnRef::index is a multiple of this
};

}  // namespace qs::app
