#include "engine/protocols/multipaxos/learner.h"

#include "engine/base/mutant.h"

namespace qs::multipaxos {

namespace {

/// A large entry counts as several, which bounds the memory of the retained entries.
std::size_t retentionCost(const Entry& entry) {
    constexpr std::size_t BytesPerUnit = std::size_t{64} << 10U;
    return 1 + entry.size() / BytesPerUnit;
}

}  // namespace

Execution Learner::execute(const EntryPtr& entry, NodeSet acceptors, const Step& step) {
    // The entry carries the time of its leader. With their own clocks, replicas would compute different znodes. (P-15)
    Execution out = QS_MUTANT(MultiPaxosUsesOwnClock)
                        ? multipaxos::execute(m_state, {entry->command, entry->origin, step.wallMs, entry->rules})
                        : multipaxos::execute(m_state, *entry);
    step.emitExecuted(*entry, out, m_state, acceptors);
    m_retained.push_back(entry);
    for (m_retainedCost += retentionCost(*entry); m_retainedCost > m_maxRetainedCost; m_retained.pop_front())
        m_retainedCost -= retentionCost(*m_retained.front());
    return out;
}

void Learner::install(const ReplicatedState& snapshot, const Step& step) {
    // An older state would undo writes that clients have seen. (P-08)
    QS_CHECK_PROTOCOL(snapshot.firstOpenSlot() > firstOpenSlot());
    m_state = snapshot;
    m_retained.clear();
    m_retainedCost = 0;
    step.emitEvent(trace::TreeReset{{}, m_state.tree.lastZxid()}, m_state.lastTxn);
}

Message Learner::respondTo(const Ask& ask) const {
    QS_CHECK_PROTOCOL(ask.firstOpen < firstOpenSlot());
    // The replica asks again after each response, so catching up never fills the link.
    constexpr std::size_t TargetBytes = std::size_t{256} << 10U;
    const Slot missing = firstOpenSlot() - ask.firstOpen;
    if (missing > m_retained.size()) return Snapshot{std::make_shared<const ReplicatedState>(m_state)};
    Entries out{ask.firstOpen, {}};
    std::size_t bytes = 0;
    for (std::size_t i = m_retained.size() - missing; i < m_retained.size() && bytes < TargetBytes; ++i)
        bytes += out.entries.emplace_back(m_retained[i])->size();
    return out;
}

Learner::Learner(ReplicatedState snapshot, std::size_t retainedEntryCount)
    : m_state(std::move(snapshot)), m_maxRetainedCost(retainedEntryCount) {}

}  // namespace qs::multipaxos
