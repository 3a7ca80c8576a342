// Presents ZAB with its epochs, zxids, votes and proposals.
#include <QCoreApplication>
#include <algorithm>
#include <map>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/write_availability_text.h"

namespace qs::model {

namespace {

class ZabPresenter final : public LeaderPresenter {
    Q_DECLARE_TR_FUNCTIONS(ZabPresenter)
public:
    QStringList describeNode(const NodeState& node, const TraceIndex& index) const override {
        QStringList out;
        if (node.isRunning()) out << describeRole(node);
        return out << describeVotes(node, index.membership()) << describeLog(node, index);
    }

    NodeCardData cardOf(const NodeState& node, const std::string& path, const TraceIndex& index) const override {
        const trace::Tables& tables = index.tables();
        const trace::TxnRef committed = knownCommitPoint(node, tables);
        // A node can learn of a commit, or load a snapshot from the leader, before it has that on disk.
        const Zxid last = std::max({tables.zxid(endOfLog(node, index)), tables.zxid(committed), node.lastAppliedZxid});

        NodeCardData out = cardWithZnodeValue(node, path, index);
        out.term = stageText(node);
        out.position = {tr("zxid"), toQString(last)};
        out.commitPoint = {tr("committed"), committed ? toQString(tables.zxid(committed)) : NoFieldValue};
        if (const auto queue = proposalQueueOf(node, index)) out.remark = {tr("queue"), queueText(*queue)};
        return out;
    }

    /// The candidacy remains during discovery, so that the caption of the election can compare the winner.
    std::optional<Candidacy> candidacyOf(const NodeState& node, const TraceIndex& index) const override {
        const VoteState& own = node.zab.candidacy;
        const VoteState& vote = node.zab.vote;
        if (!node.isVoter || !own.leader || !vote.leader) return std::nullopt;

        const bool awaitsWinner =
            node.phase == trace::Phase::Discovery && vote.leader == node.leader && !index.node(node.leader).isServing;
        if (node.role != trace::Role::Looking && !awaitsWinner) return std::nullopt;

        Candidacy out;
        out.votesFor = vote.leader;
        out.round = vote.round;
        out.fields = {
            {{tr("epoch"), toQString(own.epoch)}, {tr("zxid"), toQString(own.zxid)}, {tr("ID"), toQString(node.id)}}};

        const VoteComparison compared = shownComparison(index);
        const bool isCompared = own.rank() == compared.winner.rank() || own.rank() == compared.loser.rank();
        if (compared.loser.leader && isCompared) out.decidingField = compared.decidingField();
        return out;
    }

    /// Shows the oldest uncommitted proposal of the newest leader, or else its last proposal.
    std::optional<ProposalItem> tallyOf(NodeSet nodes, bool canCommit, Zxid subject,
                                        const TraceIndex& index) const override {
        const ProposalState* shown = nullptr;
        for (const ProposalState& proposal : index.shownState().zab().proposals()) {
            if (!nodes.contains(proposal.leader) || (subject != Zxid{} && proposal.zxid != subject)) continue;
            if (!shown || shown->isCommitted || proposal.zxid.epoch() > shown->zxid.epoch()) shown = &proposal;
        }

        const bool mayCommit = canCommit || leaderCommitsAlone(index.shownState());
        // Once a leader can no longer commit, the user could mistake its earlier commit for a new one.
        if (!shown || (shown->isCommitted && (!mayCommit || shown->isEpochOver))) return std::nullopt;
        return tallyOf(*shown, index);
    }

    bool hasLostWrite(Zxid zxid, const TraceIndex& index) const override {
        constexpr int MaxLookback = 2000;  // number of transactions to search
        const NodeId leader = index.leader();
        if (!leader || !index.node(leader).isServing || index.node(leader).term <= zxid.epoch().value) return false;

        const trace::Tables& tables = index.tables();
        trace::TxnRef at = index.node(leader).lastAppliedTxn;
        for (int i = 0; at && tables.zxid(at) > zxid; at = tables.previous(at)) {
            const bool isEarlierHistoryUnknown = tables.treeAfter(at) != nullptr;
            if (++i > MaxLookback || isEarlierHistoryUnknown) return false;
        }
        return tables.zxid(at) != zxid;
    }

    bool hasOrderedLinks() const override { return true; }
    TxnNotation txnNotation() const override { return TxnNotation::Zxid; }
    QString statusText(const TraceIndex& index) const override {
        return index.settings().coverage.isFromLogs() ? QString() : writeAvailabilityText(index);
    }
    QString termLabel(NodeId leader, std::uint32_t term) const override {
        return leader ? tr("node %1 leads, epoch %2").arg(leader.value).arg(term) : tr("no leader");
    }
    SequencePhases sequencePhases() const override {
        return {SequencePhase::Election, SequencePhase::Broadcast, SequencePhase::Broadcast};
    }

    LeaderVocabulary vocabulary() const override {
        return {MessageKind::Proposal,
                MessageKind::Ack,
                MessageKind::Notification,
                tr("Crash leader at next &ACK"),
                tr("W&ithhold the best candidate's votes"),
                tr("Only the leader logs the write. After the next election, click Heal to see it truncated."),
                tr("Node %1 is elected and is synchronizing its followers.")};
    }
    QString uncommittedProposalsText(int count) const override {
        return tr("Its %n uncommitted write(s) may be committed later or discarded.", nullptr, count);
    }
    VirtualTime leaderTimeout(const TimeLimits& limits) const override { return limits.syncTimeout(); }

private:
    /// Returns the candidates that the caption at the cursor compares, if it compares any.
    static VoteComparison shownComparison(const TraceIndex& index) {
        const Caption* shown = index.captions().unmergedCaptionAt(index.shownState().seq());
        if (!shown) return {};

        if (const auto* votes = shown->as<caption::VotesChanged>()) return votes->comparison;
        if (const auto* elected = shown->as<caption::LeaderElected>()) return elected->comparison;
        return {};
    }

    /// Returns the proposals that a synchronizing follower keeps in memory until their COMMIT, newest first. Returns
    /// nullopt if the follower awaits no COMMIT, or if its queue is unknown.
    static std::optional<std::vector<Zxid>> proposalQueueOf(const NodeState& node, const TraceIndex& index) {
        const bool isJoining = node.role == trace::Role::Following && node.phase == trace::Phase::Synchronization;
        if (!isJoining || index.settings().coverage.state != trace::Evidence::Recorded) return std::nullopt;

        constexpr std::uint64_t MaxLookback = 2000;  // number of records to search
        const RecordStore& records = index.records();
        const std::uint64_t last = index.shownState().seq();
        std::optional<std::vector<Zxid>> queue;
        Zxid committed;
        bool wasEmptied = false;

        // Go back to the start of the synchronization. A proposal is in the queue unless a later record has removed it.
        for (std::uint64_t seq = last; last - seq < MaxLookback && records.contains(seq); --seq) {
            const trace::Record& record = records.at(seq);
            if (record.node != node.id) continue;
            if (trace::as<trace::RoleChanged>(record)) return queue;

            const auto* rule = trace::as<trace::RuleApplied>(record);
            wasEmptied = wasEmptied || (rule && rule->ruleCase == RuleCase::ZabEmptiesQueue);

            const auto* received = trace::as<trace::MessageReceived>(record);
            if (!received) continue;
            const auto* message = trace::as<trace::MessageSent>(records.at(received->sent));
            if (!message) return std::nullopt;

            if (message->kind == MessageKind::Commit) committed = std::max(committed, message->zxid());
            if (message->kind != MessageKind::Proposal || message->zxid() <= committed) continue;
            if (!queue) queue.emplace();
            if (!wasEmptied) queue->push_back(message->zxid());
        }
        return std::nullopt;
    }

    /// Names the oldest proposal, with which the next COMMIT is compared, and counts the others.
    /// Returns the node's epoch, or the phase in which it is agreeing on a new one.
    static QString stageText(const NodeState& node) {
        if (node.phase == trace::Phase::Discovery) return tr("discovery");
        if (node.phase == trace::Phase::Synchronization) return tr("syncing");
        return node.term == 0 ? QString() : tr("epoch %1").arg(node.term);
    }

    static QString queueText(const std::vector<Zxid>& queue) {
        if (queue.empty()) return tr("empty", "a queue of proposals");

        const QString oldest = toQString(queue.back());
        return queue.size() == 1 ? oldest : QStringLiteral("%1 +%2").arg(oldest).arg(queue.size() - 1);
    }

    static QString describeRole(const NodeState& node) {
        const QString id = toQString(node.id);
        const QString epoch = QString::number(node.term);
        if (node.role == trace::Role::Down) return tr("Node %1").arg(id);
        if (node.role == trace::Role::Leading)
            return tr("Node %1 is the leader in epoch %2. Its last zxid is %3.")
                .arg(id, epoch, toQString(node.lastLoggedZxid));
        if (node.role != trace::Role::Looking)
            return tr("Node %1 is following node %2 in epoch %3. Its last zxid is %4.")
                .arg(id, toQString(node.leader), epoch, toQString(node.lastLoggedZxid));

        const VoteState& vote = node.zab.vote;
        if (!vote.leader) return tr("Node %1 is looking for a leader.").arg(id);
        return tr("Node %1 is LOOKING in election round %2 and is voting for node %3 (last zxid %4).")
            .arg(id, QString::number(vote.round), toQString(vote.leader), toQString(vote.zxid));
    }

    /// Lists the LOOKING node's own vote and the votes it has received in its current election round, one line per
    /// candidate.
    static QStringList describeVotes(const NodeState& node, const Membership& membership) {
        if (!node.isAlive || node.role != trace::Role::Looking || !node.zab.vote.leader) return {};

        std::map<std::pair<NodeId, Zxid>, NodeSet> voters;
        voters[{node.zab.vote.leader, node.zab.vote.zxid}].insert(node.id);
        for (const auto& [peer, vote] : node.zab.peerVotes)
            if (peer != node.id && vote.leader && vote.round == node.zab.vote.round)
                voters[{vote.leader, vote.zxid}].insert(peer);

        QStringList out;
        for (const auto& [candidate, who] : voters) {
            const QString line = membership.isQuorum(who) ? tr("Votes for node %1 (last zxid %2): %3 (quorum)")
                                                          : tr("Votes for node %1 (last zxid %2): %3 (no quorum)");
            out << line.arg(candidate.first.value).arg(toQString(candidate.second), nodeListText(who));
        }
        return out;
    }

    /// Returns the last transaction in the node's log. A node that is down is only known to have what it has synced.
    static trace::TxnRef endOfLog(const NodeState& node, const TraceIndex& index) {
        const bool areSyncsKnown = index.settings().coverage.disk == trace::Evidence::Recorded;
        return !node.isAlive && areSyncsKnown ? node.lastDurableTxn : node.lastLoggedTxn;
    }

    /// Lists the last transactions in the node's log, oldest first, and the last one applied.
    static QString describeLog(const NodeState& node, const TraceIndex& index) {
        constexpr qsizetype MaxEntries = 4;
        const trace::Tables& tables = index.tables();
        QStringList last;
        trace::TxnRef at = endOfLog(node, index);
        for (; at && last.size() < MaxEntries; at = tables.previous(at))
            last.prepend(toQString(tables.zxid(at)));

        if (last.isEmpty()) return tr("The log is empty.");
        if (at) last.prepend(QStringLiteral("..."));

        const QString text = last.join(u", ");
        if (!node.isAlive) return tr("On disk: %1").arg(text);
        if (node.lastAppliedZxid >= tables.zxid(node.lastLoggedTxn)) return tr("Log: %1 (all applied)").arg(text);
        return tr("Log: %1 (applied up to %2)").arg(text, toQString(node.lastAppliedZxid));
    }

    /// Counts the ACKs that the leader has received. More voters may have the proposal on disk, but only ACKs count
    /// toward the commit.
    static QString ackCountLabel(const ProposalState& proposal, const TraceIndex& index) {
        const Membership& membership = index.membership();
        const auto share = [&proposal](NodeSet of) {
            return tr("%1 of %2").arg(proposal.durablyAckedBy().intersect(of).size()).arg(of.size());
        };
        if (!proposal.newVoters.empty())
            return tr("old: %1, new: %2").arg(share(proposal.oldVoters), share(proposal.newVoters));

        const int acks = proposal.durablyAckedBy().intersect(membership.voters).size();
        const int voters = membership.voters.size();

        // Only a deliberately broken protocol sends an ACK before its fsync.
        const int received = proposal.ackedBy.intersect(membership.voters).size();
        if (proposal.isCommitted && received > acks && !membership.isQuorum(proposal.durablyAckedBy()))
            return tr("%1 ACKs, only %2 on disk").arg(received).arg(acks);

        // With weights or groups, a quorum has no fixed size.
        const bool hasFixedQuorum = membership.weights.empty() && membership.groups.empty();
        if (!hasFixedQuorum || leaderCommitsAlone(index.shownState())) return tr("%1 of %2 ACKs").arg(acks).arg(voters);
        return tr("%1 of %2 ACKs, %3 required").arg(acks).arg(voters).arg(voters / 2 + 1);
    }

    static ProposalItem tallyOf(const ProposalState& proposal, const TraceIndex& index) {
        const QString title =
            (proposal.isCommitted ? tr("%1 committed") : tr("%1 proposed")).arg(toQString(proposal.zxid));
        const NodeSet voters =
            proposal.newVoters.empty() ? index.membership().voters : proposal.oldVoters.unite(proposal.newVoters);

        ProposalItem item{.txn = proposal.txn,
                          .leader = proposal.leader,
                          .title = proposal.closesSession ? tr("close session") : title,
                          .ackCountText = ackCountLabel(proposal, index),
                          .isCommitted = proposal.isCommitted};
        for (const NodeId voter : voters.nodes())
            item.voters.push_back({.id = voter,
                                   .isLogged = proposal.loggedBy.contains(voter),
                                   .isAcknowledged = proposal.durablyAckedBy().contains(voter),
                                   .isUnreachable = isUnreachable(voter, proposal.leader, index)});
        return item;
    }
};

}  // namespace

const LeaderPresenter& zabPresenter() {
    static const ZabPresenter presenter;
    return presenter;
}

}  // namespace qs::model
