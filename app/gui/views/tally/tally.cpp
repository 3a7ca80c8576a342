#include "app/gui/views/tally/tally.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <optional>

#include "app/common/strings/to_qstring.h"
#include "app/model/store/replay.h"
#include "app/model/text/partition_sides.h"

namespace qs::views {

namespace {

class TallyCounter {
    Q_DECLARE_TR_FUNCTIONS(Tally)
public:
    TallyCounter(const model::TraceIndex& index, const model::ViewState& state) : m_index(index), m_state(state) {}

    std::vector<Tally> ballotTallies() const {
        const model::PaxosState& paxos = m_index.shownState().paxos();
        if (paxos.ballots().empty()) return {};

        const Ballot newest = paxos.ballots().rbegin()->first;
        if (paxos.ballots().size() == 1) return {ballotTally(newest)};

        for (const model::ChosenValue& chosen : paxos.chosenValues())
            if (chosen.ballot != newest && paxos.ballots().contains(chosen.ballot))
                return {ballotTally(chosen.ballot), ballotTally(newest)};
        return {ballotTally(std::next(paxos.ballots().rbegin())->first), ballotTally(newest)};
    }

    std::vector<Tally> leaderTallies() const {
        std::vector<model::PartitionSide> sides = model::partitionSides(m_index.shownState());
        const bool isPartitioned = !sides.empty();
        if (!isPartitioned) sides.push_back(wholeEnsemble());

        const NodeId subject = captionNode();
        std::vector<Tally> out;
        for (const model::PartitionSide& side : sides) {
            const bool canElect = isPartitioned ? side.status == model::SideStatus::Electing
                                                : m_index.membership().isQuorum(side.runningVoters);
            std::optional<Tally> tally = canElect ? electionTally(side.runningVoters) : std::nullopt;
            if (!tally) tally = proposalTally(side);
            if (!tally) continue;

            if (subject && side.nodes.contains(subject)) return {*tally};
            if (out.empty() || out.front().kind == Tally::Kind::CommittedProposal) out = {*tally};
        }
        return out;
    }

private:
    model::PartitionSide wholeEnsemble() const {
        model::PartitionSide out;
        out.nodes = m_index.membership().allMembers();
        out.status = model::SideStatus::HasQuorum;
        for (const NodeId voter : m_index.membership().voters.nodes())
            if (m_index.node(voter).isAlive && !m_index.node(voter).isFrozen) out.runningVoters.insert(voter);
        return out;
    }

    /// Returns the node of the event that the caption describes, or a null ID.
    NodeId captionNode() const {
        std::uint64_t seq = m_index.shownState().seq();
        if (m_state.isReplayingAction()) seq = m_state.replay()->stopAt(m_state.replayPosition()).captionSeq;

        const model::Caption* caption = m_index.captions().unmergedCaptionAt(seq);
        return caption ? caption->record.node : NodeId();
    }

    /// Counts the votes for the candidate that is ahead in the newest round of the `voters`. A node that merely looks
    /// for an established leader causes no election.
    std::optional<Tally> electionTally(NodeSet voters) const {
        std::map<std::uint32_t, std::map<NodeId, NodeSet>> rounds;
        for (const NodeId voter : voters.nodes()) {
            const model::NodeState& node = m_index.node(voter);
            if (const auto candidacy = model::presenterOf(m_index).candidacyOf(node, m_index)) {
                rounds[candidacy->round][candidacy->votesFor].insert(voter);
            } else if (node.role == trace::Role::Leading) {
                return std::nullopt;
            }
        }
        if (rounds.empty()) return std::nullopt;

        const auto& [round, votes] = *rounds.rbegin();
        const auto rank = [](const auto& each) { return std::pair(each.second.size(), each.first); };
        const auto& [candidate, supporters] = *std::ranges::max_element(votes, {}, rank);

        const Membership& membership = m_index.membership();
        const QString count = tr("%1 of %2 votes").arg(supporters.size()).arg(membership.voters.size());
        Tally out{.kind = Tally::Kind::Election,
                  .title = tr("node %1 in round %2").arg(candidate.value).arg(round),
                  .verdict = model::withQuorumSize(count, membership)};
        for (const NodeId voter : membership.voters.nodes())
            out.voters.push_back(
                {.id = voter, .isAcknowledged = supporters.contains(voter), .isUnreachable = !voters.contains(voter)});
        return out;
    }

    std::optional<Tally> proposalTally(const model::PartitionSide& side) const {
        const Zxid subject = m_state.replay() ? m_state.replay()->zxid : Zxid{};
        const bool canCommit = side.status == model::SideStatus::HasQuorum;
        const auto item = model::presenterOf(m_index).tallyOf(side.nodes, canCommit, subject, m_index);
        if (!item) return std::nullopt;

        Tally out{.title = item->title, .verdict = item->ackCountText, .voters = item->voters, .txn = item->txn};
        if (item->isCommitted) out.kind = Tally::Kind::CommittedProposal;

        // The presenter of Raft also counts the votes for a candidate.
        const bool isCandidate = !item->txn && m_index.node(item->leader).role != trace::Role::Leading;
        if (isCandidate) out.kind = Tally::Kind::Election;
        return out;
    }

    Tally ballotTally(Ballot ballot) const {
        const model::PaxosState& paxos = m_index.shownState().paxos();
        const model::BallotState& votes = paxos.ballots().at(ballot);
        const bool hasValue = votes.value.index != 0;
        const NodeSet counted = hasValue ? votes.acceptedBy : votes.promisedBy;

        Tally out{.kind = Tally::Kind::Ballot,
                  .title = tr("Ballot %1").arg(toQString(ballot)),
                  .verdict = hasValue ? acceptanceVerdict(ballot, votes) : promiseVerdict(ballot, votes)};
        if (hasValue) out.value = {toQString(m_index.tables().text(votes.value)), paxos.indexOf(votes.value)};
        for (const NodeId acceptor : paxos.rules().acceptors.nodes())
            out.voters.push_back({.id = acceptor,
                                  .isLogged = votes.promisedBy.contains(acceptor),
                                  .isAcknowledged = counted.contains(acceptor),
                                  .isUnreachable = !m_index.node(acceptor).isAlive});
        return out;
    }

    QString promiseVerdict(Ballot ballot, const model::BallotState& votes) const {
        const model::PaxosState& paxos = m_index.shownState().paxos();
        if (!paxos.canBallotSucceed(ballot)) return tr("preempted");

        const int missing = paxos.acceptorsNeededForQuorum(votes.promisedBy);
        return missing == 0 ? tr("promised by a quorum") : tr("needs %n more promise(s)", nullptr, missing);
    }

    QString acceptanceVerdict(Ballot ballot, const model::BallotState& votes) const {
        const model::PaxosState& paxos = m_index.shownState().paxos();
        const int missing = paxos.acceptorsNeededForQuorum(votes.acceptedBy);
        if (missing == 0) return tr("chosen");

        const bool wasChosen = std::ranges::count(paxos.chosenValues(), ballot, &model::ChosenValue::ballot) > 0;
        if (wasChosen) return tr("chosen; votes lost");
        return paxos.canBallotSucceed(ballot) ? tr("needs %n more vote(s)", nullptr, missing) : tr("preempted");
    }

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
};

}  // namespace

int maxTallyCount(Protocol protocol) {
    if (traitsOf(protocol).hasRoles) return 2;
    return traitsOf(protocol).hasLeader ? 1 : 0;
}

std::vector<Tally> talliesOf(const model::TraceIndex& index, const model::ViewState& state) {
    const TallyCounter counter(index, state);
    const bool hasBallots = traitsOf(index.settings().protocol).hasRoles;
    std::vector<Tally> out = hasBallots ? counter.ballotTallies() : counter.leaderTallies();

    // The marks of the voters stay, but the text would say how many votes are required.
    if (state.isAwaitingPrediction())
        for (Tally& tally : out)
            tally.verdict.clear();
    return out;
}

}  // namespace qs::views
