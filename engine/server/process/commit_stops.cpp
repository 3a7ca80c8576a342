#include "engine/server/process/commit_stops.h"

namespace qs::host {

void CommitStops::note(const zab::Persist& persist, const node::Replica& replica) {
    const auto* append = std::get_if<zab::AppendTxn>(&persist.op);
    if (!append) return;
    const tree::Txn& txn = *append->txn;
    const bool hasSeveralChanges = replica.tree().takesMore(txn, 1);
    if (hasSeveralChanges && replica.isLong(txn)) stopAfter(persist.id - 1);
    m_sinceStop += m_turn / 16 + tree::memoryOf(txn.body);  // any transaction may fire many watches
    if (hasSeveralChanges || m_sinceStop >= m_turn) stopAfter(persist.id);
}

void CommitStops::stopAfter(std::uint64_t persist) {
    if (persist > (m_stops.empty() ? m_reported : m_stops.back())) m_stops.push_back(persist);
    m_sinceStop = 0;
}

std::uint64_t CommitStops::next(std::uint64_t durable) {
    if (m_stops.empty() || m_stops.front() > durable) return m_reported = durable;
    m_reported = m_stops.front();
    m_stops.pop_front();
    return m_reported;
}

}  // namespace qs::host
