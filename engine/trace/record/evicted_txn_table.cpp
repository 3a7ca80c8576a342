#include "engine/trace/record/evicted_txn_table.h"

#include <algorithm>

#include "engine/base/check.h"

namespace qs::trace {

void EvictedTxnTable::add(Zxid zxid, TxnRef previous, bool isKnown) {
    const std::uint32_t index = ++m_size;
    m_highest = std::max(m_highest, zxid);
    if (!m_runs.empty()) {
        const Run& last = m_runs.back();
        const bool follows = previous.index + 1 == index && zxid.value == last.zxid.value + (index - last.first);
        if (follows && last.isKnown == isKnown) return;
    }
    m_runs.push_back({index, zxid, previous, isKnown});
}

const EvictedTxnTable::Run& EvictedTxnTable::runOf(std::uint32_t index) const {
    QS_CHECK(index >= 1 && index <= m_size);
    const auto after = std::ranges::upper_bound(m_runs, index, {}, &Run::first);
    return *(after - 1);
}

Zxid EvictedTxnTable::zxid(TxnRef ref) const {
    const Run& run = runOf(ref.index);
    return Zxid{run.zxid.value + (ref.index - run.first)};
}

TxnRef EvictedTxnTable::previous(TxnRef ref) const {
    const Run& run = runOf(ref.index);
    return ref.index == run.first ? run.previous : TxnRef{ref.index - 1};
}

TxnRef EvictedTxnTable::find(Zxid zxid) const {
    if (zxid > m_highest) return {};
    std::uint32_t end = m_size + 1;
    for (auto run = m_runs.rbegin(); run != m_runs.rend(); end = run->first, ++run) {
        const bool contains = zxid >= run->zxid && zxid.value - run->zxid.value < end - run->first;
        if (contains && run->isKnown) return {run->first + static_cast<std::uint32_t>(zxid.value - run->zxid.value)};
    }
    return {};
}

}  // namespace qs::trace
