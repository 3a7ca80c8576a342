#include "engine/simulation/simulator/given_ballots.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::simulator {

namespace {

/// A proposal that an acceptor has accepted, or that a proposer has sent.
struct GivenProposal {
    NodeId node;
    std::string field;  ///< The field that has the value.
    Ballot ballot;
    std::string value;
};

/// Fills in the defaults, and keeps the first problem.
class BallotResolver {
public:
    BallotResolver(const GivenFields& fields, const SimulatorConfig& config)
        : m_fields(fields), m_config(config), m_disks(fields.disks) {}

    std::variant<GivenDisks, GivenProblem> resolve() &&;

private:
    void resolveBallots();
    void resolvePromises(Ballot highest);
    void checkProposal(const GivenProposal& proposal, const std::vector<GivenProposal>& all);

    template <class Predicate>
    NodeSet nodesWhere(Predicate holds) const {
        NodeSet out;
        for (const auto& [node, disk] : m_disks)
            if (holds(disk)) out.insert(node);
        return out;
    }
    bool hasPromises(Ballot ballot) const {
        return m_config.paxosSettings.rules.isQuorum(
            nodesWhere([ballot](const GivenDisk& each) { return each.promised >= ballot; }));
    }
    void fail(NodeId node, const std::string& field, const Text& text) {
        if (!m_problem) m_problem = problemAt(m_config, node, field, text);
    }

    const GivenFields& m_fields;
    const SimulatorConfig& m_config;
    GivenDisks m_disks;
    std::optional<GivenProblem> m_problem;
};

std::variant<GivenDisks, GivenProblem> BallotResolver::resolve() && {
    resolveBallots();
    if (!m_problem) return std::move(m_disks);

    // The round of an ACCEPT in flight may have been guessed wrongly, so the state is not called impossible.
    for (const auto& [node, disk] : m_disks)
        if (!disk.sent.empty() && !m_fields.withRound.contains(node))
            return problemAt(m_config, node, "sent", makeText<Phrase::GivenSentWithoutRound>());
    return *m_problem;
}

void BallotResolver::resolveBallots() {
    // A proposer must never use a ballot twice.
    for (const auto& [node, disk] : m_disks) {
        for (const Ballot ballot : {disk.promised, disk.accepted}) {
            if (!ballot) continue;
            GivenDisk& proposer = m_disks.at(ballot.proposer());
            if (!proposer.sent.empty() && m_fields.withRound.contains(ballot.proposer()) &&
                proposer.round < ballot.round())
                fail(ballot.proposer(), "round", makeText<Phrase::GivenLaterBallot>(ballot));
            proposer.round = std::max(proposer.round, ballot.round());
        }
    }

    std::vector<GivenProposal> proposals;
    for (const auto& [node, disk] : m_disks) {
        if (!disk.accepted != disk.value.empty())
            fail(node, disk.accepted ? "value" : "accepted", makeText<Phrase::GivenHalfProposal>());
        if (!disk.sent.empty() && disk.round == 0) fail(node, "sent", makeText<Phrase::GivenSentWithoutRound>());

        if (disk.accepted) proposals.push_back({node, "value", disk.accepted, disk.value});
        if (!disk.sent.empty()) proposals.push_back({node, "sent", Ballot::of(disk.round, node), disk.sent});
    }
    if (proposals.empty() || m_problem) return;

    resolvePromises(std::ranges::max(proposals, {}, &GivenProposal::ballot).ballot);
    for (const GivenProposal& each : proposals)
        checkProposal(each, proposals);
}

/// Unless its promise is given, an acceptor has seen the highest proposal only if that proposal needs it for a quorum.
void BallotResolver::resolvePromises(Ballot highest) {
    std::vector<NodeId> open;
    for (const NodeId node : m_config.paxosSettings.rules.acceptors.nodes()) {
        GivenDisk& disk = m_disks.at(node);
        if (!m_fields.withPromise.contains(node)) {
            disk.promised = disk.accepted;
            open.push_back(node);
        } else if (disk.promised < disk.accepted) {
            const std::string promised = formatGivenField(disk, "promised", m_config.protocol);
            fail(node, "promised", makeText<Phrase::GivenPromiseBelowVote>(promised, disk.accepted));
        }
    }

    std::ranges::stable_sort(open, {}, [this](NodeId node) { return m_disks.at(node).accepted; });
    for (const NodeId node : open)
        if (!hasPromises(highest)) m_disks.at(node).promised = highest;
}

void BallotResolver::checkProposal(const GivenProposal& proposal, const std::vector<GivenProposal>& all) {
    const auto& [node, field, ballot, value] = proposal;
    if (!hasPromises(ballot)) fail(node, field, makeText<Phrase::GivenBallotWithoutQuorum>(ballot));

    for (const GivenProposal& other : all) {
        if (other.value == value) continue;
        if (other.ballot == ballot)
            fail(node, field, makeText<Phrase::GivenTwoValues>(ballot, m_config.nameOf(other.node)));

        // If the earlier ballot can still succeed, each quorum that has promised this one has reported its value.
        const NodeSet voters = nodesWhere(
            [&other](const GivenDisk& each) { return each.accepted == other.ballot || each.promised <= other.ballot; });
        if (other.ballot < ballot && m_config.paxosSettings.rules.isQuorum(voters))
            fail(node, field, makeText<Phrase::GivenIgnoresChosen>(ballot, other.value, other.ballot));
    }
}

}  // namespace

std::variant<GivenDisks, GivenProblem> resolveGivenBallots(const GivenFields& fields, const SimulatorConfig& config) {
    return BallotResolver(fields, config).resolve();
}

}  // namespace qs::simulator
