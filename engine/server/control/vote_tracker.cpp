#include "engine/server/control/vote_tracker.h"

#include <algorithm>

namespace qs::control {

bool VoteTracker::apply(const trace::Record& record) {
    if (const auto* saved = trace::as<trace::VoteSaved>(record)) {
        m_promised = std::max(m_promised, Ballot::of(saved->term, {}));
        return true;
    }

    const auto* vote = trace::as<trace::SlotAccepted>(record);
    const Ballot ballot = vote ? vote->ballot : std::get<trace::BallotPromised>(record.event).ballot;
    const bool isHigher = ballot > m_promised;
    m_promised = std::max(m_promised, ballot);
    if (!vote) return isHigher;
    const std::uint64_t slot = vote->slot;
    const auto ballotIn = [this](std::uint64_t each) { return std::prev(m_ballots.upper_bound(each))->second; };
    if (slot == 0 || ballotIn(slot) == ballot) return false;
    m_lastSlot = std::max(m_lastSlot, slot);
    m_ballots.try_emplace(slot + 1, ballotIn(slot));
    m_ballots.erase(slot);
    if (ballotIn(slot) != ballot) m_ballots.emplace(slot, ballot);
    return true;
}

bool VoteTracker::isBehind(const VoteTracker& other, std::uint64_t lastSlot) const {
    return m_promised < other.m_promised || lastSlot < other.m_lastSlot;
}

}  // namespace qs::control
