#include "engine/simulation/simulator/raft_completions.h"

#include <algorithm>
#include <ranges>

#include "engine/base/phrases.h"

namespace qs::simulator {

/// The voters of the last term had no newer log than its leader. Only a later leader can have changed that, by copying
/// old entries to them (figure 8). Its election is the other explanation, and needs the least if it was in the next
/// term.
RaftCompletions::RaftCompletions(const GivenFields& fields, GivenHistory history, const SimulatorConfig& config,
                                 NodeSet followers)
    : Completions(fields, std::move(history), config), m_lastTerm(m_history.lastEpoch().value), m_followers(followers) {
    std::vector<NodeId> nodes = m_membership.voters.nodes();
    std::erase_if(nodes, [this](NodeId node) { return !canLead(node); });

    std::ranges::stable_sort(nodes, std::greater(), [this](NodeId node) { return m_given.at(node).last; });
    for (const NodeId node : nodes)
        m_elections.push_back({.term = m_lastTerm, .winner = node});

    std::ranges::stable_sort(nodes, std::greater(), [this](NodeId node) { return wouldHaveDenied(m_given.at(node)); });
    for (const NodeId node : nodes)
        m_elections.push_back({.term = m_lastTerm + 1, .winner = node});
}

std::vector<NodeSet> RaftCompletions::followerChoices(const GivenFields& fields) {
    NodeSet receivers;
    for (const auto& [node, disk] : fields.disks)
        if (disk.vote && !fields.withTerm.contains(node)) receivers.insert(disk.vote);

    std::vector<NodeSet> out(1);
    for (const NodeId node : receivers.without(fields.withVote).nodes())
        for (const NodeSet& others : std::vector(out))
            out.push_back(others.unite(NodeSet::of(node)));
    return out;
}

// --- Completing

bool RaftCompletions::canLead(NodeId node) const {
    return m_membership.voters.contains(node) && m_membership.weightOf(node) > 0;
}

bool RaftCompletions::mayVoteForItself(NodeId node) const {
    return canLead(node) && (!m_fields.withVote.contains(node) || m_given.at(node).vote == node);
}

/// Returns the highest term and vote within the limit that the node's own fields allow, or else the lowest.
StandingLimit RaftCompletions::fitted(NodeId node, StandingLimit limit) const {
    const Standing& given = m_given.at(node);
    const bool hasGivenVote = static_cast<bool>(given.vote);

    std::int64_t term = given.term;
    if (!m_fields.withTerm.contains(node)) {
        const std::int64_t lowest = std::max<std::int64_t>(given.last.epoch().value, hasGivenVote ? 1 : 0);
        term = std::max(lowest, limit.number - (hasGivenVote && !limit.hasVoted ? 1 : 0));
    }

    const bool mayHaveVoted = mayVoteForItself(node) && term > 0 && StandingLimit{.number = term} <= limit;
    return {.number = term, .hasVoted = hasGivenVote || mayHaveVoted};
}

/// Lowers the limits until each term and each given vote has a node that may have been its candidate.
StandingLimits RaftCompletions::lowered(StandingLimits limits) const {
    for (auto& [node, limit] : limits)
        limit = fitted(node, limit);

    const auto lastCandidacyOf = [&](NodeId node) {
        return limits.at(node).number - (limits.at(node).hasVoted && mayVoteForItself(node) ? 0 : 1);
    };
    const auto lastTermOfVoteFor = [&](NodeId node) {
        const std::int64_t term = limits.at(node).number;
        const bool isFollower = m_followers.contains(node) && (term == m_lastTerm || term == m_lastTerm + 1);
        return isFollower ? term - 1 : lastCandidacyOf(node);
    };
    // Each pass settles one more link of a chain of votes. A cycle never settles, and breaks a rule anyway.
    StandingLimits before;
    for (std::size_t pass = 0; pass <= limits.size() && before != limits; ++pass) {
        before = limits;
        std::int64_t lastStarted = 0;
        for (const auto& [node, limit] : limits)
            if (mayVoteForItself(node)) lastStarted = std::max(lastStarted, lastCandidacyOf(node));

        for (auto& [node, limit] : limits) {
            const NodeId vote = m_given.at(node).vote;
            const std::int64_t term = vote ? std::min(lastStarted, lastTermOfVoteFor(vote)) : lastStarted;
            limit = fitted(node, std::min(limit, StandingLimit{.number = term}));
        }
    }
    return limits;
}

/// An omitted vote goes to the winner if the node may have elected it. Otherwise, the node has timed out by itself.
Standings RaftCompletions::withVotesFor(const Election& election, const StandingLimits& limits) const {
    Standings out = m_given;
    NodeSet candidates;
    for (auto& [node, standing] : out) {
        standing.term = static_cast<std::uint32_t>(limits.at(node).number);
        if (standing.vote && limits.at(standing.vote).number == standing.term) candidates.insert(standing.vote);
    }

    for (auto& [node, standing] : out) {
        if (m_fields.withVote.contains(node) || !limits.at(node).hasVoted) continue;

        const bool isDenied = election.term == m_lastTerm && wouldHaveDenied(standing);
        const bool hasElected = standing.term == election.term && !isDenied && !candidates.contains(node);
        standing.vote = hasElected ? election.winner : node;
    }
    return out;
}

Standings RaftCompletions::highest(StandingLimits limits) const {
    limits = lowered(std::move(limits));
    for (const Election& election : m_elections) {
        Standings out = withVotesFor(election, limits);
        if (m_lastTerm == 0 || mayHaveWon(election, out)) return out;
    }
    return withVotesFor(m_elections.front(), limits);
}

/// Puts all nodes into the same term, and the lowest that the given fields allow. No node then loses its next election
/// only because of an assumed term.
Standings RaftCompletions::assumed() const {
    std::int64_t term = highestGiven();
    while (term < ceiling() && !obeysRules(highest(limitsAt(term))))
        ++term;

    // A node with a newer log than the winner's has denied its vote.
    Standings out = highest(limitsAt(term));
    for (auto& [node, standing] : out) {
        if (m_fields.withVote.contains(node) || !standing.vote) continue;

        const bool isNewer =
            standing.term == m_lastTerm ? wouldHaveDenied(standing) : !prefers(node, standing.vote, out);
        Standings withoutVote = out;
        withoutVote.at(node).vote = {};
        if (isNewer && obeysRules(withoutVote)) standing.vote = {};
    }
    return out;
}

// --- Rules

std::optional<GivenProblem> RaftCompletions::findProblem(const Standings& standings, GivenRules rules) const {
    for (const auto& [node, standing] : standings) {
        if (standing.term >= standing.last.epoch().value) continue;
        return problemAt(
            m_config, node, "term",
            makeText<Phrase::GivenTermBehindLog>(standing.last.counter(), standing.last.epoch(), standing.term));
    }

    // A completion that fails may have an omitted vote for a node that never was a candidate. Only a given one is worth
    // reporting first.
    for (const NodeId node : m_fields.withVote.nodes())
        if (auto problem = findProblemWithVote(node, standings, rules)) return problem;
    if (auto problem = findProblemWithLastTerm(standings, rules)) return problem;
    if (rules != GivenRules::All) return std::nullopt;

    for (const NodeId node : m_membership.allMembers().without(m_fields.withVote).nodes())
        if (auto problem = findProblemWithVote(node, standings, rules)) return problem;

    const auto rankOf = [](const auto& each) { return std::pair(each.second.term, each.second.vote == each.first); };
    const auto& [node, latest] = *std::ranges::max_element(standings, {}, rankOf);
    if (latest.term == 0 || (latest.vote == node && canLead(node))) return std::nullopt;
    return problemAt(m_config, node, "term", makeText<Phrase::GivenTermWithoutCandidate>(latest.term));
}

std::optional<GivenProblem> RaftCompletions::findProblemWithVote(NodeId node, const Standings& standings,
                                                                 GivenRules rules) const {
    const Standing& voter = standings.at(node);
    if (!voter.vote) return std::nullopt;
    if (voter.term == 0) return problemAt(m_config, node, "vote", makeText<Phrase::GivenVoteWithoutTerm>());

    const Standing& candidate = standings.at(voter.vote);
    if (candidate.term < voter.term)
        return problemAt(m_config, node, "vote", makeText<Phrase::GivenCandidateBehind>(voter.vote, voter.term));
    if (rules == GivenRules::All && candidate.term == voter.term && candidate.vote != voter.vote)
        return problemAt(m_config, node, "vote", makeText<Phrase::GivenVoteWithoutCandidate>(voter.vote, voter.term));
    return std::nullopt;
}

/// The voters of the last term are past all earlier ones, so these need no check.
std::optional<GivenProblem> RaftCompletions::findProblemWithLastTerm(const Standings& standings,
                                                                     GivenRules rules) const {
    if (m_lastTerm == 0) return std::nullopt;

    const auto hasWon = [&](const Election& each) { return mayHaveWon(each, standings); };
    if (std::ranges::any_of(m_elections, hasWon)) return std::nullopt;

    // Without that quorum, the term could get a second leader.
    const auto& [holder, newest] =
        *std::ranges::max_element(standings, {}, [](const auto& each) { return each.second.last; });
    const auto hasVotes = [&](NodeId node) { return hasVotesFor({.term = m_lastTerm, .winner = node}, standings); };
    if (std::ranges::none_of(m_membership.voters.nodes(), hasVotes)) {
        return problemAt(m_config, holder, "log",
                         makeText<Phrase::GivenTermWithoutQuorum>(newest.last.counter(), m_lastTerm));
    }

    if (rules != GivenRules::All) return std::nullopt;
    return problemAt(m_config, holder, "log",
                     makeText<Phrase::GivenTermWithoutWinner>(newest.last.counter(), m_lastTerm));
}

/// A node in a later term may have voted for anyone.
bool RaftCompletions::hasVotesFor(const Election& election, const Standings& standings) const {
    return isQuorum(standings, [&election](const Standing& each) {
        return each.term > election.term || (each.term == election.term && each.vote == election.winner);
    });
}

bool RaftCompletions::mayHaveWon(const Election& election, const Standings& standings) const {
    const auto mayHaveVoted = [&](const Standing& each) {
        if (election.term == m_lastTerm && wouldHaveDenied(each)) return false;
        return each.term > election.term || (each.term == election.term && each.vote == election.winner);
    };
    const Standing& winner = standings.at(election.winner);
    if (!mayHaveVoted(winner)) return false;

    // A leader keeps its log. Its own entries may have reached a follower's disk before its own.
    if (election.term == m_lastTerm && winner.term == m_lastTerm) {
        const Epoch term{m_lastTerm};
        if (m_history.lastBefore(term, winner.last) != m_history.predecessors.at(term)) return false;
    }
    return isQuorum(standings, mayHaveVoted);
}

/// Returns true if the log is newer than the one with which the leader of the last term was elected, and not its work.
bool RaftCompletions::wouldHaveDenied(const Standing& voter) const {
    const Epoch term{m_lastTerm};
    return voter.last.epoch() < term && voter.last > m_history.predecessors.at(term);
}

// --- The next election

/// The candidate asks for votes in the term after its own. A vote in that term cannot be for the candidate yet.
bool RaftCompletions::grantsVote(NodeId voter, NodeId candidate, const Standings& standings) const {
    const Standing& standing = standings.at(voter);
    const StandingLimit reached{.number = standing.term, .hasVoted = static_cast<bool>(standing.vote)};
    return reached <= limitToGrant(voter, candidate, standings) && prefers(voter, candidate, standings);
}

StandingLimit RaftCompletions::limitToGrant(NodeId, NodeId candidate, const Standings& standings) const {
    return {.number = std::int64_t{standings.at(candidate).term} + 1, .hasVoted = false};
}

}  // namespace qs::simulator
