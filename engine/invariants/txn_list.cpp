#include "engine/invariants/txn_list.h"

#include <algorithm>
#include <iterator>

#include "engine/base/check.h"

namespace qs::invariants {

TxnList TxnList::historyOf(trace::TxnRef end, const trace::Tables& tables) {
    std::vector<std::pair<std::uint32_t, std::uint32_t>> ranges;  // first and last number of each range, newest first
    TxnList out;
    for (trace::TxnRef current = end; current; current = tables.previous(current)) {
        if (!ranges.empty() && current.index + 1 == ranges.back().first) {
            ranges.back().first = current.index;
        } else {
            ranges.emplace_back(current.index, current.index);
        }
    }
    for (auto range = ranges.rbegin(); range != ranges.rend(); ++range) {
        out.m_runs.push_back({out.m_size, range->first});
        out.m_size += range->second - range->first + 1;
    }
    return out;
}

trace::TxnRef TxnList::operator[](std::size_t index) const {
    QS_CHECK(index < m_size);
    const Run* run = &m_runs.back();
    if (run->offset > index) run = &*std::prev(std::ranges::upper_bound(m_runs, index, {}, &Run::offset));
    return {run->first + static_cast<std::uint32_t>(index - run->offset)};
}

void TxnList::push_back(trace::TxnRef txn) {
    if (m_size == 0 || back().index + 1 != txn.index) m_runs.push_back({m_size, txn.index});
    ++m_size;
}

void TxnList::truncate(std::size_t count) {
    QS_CHECK(count <= m_size);
    m_size = count;
    while (!m_runs.empty() && m_runs.back().offset >= count)
        m_runs.pop_back();
}

std::size_t TxnList::find(trace::TxnRef txn) const {
    const std::size_t index = countWhile(m_size, [&](trace::TxnRef each) { return each < txn; });
    return index < m_size && (*this)[index] == txn ? index : m_size;
}

}  // namespace qs::invariants
