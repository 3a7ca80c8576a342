// The learner of a Multi-Paxos peer. It executes the chosen entries in slot order, and retains the latest ones for
// replicas that have fallen behind. Source: Chandra, Griesemer and Redstone, "Paxos Made Live", section 5.5.
#pragma once

#include <deque>

#include "engine/protocols/multipaxos/effects.h"

namespace qs::multipaxos {

class Learner {
public:
    Learner(ReplicatedState snapshot, std::size_t retainedEntryCount);

    const ReplicatedState& state() const { return m_state; }
    Slot firstOpenSlot() const { return m_state.firstOpenSlot(); }

    /// Executes the chosen entry of the first open slot, and retains it for respondTo(). `acceptors` serves only the
    /// trace. It is the quorum that this peer has counted as the leader, or empty if the peer has learned the entry
    /// from another one.
    Execution execute(const EntryPtr& entry, NodeSet acceptors, const Step& step);
    /// Continues from another replica's state. Requires: `snapshot` has executed more slots than this learner.
    void install(const ReplicatedState& snapshot, const Step& step);
    /// Returns Entries, or a Snapshot if the first entry is no longer retained. Requires: ask.firstOpen is below
    /// firstOpenSlot().
    Message respondTo(const Ask& ask) const;

private:
    void retain(const EntryPtr& entry);

    ReplicatedState m_state;
    std::deque<EntryPtr> m_retained;  ///< The entries of the slots just below firstOpenSlot().
    std::size_t m_retainedCost = 0;
    std::size_t m_maxRetainedCost;  ///< Each retained entry costs 1, plus 1 per 64 KiB.
};

}  // namespace qs::multipaxos
