#include "app/gui/views/txn_log/history_branches.h"

#include "engine/base/check.h"

namespace qs::views {

void HistoryBranches::extend(const trace::Tables& tables) {
    for (std::size_t i = m_positions.size(); i < tables.txnCount(); ++i) {
        const trace::TxnRef previous = tables.previous({static_cast<std::uint32_t>(i)});
        QS_CHECK(previous.index < i);
        Position position{m_positions[previous.index].branch, m_positions[previous.index].depth + 1};
        if (m_hasSuccessor[previous.index]) {
            position.branch = static_cast<std::uint32_t>(m_forkedAt.size());
            m_forkedAt.push_back(previous);
        }
        m_hasSuccessor[previous.index] = true;
        m_positions.push_back(position);
        m_hasSuccessor.push_back(false);
    }
}

bool HistoryBranches::contains(trace::TxnRef head, trace::TxnRef txn) const {
    const Position target = m_positions.at(txn.index);
    Position at = m_positions.at(head.index);
    while (at.branch > target.branch)
        at = m_positions[m_forkedAt[at.branch].index];
    return at.branch == target.branch && target.depth <= at.depth;
}

}  // namespace qs::views
