// Tracks the promise and the votes that a Multi-Paxos server has on disk according to the trace. A starting process
// reports everything on its disk, of which the trace needs only what it does not have yet.
#pragma once

#include <map>

#include "engine/trace/record/record.h"

namespace qs::control {

class VoteTracker {
public:
    /// Applies a BallotPromised or SlotAccepted record. Returns false if the tracked state already implies it.
    bool apply(const trace::Record& record);
    /// Whether `other` has a higher promise, or a vote in a slot after `lastSlot`.
    bool isBehind(const VoteTracker& other, std::uint64_t lastSlot) const;

private:
    Ballot m_promised;
    std::uint64_t m_lastSlot = 0;
    /// The slots with a vote in m_promised, as disjoint ranges that map their first slot to their last.
    std::map<std::uint64_t, std::uint64_t> m_voted;
};

}  // namespace qs::control
