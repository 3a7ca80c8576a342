// Tracks the promise and the entries that a server with a request log has on disk according to the trace. A starting
// process reports everything on its disk, of which the trace needs only what it does not have yet.
#pragma once

#include <map>

#include "engine/trace/record/record.h"

namespace qs::control {

class VoteTracker {
public:
    /// Applies a BallotPromised, SlotAccepted or VoteSaved record. Returns false if the tracked state already implies
    /// it. A saved Raft term counts as a promise, and is never implied, because its vote is not tracked.
    bool apply(const trace::Record& record);
    /// Whether `other` has a higher promise, or a vote in a slot after `lastSlot`.
    bool isBehind(const VoteTracker& other, std::uint64_t lastSlot) const;

private:
    Ballot m_promised;
    std::uint64_t m_lastSlot = 0;
    /// The ballot of the latest vote in each slot. An element applies to all slots up to the next one.
    std::map<std::uint64_t, Ballot> m_ballots{{0, {}}};
};

}  // namespace qs::control
