#include "app/model/store/history_position_cache.h"

namespace qs::app {

HistoryPosition HistoryPositionCache::positionOf(trace::TxnRef txn, const HistoryPosition& hint,
                                                 const trace::Tables& tables) {
    std::int64_t after = 0;
    trace::TxnRef known = txn;
    std::int64_t count = 0;
    for (; known; known = tables.previous(known), ++after) {
        if (known == hint.txn) {
            count = hint.txnCount;
            break;
        }
        const auto it = m_cache.find(known.index);
        if (it == m_cache.end()) continue;
        count = it->second;
        break;
    }
    const HistoryPosition out{txn, count + after};
    addToCache(out);
    return out;
}

void HistoryPositionCache::addToCache(const HistoryPosition& position) {
    if (!position.txn || position.txn.index % m_stride != 0) return;
    m_cache.emplace(position.txn.index, position.txnCount);
    if (m_cache.size() <= MaxCacheSize) return;
    m_stride *= 2;
    std::erase_if(m_cache, [this](const auto& each) { return each.first % m_stride != 0; });
}

}  // namespace qs::app
