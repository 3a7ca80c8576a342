#include "engine/trace/record/raft_disk.h"

namespace qs::trace {

void LogTerms::replaceFrom(std::uint64_t first, std::uint64_t last, std::uint32_t term) {
    m_terms.erase(first > m_lastIndex + 1 ? m_terms.begin() : m_terms.lower_bound(first), m_terms.end());
    if (m_terms.empty() || m_terms.rbegin()->second != term) m_terms.emplace(first, term);
    m_lastIndex = last;
}

void LogTerms::recover(std::uint64_t snapshot, std::uint64_t last) {
    const std::uint32_t next = termAt(snapshot + 1);
    m_terms.erase(m_terms.begin(), m_terms.upper_bound(snapshot));
    m_terms.insert_or_assign(snapshot + 1, next);
    m_terms.insert_or_assign(m_lastIndex + 1, 0);
    m_lastIndex = last;
}

void RaftDisk::apply(const Record& r) {
    if (const auto* e = as<VoteSaved>(r)) vote = *e;
    if (as<DiskLost>(r)) {
        vote = {};
        log.replaceFrom(1, log.lastIndex(), 0);  // The remaining entries may be from other terms.
    }
    if (const auto* e = as<SlotAccepted>(r)) log.replaceFrom(e->slot, e->slot, e->ballot.round());
    if (const auto* e = as<SnapshotInstalled>(r)) log.replaceFrom(1, e->lastIndex, 0);
    if (const auto* e = as<DiskRead>(r)) log.recover(e->snapshot.value, e->last.value);
}

}  // namespace qs::trace
