#include "app/model/store/history_positions.h"

namespace qs::app {

HistoryPosition HistoryPositions::of(trace::TxnRef txn, const HistoryPosition& near, const trace::Tables& tables) {
    std::int64_t after = 0;
    trace::TxnRef known = txn;
    std::int64_t count = 0;
    for (; known; known = tables.previous(known), ++after) {
        if (known == near.txn) {
            count = near.count;
            break;
        }
        const auto it = m_cache.find(known.index);
        if (it == m_cache.end()) continue;
        count = it->second;
        break;
    }
    const HistoryPosition out{txn, count + after};
    keep(out);
    return out;
}

void HistoryPositions::keep(const HistoryPosition& position) {
    if (!position.txn || position.txn.index % m_every != 0) return;
    m_cache.emplace(position.txn.index, position.count);
    if (m_cache.size() <= MaxCacheSize) return;
    m_every *= 2;
    std::erase_if(m_cache, [this](const auto& each) { return each.first % m_every != 0; });
}

}  // namespace qs::app
