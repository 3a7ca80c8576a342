// Presents Multi-Paxos with its ballots and slots.
#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/slot_text.h"
#include "app/model/text/write_availability_text.h"

namespace qs::model {

namespace {

class MultiPaxosPresenter final : public LeaderPresenter {
    Q_DECLARE_TR_FUNCTIONS(MultiPaxosPresenter)
public:
    QStringList describeNode(const NodeState& node, const TraceIndex& index) const override {
        const SlotNodeState& log = index.shownState().slotLog()->node(node.id);
        QStringList out;
        if (node.isRunning()) out << describeRole(node);
        return out << tr("Last accepted slot: %1. Last executed slot: %2.")
                          .arg(log.lastAcceptedSlot)
                          .arg(log.lastExecutedSlot);
    }

    NodeCardData cardOf(const NodeState& node, const std::string& path, const TraceIndex& index) const override {
        const SlotNodeState& log = index.shownState().slotLog()->node(node.id);
        const auto slotText = [](std::uint64_t slot) { return slot == 0 ? NoFieldValue : tr("slot %1").arg(slot); };

        NodeCardData out = cardWithZnodeValue(node, path, index);
        if (ballotOf(node)) out.term = tr("ballot %1").arg(toQString(ballotOf(node)));
        out.position = {tr("accepted"), slotText(log.lastAcceptedSlot)};
        out.commitPoint = {tr("executed"), slotText(log.lastExecutedSlot)};
        return out;
    }

    /// Shows the first open slot of the newest leader, or else its last chosen slot.
    std::optional<ProposalItem> tallyOf(NodeSet nodes, bool canCommit, Zxid subject,
                                        const TraceIndex& index) const override {
        const SlotState& log = *index.shownState().slotLog();
        Ballot ballot;
        for (const NodeId id : nodes.nodes())
            if (index.node(id).role == trace::Role::Leading) ballot = std::max(ballot, ballotOf(index.node(id)));
        if (!ballot) return std::nullopt;

        const NodeId leader = ballot.proposer();
        const std::uint64_t executed = log.node(leader).lastExecutedSlot;
        const std::uint64_t current = log.openProposalCount(leader) == 0 ? executed : executed + 1;
        const std::uint64_t slot = subject != Zxid{} ? subject.value : current;
        const bool isChosen = slot <= executed;
        const SlotProposal* proposal = log.slot(slot).proposalIn(ballot);
        if (!proposal || (isChosen && !canCommit)) return std::nullopt;

        const NodeSet counted = proposal->acknowledgedBy();
        const QString title = (isChosen ? tr("slot %1 chosen") : tr("slot %1 proposed")).arg(slot);
        const QString count = tr("%1 of %2 votes").arg(counted.size()).arg(index.membership().voters.size());
        ProposalItem item{.leader = leader,
                          .title = title,
                          .ackCountText = withQuorumSize(count, index.membership()),
                          .isCommitted = isChosen};
        for (const NodeId voter : index.membership().voters.nodes())
            item.voters.push_back({.id = voter,
                                   .isLogged = proposal->progressOn(voter).receivedSeq != 0,
                                   .isAcknowledged = counted.contains(voter),
                                   .isUnreachable = isUnreachable(voter, leader, index)});
        return item;
    }

    TxnNotation txnNotation() const override { return TxnNotation::Slot; }
    std::optional<CaptionText> captionOf(const Caption& caption, const TraceIndex& index) const override {
        return slotCaptionText(caption, index);
    }
    QString statusText(const TraceIndex& index) const override { return writeAvailabilityText(index); }
    QString termLabel(NodeId leader, std::uint32_t term) const override {
        if (!leader) return tr("no leader");
        return tr("node %1 leads, ballot %2").arg(toQString(leader), toQString(Ballot::of(term, leader)));
    }
    SequencePhases sequencePhases() const override { return {.decision = SequencePhase::Accept}; }

    LeaderVocabulary vocabulary() const override {
        return {MessageKind::Accept,
                MessageKind::Accepted,
                MessageKind::PreVote,
                tr("Crash leader at next &ACCEPTED"),
                tr("W&ithhold the best candidate's pre-votes"),
                tr("Only the leader accepts the write. After the next election, click Heal to see its slot replaced."),
                tr("Node %1 will accept writes once it has recovered the open slots.")};
    }
    QString uncommittedProposalsText(int count) const override {
        return tr("Its %n open proposal(s) may still be chosen, or be overruled.", nullptr, count);
    }

private:
    static QString describeRole(const NodeState& node) {
        if (!ballotOf(node)) return tr("Node %1 is looking for a leader.").arg(node.id.value);

        const auto withBallot = [&node](const QString& pattern) {
            return pattern.arg(toQString(node.id), toQString(ballotOf(node)));
        };
        if (node.role == trace::Role::Leading) return withBallot(tr("Node %1 is the leader of ballot %2."));
        if (node.role != trace::Role::Looking) return withBallot(tr("Node %1 follows the leader of ballot %2."));
        if (node.leader == node.id) return withBallot(tr("Node %1 collects promises for ballot %2."));
        return withBallot(tr("Node %1 has promised ballot %2."));
    }
};

}  // namespace

const LeaderPresenter& multiPaxosPresenter() {
    static const MultiPaxosPresenter presenter;
    return presenter;
}

}  // namespace qs::model
