#include "app/gui/views/tally/tally.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include "app/common/strings/to_qstring.h"
#include "app/model/store/replay.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/paxos_text.h"

namespace qs::views {

namespace {

class TallyCounter {
    Q_DECLARE_TR_FUNCTIONS(Tally)
public:
    TallyCounter(const model::TraceIndex& index, const model::ViewState& state)
        : m_index(index), m_state(state), m_caption(shownCaption()) {}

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
        const auto hasSubject = [subject](const model::PartitionSide& side) {
            return subject && side.nodes.contains(subject);
        };
        if (const auto side = std::ranges::find_if(sides, hasSubject); side != sides.end()) sides = {*side};

        // The votes count even if they cannot elect anyone, or if a leader that is out of reach still serves.
        const bool isAboutVotes =
            m_caption && m_caption->is<model::caption::ElectionStarted, model::caption::VotesChanged>();
        if (isAboutVotes) {
            std::optional<Tally> tally = electionTally(model::reachableVoters(subject, m_index.shownState()));
            if (!tally) tally = proposalTally(sides.front());
            if (!tally || tally->kind != Tally::Kind::Election) return {};
            return {*tally};
        }

        std::vector<Tally> out;
        for (const model::PartitionSide& side : sides) {
            const bool canElect = isPartitioned ? side.status == model::SideStatus::Electing
                                                : m_index.membership().isQuorum(side.runningVoters);
            std::optional<Tally> tally = canElect ? electionTally(side.runningVoters) : std::nullopt;
            if (!tally) tally = proposalTally(side);
            if (!tally) continue;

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

    const model::Caption* shownCaption() const {
        using namespace model::caption;
        const model::Caption* pinned = m_state.pinnedCaption();
        if (m_state.replay() && m_state.replay()->kind == model::Replay::Kind::Request) return pinned;

        // The headline of a fault names no side. Any other must not appear with the tally of a minority.
        if (pinned && pinned->is<LeaderElected, EpochEstablished, SlotStep, Proposed, Committed>()) return pinned;
        return m_index.captions().unmergedCaptionAt(m_index.shownState().seq());
    }

    /// Returns the node of the event that the caption describes, or a null ID.
    NodeId captionNode() const { return m_caption ? m_caption->record.node : NodeId(); }

    /// Returns the transaction or slot that the replay or the caption discusses, or 0.
    Zxid subjectEntry() const {
        if (m_state.replay() && m_state.replay()->zxid != Zxid{}) return m_state.replay()->zxid;
        if (!m_caption) return {};

        const trace::Record& record = m_caption->record;
        if (const auto* proposed = trace::as<trace::Proposed>(record)) return proposed->zxid;
        if (const auto* proposed = trace::as<trace::SlotProposed>(record)) return Zxid{proposed->slot};

        // The next proposal may have no caption of its own, so a commit is the subject only at its instant.
        const auto* committed = trace::as<trace::Committed>(record);
        return committed && record.at == m_index.now() ? committed->zxid : Zxid{};
    }

    /// Counts the votes of `voters` for the candidate of the caption's node, or else for the one that is ahead in the
    /// newest round. A node that merely looks for an established leader causes no election.
    std::optional<Tally> electionTally(NodeSet voters) const {
        std::map<std::pair<std::uint32_t, NodeId>, NodeSet> votes;  // By round and candidate.
        for (const NodeId voter : voters.nodes()) {
            const model::NodeState& node = m_index.node(voter);
            if (const auto candidacy = model::presenterOf(m_index).candidacyOf(node, m_index)) {
                votes[{candidacy->round, candidacy->votesFor}].insert(voter);
            } else if (node.role == trace::Role::Leading) {
                return std::nullopt;
            }
        }
        if (votes.empty()) return std::nullopt;

        const auto rank = [subject = captionNode()](const auto& each) {
            const auto& [vote, supporters] = each;
            return std::tuple(subject && supporters.contains(subject), vote.first, supporters.size(), vote.second);
        };
        const auto& [vote, supporters] = *std::ranges::max_element(votes, {}, rank);
        const auto [round, candidate] = vote;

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
        const bool canCommit = side.status == model::SideStatus::HasQuorum;
        const auto item = model::presenterOf(m_index).tallyOf(side.nodes, canCommit, subjectEntry(), m_index);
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
        if (hasValue) out.value = {m_index.textOf(votes.value), paxos.indexOf(votes.value)};
        for (const NodeId acceptor : paxos.rules().acceptors.nodes())
            out.voters.push_back({.id = acceptor,
                                  .isLogged = votes.promisedBy.contains(acceptor),
                                  .isAcknowledged = counted.contains(acceptor),
                                  .isUnreachable = !m_index.node(acceptor).isAlive});
        return out;
    }

    QString promiseVerdict(Ballot ballot, const model::BallotState& votes) const {
        const model::PaxosState& paxos = m_index.shownState().paxos();
        const int missing = paxos.acceptorsNeededForQuorum(votes.promisedBy.intersect(model::readableAcceptors(paxos)));
        return unlessBlocked(
            ballot, missing == 0 ? tr("promised by a quorum") : tr("needs %n more promise(s)", nullptr, missing));
    }

    QString acceptanceVerdict(Ballot ballot, const model::BallotState& votes) const {
        const model::PaxosState& paxos = m_index.shownState().paxos();
        const int missing = paxos.acceptorsNeededForQuorum(votes.acceptedBy);
        if (missing == 0) return tr("chosen");

        const bool wasChosen = std::ranges::contains(paxos.chosenValues(), ballot, &model::ChosenValue::ballot);
        if (wasChosen) return tr("chosen; votes lost");
        return unlessBlocked(ballot, tr("needs %n more vote(s)", nullptr, missing));
    }

    /// Returns `progress`, or what keeps the ballot from making any.
    QString unlessBlocked(Ballot ballot, const QString& progress) const {
        switch (model::obstacleOf(ballot, m_index.shownState())) {
            case model::BallotObstacle::Preempted:
                return tr("preempted");
            case model::BallotObstacle::Abandoned:
                return tr("abandoned");
            case model::BallotObstacle::UnreadableVotes:
                return tr("votes unreadable");
            case model::BallotObstacle::None:
                break;
        }
        return progress;
    }

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    const model::Caption* m_caption;  ///< May be null.
};

}  // namespace

int maxTallyCount(Protocol protocol) {
    if (traitsOf(protocol).hasRoles) return 2;
    return traitsOf(protocol).hasLeader ? 1 : 0;
}

std::vector<Tally> talliesOf(const model::TraceIndex& index, const model::ViewState& state) {
    const TallyCounter counter(index, state);
    const bool hasBallots = index.traits().hasRoles;
    std::vector<Tally> out = hasBallots ? counter.ballotTallies() : counter.leaderTallies();

    // The marks of the voters stay, but the text would say how many votes are required.
    if (state.isAwaitingPrediction())
        for (Tally& tally : out)
            tally.verdict.clear();
    return out;
}

}  // namespace qs::views
