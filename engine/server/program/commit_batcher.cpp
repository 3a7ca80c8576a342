#include "engine/server/program/commit_batcher.h"

namespace qs::server {

void CommitBatcher::onSubmitted(const zab::Persist& persist, const replica::Replica& replica) {
    const auto* append = std::get_if<zab::AppendTxn>(&persist.op);
    if (!append) return;
    const tree::Txn& txn = *append->txn;
    const bool hasSeveralChanges = replica.tree().exceedsBudget(txn, 1);
    if (hasSeveralChanges && replica.isLongTxn(txn)) endBatchAfter(persist.id - 1);
    // Add a fixed cost, because even a small transaction may fire many watches.
    m_batchCost += m_sliceBudget / 16 + tree::heapSize(txn.body);
    if (hasSeveralChanges || m_batchCost >= m_sliceBudget) endBatchAfter(persist.id);
}

void CommitBatcher::endBatchAfter(std::uint64_t persist) {
    if (persist > (m_batchEnds.empty() ? m_reported : m_batchEnds.back())) m_batchEnds.push_back(persist);
    m_batchCost = 0;
}

std::uint64_t CommitBatcher::nextBatchEnd(std::uint64_t durable) {
    if (m_batchEnds.empty() || m_batchEnds.front() > durable) return m_reported = durable;
    m_reported = m_batchEnds.front();
    m_batchEnds.pop_front();
    return m_reported;
}

}  // namespace qs::server
