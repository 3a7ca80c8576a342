#include "engine/protocols/zab/mutant_state.h"

#include <algorithm>
#include <utility>

#include "engine/protocols/zab/core.h"

namespace qs::zab {

bool MutantState::tryBufferWrite(const DurableOp& op) {
    if (m_isBuffering) m_bufferedWrites.push_back(op);
    return m_isBuffering;
}

void MutantState::flushBufferedWrites(Core& core, Effects& out) {
    m_isBuffering = false;
    for (DurableOp& op : std::exchange(m_bufferedWrites, {}))
        core.persist(std::move(op), out);
}

void MutantState::discardBufferedWrites() {
    m_isBuffering = false;
    m_bufferedWrites.clear();
}

void MutantState::dropLastTxnFromHistory(Core& core) {
    const Zxid last = core.m_history.lastZxid();
    const bool hasUnappliedTxn = !core.m_history.log().empty() && last > core.appliedZxid();
    if (!hasUnappliedTxn || core.areAllWritesDurable()) return;

    core.m_history.truncate(Zxid{last.value - 1});
}

bool MutantState::isInCommitLog(Zxid zxid) const {
    return !std::ranges::contains(m_omittedFromCommitLog, zxid);
}

void MutantState::appendState(StateEncoding& out) const {
    out.add(m_isBuffering, m_bufferedWrites.size(), m_omittedFromCommitLog.size(), m_ignoresNotifications);
}

}  // namespace qs::zab
