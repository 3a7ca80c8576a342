// Computes the position of a transaction in its history. To bound memory, only some positions are cached. The others
// are found by walking back to the nearest cached one.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"

namespace qs::app {

struct HistoryPosition {
    trace::TxnRef txn;
    std::int64_t count = 0;  ///< The number of transactions up to and including `txn`.
};

class HistoryPositions {
public:
    /// Returns the position of `txn`. `hint` is a known position that speeds up the search if it is shortly before
    /// `txn`.
    HistoryPosition positionOf(trace::TxnRef txn, const HistoryPosition& hint, const trace::Tables& tables);

    std::size_t cacheSize() const { return m_cache.size(); }

    static constexpr std::size_t MaxCacheSize = 4096;

private:
    void addToCache(const HistoryPosition& position);

    std::map<std::uint32_t, std::int64_t> m_cache;  ///< Counts keyed by TxnRef::index.
    std::uint32_t m_stride = 1;                     ///< Only indexes that are multiples of this are cached.
};

}  // namespace qs::app
