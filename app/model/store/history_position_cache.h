// Computes a transaction's position, which is the number of transactions in the history up to and including it. To
// bound memory, only some positions are cached. Other positions are computed by walking back to the nearest cached
// transaction.
#pragma once

#include <map>

#include "engine/trace/record/tables.h"

namespace qs::app {

struct HistoryPosition {
    trace::TxnRef txn;
    std::int64_t txnCount = 0;  ///< The number of transactions up to and including `txn`.
};

class HistoryPositionCache {
public:
    /// Returns the position of `txn`. `hint` is a known position that speeds up the search if it is shortly before
    /// `txn`.
    HistoryPosition positionOf(trace::TxnRef txn, const HistoryPosition& hint, const trace::Tables& tables);

    std::size_t cacheSize() const { return m_cache.size(); }

    static constexpr std::size_t MaxCacheSize = 4096;

private:
    void addToCache(const HistoryPosition& position);

    std::map<std::uint32_t, std::int64_t> m_cache;  ///< Cached transaction positions, keyed by TxnRef::index.
    /// A position is cached only if its transaction index is a multiple of this stride.
    std::uint32_t m_stride = 1;
};

}  // namespace qs::app
