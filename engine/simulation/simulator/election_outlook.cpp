#include "engine/simulation/simulator/election_outlook.h"

#include <algorithm>
#include <functional>

#include "engine/simulation/simulator/completions.h"

namespace qs::simulator {

namespace {

/// The votes that one candidate gets in the completions that have been tried.
struct VoteRange {
    NodeSet certain;
    NodeSet possible;
    bool canWin = false;
    bool canLose = false;
};

/// Tries the completions that are the best and the worst for a candidate.
class OutlookBuilder {
public:
    OutlookBuilder(const GivenFields& fields, const SimulatorConfig& config);

    ElectionOutlook build(const std::vector<std::unique_ptr<Completions>>& cases) const;

private:
    VoteRange rangeOf(NodeId candidate, const Completions& completions) const;
    Candidacy candidacyOf(NodeId candidate, const std::vector<VoteRange>& ranges, const Completions& first) const;
    void addDecidingFields(NodeId candidate, ElectionOutlook& outlook) const;
    NodeSet votersWhere(const std::function<bool(NodeId)>& holds) const;

    const GivenFields& m_fields;
    const Membership m_membership;
    const bool m_hasTerms;
    NodeSet m_voters;                ///< Those that are not down and have a weight.
    std::vector<NodeSet> m_quorums;  ///< The minimal ones among m_voters.
};

/// Returns the completion in which the candidate is as far behind as the rules allow, and all others are ahead.
Standings worstFor(NodeId candidate, const Completions& completions) {
    StandingLimits limits = completions.limitsAt(completions.ceiling());
    std::int64_t tooLow = -1;
    std::int64_t highEnough = completions.ceiling();
    while (tooLow + 1 < highEnough) {
        const std::int64_t middle = (tooLow + highEnough) / 2;
        limits.at(candidate).number = middle;
        (completions.obeysRules(completions.highest(limits)) ? highEnough : tooLow) = middle;
    }

    limits.at(candidate).number = highEnough;
    return completions.highest(limits);
}

OutlookBuilder::OutlookBuilder(const GivenFields& fields, const SimulatorConfig& config)
    : m_fields(fields), m_membership(config.membership()), m_hasTerms(traitsOf(config.protocol).hasRequestLog) {
    for (const NodeId node : m_membership.voters.nodes())
        if (!fields.disks.at(node).isDown && m_membership.weightOf(node) > 0) m_voters.insert(node);

    const std::uint64_t all = m_voters.bits();
    for (std::uint64_t subset = all; subset != 0; subset = (subset - 1) & all)
        if (m_membership.isMinimalQuorum(NodeSet(subset))) m_quorums.emplace_back(subset);
}

NodeSet OutlookBuilder::votersWhere(const std::function<bool(NodeId)>& holds) const {
    NodeSet out;
    for (const NodeId node : m_voters.nodes())
        if (holds(node)) out.insert(node);
    return out;
}

VoteRange OutlookBuilder::rangeOf(NodeId candidate, const Completions& completions) const {
    VoteRange out{.certain = m_voters, .possible = {}};
    const auto observe = [&](const Standings& standings) {
        if (!completions.obeysRules(standings)) return;

        const NodeSet votes =
            votersWhere([&](NodeId voter) { return completions.grantsVote(voter, candidate, standings); });
        out.certain = out.certain.intersect(votes);
        out.possible = out.possible.unite(votes);
        (m_membership.isQuorum(votes) ? out.canWin : out.canLose) = true;
    };
    observe(worstFor(candidate, completions));

    // At best, the candidate is as far ahead as it can be, and only the voters that it needs stay behind.
    const StandingLimits noLimits = completions.limitsAt(completions.ceiling());
    const Standings highest = completions.highest(noLimits);
    const auto bestWith = [&](const NodeSet& voters) {
        StandingLimits limits = noLimits;
        Standings best = highest;
        // Holding the voters back can also hold the candidate back, through a given vote.
        for (StandingLimits before; before != limits && completions.obeysRules(best);) {
            before = limits;
            for (const NodeId voter : voters.without(NodeSet::of(candidate)).nodes())
                limits.at(voter) = completions.limitToGrant(voter, candidate, best);
            best = completions.highest(limits);
        }
        return best;
    };
    for (const NodeId voter : m_voters.without(out.possible).nodes())
        observe(bestWith(NodeSet::of(voter)));
    for (const NodeSet& quorum : m_quorums)
        if (!out.canWin && quorum.without(out.possible).empty()) observe(bestWith(quorum));
    return out;
}

Candidacy OutlookBuilder::candidacyOf(NodeId candidate, const std::vector<VoteRange>& ranges,
                                      const Completions& first) const {
    Candidacy out;
    out.certainVoters = m_voters;
    for (const VoteRange& range : ranges) {
        out.certainVoters = out.certainVoters.intersect(range.certain);
        out.possibleVoters = out.possibleVoters.unite(range.possible);
    }
    if (std::ranges::any_of(ranges, &VoteRange::canWin))
        out.result =
            std::ranges::any_of(ranges, &VoteRange::canLose) ? Candidacy::Result::Depends : Candidacy::Result::Wins;

    const Standings assumed = first.assumed();
    out.assumedVoters = votersWhere([&](NodeId voter) { return first.grantsVote(voter, candidate, assumed); });
    out.winsAsAssumed = m_membership.isQuorum(out.assumedVoters);
    out.eventualVoters = votersWhere([&](NodeId voter) { return first.prefers(voter, candidate, assumed); });
    out.winsEventually = m_membership.isQuorum(out.eventualVoters);
    return out;
}

void OutlookBuilder::addDecidingFields(NodeId candidate, ElectionOutlook& outlook) const {
    const Candidacy& candidacy = outlook.candidacies.at(candidate);
    if (candidacy.result != Candidacy::Result::Depends) return;

    const auto add = [&outlook](const char* field, const NodeSet& nodes) {
        if (!nodes.empty()) outlook.decidingFields[field] = outlook.decidingFields[field].unite(nodes);
    };
    const NodeSet undecided = candidacy.possibleVoters.without(candidacy.certainVoters);
    const NodeSet compared = undecided.unite(NodeSet::of(candidate));
    if (!m_hasTerms) return add("currentEpoch", compared.without(m_fields.withCurrentEpoch));

    add("term", compared.without(m_fields.withTerm));
    add("vote", undecided.without(m_fields.withVote));
}

ElectionOutlook OutlookBuilder::build(const std::vector<std::unique_ptr<Completions>>& cases) const {
    ElectionOutlook out;
    std::vector<std::optional<Zxid>> lastCommon(cases.size());
    for (const NodeId candidate : m_voters.nodes()) {
        std::vector<VoteRange> ranges;
        ranges.reserve(cases.size());
        for (const auto& completions : cases)
            ranges.push_back(rangeOf(candidate, *completions));

        const Candidacy& candidacy = out.candidacies[candidate] = candidacyOf(candidate, ranges, *cases.front());
        addDecidingFields(candidate, out);

        const Zxid last = m_fields.disks.at(candidate).lastZxid();
        for (std::size_t i = 0; i < cases.size(); ++i) {
            const bool mayWin = m_hasTerms ? candidacy.winsEventually : ranges[i].canWin;
            if (mayWin) lastCommon[i] = cases[i]->history().lastCommon(last, lastCommon[i].value_or(last));
        }
    }

    if (std::ranges::count(lastCommon, lastCommon.front()) == std::ssize(lastCommon))
        out.lastCommonEntry = lastCommon.front();
    return out;
}

}  // namespace

ElectionOutlook outlookOf(const SimulatorConfig& config) {
    const GivenFields fields = std::get<GivenFields>(readGivenFields(config));
    const auto cases = completionsOf(fields, config, GivenRules::All);
    return OutlookBuilder(fields, config).build(std::get<std::vector<std::unique_ptr<Completions>>>(cases));
}

}  // namespace qs::simulator
