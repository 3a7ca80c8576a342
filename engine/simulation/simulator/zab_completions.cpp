#include "engine/simulation/simulator/zab_completions.h"

#include <algorithm>
#include <ranges>

#include "engine/base/phrases.h"

namespace qs::simulator {

namespace {

/// Returns the node that is best in an election.
const Standings::value_type& bestZabVoter(const Standings& standings) {
    return *std::ranges::max_element(
        standings, {}, [](const auto& each) { return std::pair(each.second.votedEpoch(), each.second.last); });
}

}  // namespace

ZabCompletions::ZabCompletions(const GivenFields& fields, GivenHistory history, const SimulatorConfig& config)
    : Completions(fields, std::move(history), config) {
    for (const auto& [node, standing] : m_given) {
        Zxid before = standing.last;
        for (const auto& [epoch, predecessor] : std::views::reverse(m_history.predecessors)) {
            before = m_history.lastBefore(epoch, before);
            if (before != predecessor) m_firstMissed[node] = epoch;
        }
    }
}

Standings ZabCompletions::highest(StandingLimits limits) const {
    Standings out = m_given;
    const auto highestPromise = static_cast<std::uint32_t>(ceiling());
    for (auto& [node, standing] : out)
        if (!m_fields.withTerm.contains(node)) standing.term = highestPromise;

    std::uint32_t promisedByQuorum = 0;
    for (const auto& [node, standing] : out) {
        const std::uint32_t epoch = standing.term;
        if (epoch > promisedByQuorum && isQuorum(out, [epoch](const Standing& each) { return each.term >= epoch; }))
            promisedByQuorum = epoch;
    }

    for (auto& [node, standing] : out) {
        if (m_fields.withCurrentEpoch.contains(node)) continue;

        std::int64_t epoch = std::min<std::int64_t>({limits.at(node).number, standing.term, promisedByQuorum});
        if (m_firstMissed.contains(node)) epoch = std::min<std::int64_t>(epoch, m_firstMissed.at(node).value - 1);
        standing.currentEpoch = static_cast<std::uint32_t>(std::max<std::int64_t>(epoch, standing.last.epoch().value));
    }
    return out;
}

/// Assumes no epoch that the given fields do not require. A node is in the epoch of its last zxid, unless the last
/// epoch of the logs then lacks its quorum.
Standings ZabCompletions::assumed() const {
    Standings out = highest(limitsAt(0));
    if (!obeysRules(out)) out = highest(limitsAt(m_history.lastEpoch().value));

    const std::uint32_t promised = bestZabVoter(out).second.votedEpoch() + (needsLaterPromises(out) ? 1 : 0);
    for (auto& [node, standing] : out)
        if (!m_fields.withTerm.contains(node)) standing.term = promised;
    return out;
}

/// Returns true if the logs must have changed since the highest currentEpoch began, which takes a later leader.
bool ZabCompletions::needsLaterPromises(const Standings& standings) const {
    const Standing& best = bestZabVoter(standings).second;
    if (best.votedEpoch() == m_history.lastEpoch().value) return false;

    const bool isOneHistory = std::ranges::all_of(std::views::values(standings), [&best](const Standing& each) {
        return each.votedEpoch() < best.votedEpoch() || each.last == best.last;
    });
    return !isOneHistory || !isQuorum(standings, [&best](const Standing& each) { return each.last <= best.last; });
}

std::optional<GivenProblem> ZabCompletions::findProblem(const Standings& standings, GivenRules rules) const {
    for (const auto& [node, standing] : standings) {
        if (standing.term >= standing.votedEpoch()) continue;
        return problemAt(m_config, node, "acceptedEpoch",
                         makeText<Phrase::GivenEpochBehind>(standing.votedEpoch(), standing.term));
    }

    // Without that quorum, the epoch could get a second leader.
    const auto& [holder, best] = bestZabVoter(standings);
    const std::uint32_t epoch = best.votedEpoch();
    if (!isQuorum(standings, [epoch](const Standing& each) { return each.term >= epoch; })) {
        return problemAt(m_config, holder, best.last.epoch().value == epoch ? "log" : "currentEpoch",
                         makeText<Phrase::GivenEpochWithoutQuorum>(epoch));
    }

    return rules == GivenRules::All ? findProblemWithHistories(standings) : std::nullopt;
}

/// A transaction shows that its epoch was established. A quorum had then stored the epoch and its initial history,
/// which every later leader keeps. (Zab l.2.2)
std::optional<GivenProblem> ZabCompletions::findProblemWithHistories(const Standings& standings) const {
    for (const auto& [node, missed] : m_firstMissed) {
        const Standing& standing = standings.at(node);
        if (standing.votedEpoch() < missed.value) continue;

        return problemAt(
            m_config, node, standing.last.epoch() >= missed ? "log" : "currentEpoch",
            makeText<Phrase::GivenLacksInitialHistory>(standing.votedEpoch(), missed, m_history.predecessors.at(missed),
                                                       m_history.lastBefore(missed, standing.last)));
    }

    const Epoch epoch = m_history.lastEpoch();
    if (isQuorum(standings, [epoch](const Standing& each) { return each.currentEpoch >= epoch.value; }))
        return std::nullopt;

    const auto holder = std::ranges::max_element(standings, {}, [](const auto& each) { return each.second.last; });
    return problemAt(m_config, holder->first, "log",
                     makeText<Phrase::GivenEpochNotEstablished>(epoch, m_history.predecessors.at(epoch)));
}

/// The winner chooses an epoch above the acceptedEpoch of its voters, so no promise prevents its election.
bool ZabCompletions::grantsVote(NodeId voter, NodeId candidate, const Standings& standings) const {
    return prefers(voter, candidate, standings);
}

StandingLimit ZabCompletions::limitToGrant(NodeId voter, NodeId candidate, const Standings& standings) const {
    const bool winsTie =
        std::pair(standings.at(candidate).last, candidate) >= std::pair(standings.at(voter).last, voter);
    return {.number = std::int64_t{standings.at(candidate).votedEpoch()} - (winsTie ? 0 : 1)};
}

}  // namespace qs::simulator
