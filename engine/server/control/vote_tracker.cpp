#include "engine/server/control/vote_tracker.h"

#include <algorithm>

namespace qs::control {

bool VoteTracker::apply(const trace::Record& record) {
    const auto* vote = trace::as<trace::SlotAccepted>(record);
    const Ballot ballot = vote ? vote->ballot : std::get<trace::BallotPromised>(record.event).ballot;
    if (ballot < m_promised || (!vote && ballot == m_promised)) return false;
    if (ballot > m_promised) m_voted.clear();
    m_promised = ballot;
    if (!vote) return true;
    m_lastSlot = std::max(m_lastSlot, vote->slot);
    const auto after = m_voted.upper_bound(vote->slot);
    if (after == m_voted.begin() || std::prev(after)->second + 1 < vote->slot) {
        m_voted.emplace(vote->slot, vote->slot);
        return true;
    }
    std::uint64_t& last = std::prev(after)->second;
    if (vote->slot <= last) return false;
    last = vote->slot;
    return true;
}

bool VoteTracker::isBehind(const VoteTracker& other, std::uint64_t lastSlot) const {
    return m_promised < other.m_promised || lastSlot < other.m_lastSlot;
}

}  // namespace qs::control
