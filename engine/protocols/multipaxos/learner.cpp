#include "engine/protocols/multipaxos/learner.h"

#include "engine/base/mutant.h"

namespace qs::multipaxos {

namespace {

/// A large entry counts as several, which bounds the memory of the retained entries.
std::size_t retentionCost(const Entry& entry) {
    constexpr std::size_t BytesPerUnit = 64UZ << 10U;
    return 1 + entry.size() / BytesPerUnit;
}

/// The entry carries the time of its leader. With their own clocks, replicas would compute different znodes. (P-15)
Execution executeAtLeaderTime(ReplicatedState& state, const Entry& entry, const Step& step) {
    if (QS_MUTANT(MultiPaxosUsesOwnClock))
        return execute(state, {entry.command, entry.origin, step.wallMs, entry.rules});
    return execute(state, entry);
}

}  // namespace

Learner::Learner(ReplicatedState snapshot, std::size_t retainedEntryCount)
    : m_state(std::move(snapshot)), m_maxRetainedCost(retainedEntryCount) {}

/// Replicas that execute the same entries in the same order reach the same state. (Paxos Made Simple, 3; P-15)
Execution Learner::execute(const EntryPtr& entry, NodeSet acceptors, const Step& step) {
    Execution result = executeAtLeaderTime(m_state, *entry, step);
    step.emitExecuted(*entry, result, m_state, acceptors);
    retain(entry);
    return result;
}

/// Keeps the entry for replicas that have fallen behind, and drops the oldest entries that exceed the limit.
void Learner::retain(const EntryPtr& entry) {
    m_retained.push_back(entry);
    m_retainedCost += retentionCost(*entry);

    while (m_retainedCost > m_maxRetainedCost) {
        m_retainedCost -= retentionCost(*m_retained.front());
        m_retained.pop_front();
    }
}

void Learner::install(const ReplicatedState& snapshot, const Step& step) {
    // An older state would undo writes that clients have seen. (P-08)
    QS_CHECK_PROTOCOL(snapshot.firstOpenSlot() > firstOpenSlot());

    m_state = snapshot;
    m_retained.clear();
    m_retainedCost = 0;
    step.emitTreeReset(m_state);
}

Message Learner::respondTo(const Ask& ask) const {
    QS_CHECK_PROTOCOL(ask.firstOpen < firstOpenSlot());

    const Slot missingCount = firstOpenSlot() - ask.firstOpen;
    if (missingCount > m_retained.size()) return Snapshot{std::make_shared<const ReplicatedState>(m_state)};

    // The replica asks again after each response, so catching up never fills the link.
    constexpr std::size_t TargetBytes = 256UZ << 10U;
    Entries response{.first = ask.firstOpen, .entries = {}};
    std::size_t bytes = 0;
    for (std::size_t i = m_retained.size() - missingCount; i < m_retained.size(); ++i) {
        response.entries.push_back(m_retained[i]);
        bytes += m_retained[i]->size();
        if (bytes >= TargetBytes) break;
    }
    return response;
}

}  // namespace qs::multipaxos
