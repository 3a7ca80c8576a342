#include "app/views/topology/topology_text.h"

#include "app/model/clients/client_info.h"
#include "app/model/clients/gui_client.h"
#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/record_text.h"
#include "app/views/topology/paxos_scene.h"
#include "app/views/topology/timer_arcs.h"

namespace qs::app {

using namespace Qt::StringLiterals;

// --- Labels --------------------------------------------------------------------------------------------------------

QString TopologyText::nodeDetailText(const NodeState& n) {
    if (const Ballot ballot = n.zab.ballot()) return tr("ballot %1").arg(toQString(ballot));
    if (!n.isAlive || n.zab.role == trace::Role::Down || n.zab.role == trace::Role::Looking) return {};
    if (n.zab.phase == trace::Phase::Discovery) return tr("discovery");
    if (n.zab.phase == trace::Phase::Synchronization) return tr("syncing");
    return n.zab.epoch == Epoch{} ? QString() : tr("epoch %1").arg(n.zab.epoch.value);  // an AP store has no epochs
}

QString TopologyText::voteLabel(const NodeState& n) {
    return tr("votes for %1").arg(n.zab.vote.leader.value);
}

QString TopologyText::proposalTitle(const ProposalState& p) {
    if (p.closesSession) return tr("close session");
    return (p.isCommitted ? tr("%1 committed") : tr("%1 proposed")).arg(toQString(p.zxid));
}

QString TopologyText::ackCountLabel(const ProposalState& p, const Membership& membership) {
    const auto share = [&p](NodeSet of) {
        return tr("%1 of %2").arg(p.durablyAckedBy().intersect(of).size()).arg(of.size());
    };
    if (!p.newVoters.empty()) return tr("old: %1, new: %2").arg(share(p.oldVoters), share(p.newVoters));
    const int acks = p.durablyAckedBy().intersect(membership.voters).size();
    const int voters = membership.voters.size();
    // Only a deliberately broken protocol sends an ACK before its fsync.
    if (const int received = p.ackedBy.intersect(membership.voters).size();
        p.isCommitted && received > acks && !membership.isQuorum(p.durablyAckedBy()))
        return tr("%1 ACKs, only %2 on disk").arg(received).arg(acks);
    // With weights or groups, a quorum has no fixed size.
    if (!membership.weights.empty() || !membership.groups.empty()) return tr("%1 of %2 ACKs").arg(acks).arg(voters);
    return tr("%1 of %2 ACKs, %3 required").arg(acks).arg(voters).arg(voters / 2 + 1);
}

QString TopologyText::slotTitle(std::uint64_t slot, bool isChosen) {
    return (isChosen ? tr("slot %1 chosen") : tr("slot %1 proposed")).arg(slot);
}

QString TopologyText::voteCountLabel(int votes, const Membership& membership) {
    const int voters = membership.voters.size();
    if (!membership.weights.empty() || !membership.groups.empty()) return tr("%1 of %2 votes").arg(votes).arg(voters);
    return tr("%1 of %2 votes, %3 required").arg(votes).arg(voters).arg(voters / 2 + 1);
}

QString TopologyText::formatOffset(VirtualTime span) {
    return span.us < 0 ? tr("-%1 ms").arg(millisecondsText(VirtualTime{-span.us}))
                       : tr("+%1 ms").arg(millisecondsText(span));
}

QString TopologyText::formatAge(VirtualTime span) {
    const std::int64_t seconds = span.us / 1'000'000;
    if (seconds == 0) return tr("<1 s");
    return seconds < 120 ? tr("%1 s").arg(seconds) : tr("%1 min").arg(seconds / 60);
}

QString TopologyText::describeTimer(TimerKind kind) {
    switch (kind) {
        case TimerKind::Notification:
            return tr("resends its vote");
        case TimerKind::FinalizeWait:
            return tr("stops waiting for a better vote");
        case TimerKind::Init:
            return tr("times out while joining (initLimit)");
        case TimerKind::LeaderTick:
            return tr("pings followers and checks for a quorum");
        case TimerKind::LeaderTimeout:
            return tr("times out waiting for the leader (syncLimit)");
        case TimerKind::Redial:
            return tr("retries connecting to the leader");
        case TimerKind::SessionTick:
            return tr("checks for expired sessions");
        case TimerKind::ContainerTick:
            return tr("checks for empty containers");
        case TimerKind::ReadOnlyWait:
            return tr("enters read-only mode");
        case TimerKind::Retransmit:
            return tr("resends unanswered messages");
        case TimerKind::Backoff:
            return tr("starts its next ballot");
        case TimerKind::Ask:
            return tr("asks for the chosen value");
        case TimerKind::AntiEntropy:
            return tr("sends its digest to its peers (anti-entropy)");
        case TimerKind::Heartbeat:
            return tr("sends heartbeats and resends unanswered messages");
        case TimerKind::Election:
            return tr("gives up on the current ballot");
    }
    return {};
}

QString TopologyText::formatNodes(NodeSet set) {
    return set.empty() ? tr("none") : nodeListText(set);
}

// --- Tooltips ------------------------------------------------------------------------------------------------------

QString TopologyText::summarizeNode(const NodeState& n) {
    if (!n.isAlive) return tr("Node %1 is down. Data synced to its disk is preserved.").arg(n.id.value);
    if (n.isFrozen)
        return tr("Node %1 is frozen. It processes nothing, and the other nodes are not notified.").arg(n.id.value);
    if (const Ballot ballot = n.zab.ballot()) {
        const QString pattern = n.zab.role == trace::Role::Leading   ? tr("Node %1 is the leader of ballot %2.")
                                : n.zab.role != trace::Role::Looking ? tr("Node %1 follows the leader of ballot %2.")
                                : n.zab.leader == n.id               ? tr("Node %1 collects promises for ballot %2.")
                                                                     : tr("Node %1 has promised ballot %2.");
        return pattern.arg(toQString(n.id), toQString(ballot));
    }
    switch (n.zab.role) {
        case trace::Role::Leading:
            return tr("Node %1 is the leader in epoch %2. Its last zxid is %3.")
                .arg(n.id.value)
                .arg(n.zab.epoch.value)
                .arg(toQString(n.lastLoggedZxid));
        case trace::Role::Following:
        case trace::Role::Observing:
            return tr("Node %1 is following node %2 in epoch %3. Its last zxid is %4.")
                .arg(n.id.value)
                .arg(n.zab.leader.value)
                .arg(n.zab.epoch.value)
                .arg(toQString(n.lastLoggedZxid));
        case trace::Role::Looking:
            return n.zab.vote.leader
                       ? tr("Node %1 is LOOKING in election round %2 and is voting for node %3 (last zxid %4).")
                             .arg(n.id.value)
                             .arg(n.zab.vote.round)
                             .arg(n.zab.vote.leader.value)
                             .arg(toQString(n.zab.vote.zxid))
                       : tr("Node %1 is looking for a leader.").arg(n.id.value);
        case trace::Role::Down:
            break;
    }
    return tr("Node %1").arg(n.id.value);
}

/// Lists the last transactions in the node's log, oldest first, and the last one applied.
QString TopologyText::describeLog(const NodeState& n, const trace::Tables& tables) {
    constexpr qsizetype MaxEntries = 4;
    QStringList last;
    trace::TxnRef at = n.lastLoggedTxn;
    for (; at && last.size() < MaxEntries; at = tables.previous(at))
        last.prepend(toQString(tables.zxid(at)));
    if (last.isEmpty()) return tr("The log is empty.");
    if (at) last.prepend(u"..."_s);
    const QString text = last.join(u", "_s);
    if (!n.isAlive) return tr("On disk: %1").arg(text);
    if (n.lastAppliedZxid >= tables.zxid(n.lastLoggedTxn)) return tr("Log: %1 (all applied)").arg(text);
    return tr("Log: %1 (applied up to %2)").arg(text, toQString(n.lastAppliedZxid));
}

/// Lists the LOOKING node's own vote and the votes it has received in its current election round, one line per
/// candidate.
QStringList TopologyText::describeVotes(const NodeState& n, const Membership& membership) {
    if (!n.isAlive || n.zab.role != trace::Role::Looking || !n.zab.vote.leader) return {};
    std::map<std::pair<NodeId, Zxid>, NodeSet> voters;
    voters[{n.zab.vote.leader, n.zab.vote.zxid}].insert(n.id);
    for (const auto& [peer, vote] : n.zab.peerVotes)
        if (peer != n.id && vote.leader && vote.round == n.zab.vote.round)
            voters[{vote.leader, vote.zxid}].insert(peer);
    QStringList out;
    for (const auto& [candidate, who] : voters) {
        const QString line = membership.isQuorum(who) ? tr("Votes for node %1 (last zxid %2): %3 (quorum)")
                                                      : tr("Votes for node %1 (last zxid %2): %3 (no quorum)");
        out << line.arg(candidate.first.value).arg(toQString(candidate.second), nodeListText(who));
    }
    return out;
}

QStringList TopologyText::describeState(const NodeState& n, const TraceIndex& index) {
    QStringList lines;
    if (index.settings().protocol == Protocol::Paxos) {
        const QString name = nodeDisplayName(n.id, index.tables());
        if (!n.isAlive) lines << tr("Node %1 is down. Data synced to its disk is preserved.").arg(name);
        if (n.isFrozen)
            lines << tr("Node %1 is frozen. It processes nothing, and the other nodes are not notified.").arg(name);
        return lines << paxosNodeToolTip(n.id, index);
    }
    lines << summarizeNode(n) << describeVotes(n, index.membership());
    if (const SlotState* log = index.shownState().slotLog()) {
        lines << tr("Last accepted slot: %1. Last executed slot: %2.")
                     .arg(log->node(n.id).lastAcceptedSlot)
                     .arg(log->node(n.id).lastExecutedSlot);
    } else {
        lines << describeLog(n, index.tables());
    }
    if (n.isAlive) {
        const auto folded = static_cast<quint32>(n.tree.digest() ^ (n.tree.digest() >> 32));
        lines << tr("Data tree digest: %1").arg(folded, 8, 16, QLatin1Char('0'));
    }
    if (index.settings().coverage.state == trace::Evidence::Inferred)
        lines << tr("This state is inferred from the server's network traffic.");
    return lines;
}

QString TopologyText::toolTip(const NodeState& n, const TraceIndex& index, VirtualTime now) {
    QStringList lines = describeState(n, index);
    lines << faultBadgeTexts(n.id, {}, index);
    for (const TimerArc& arc : timerArcs(n, now))
        lines << tr("%1: %2").arg(formatOffset(arc.deadline - now), describeTimer(arc.kind));
    return lines.join(QLatin1Char('\n'));
}

QString TopologyText::toolTip(const InFlightMessage& f, const TraceIndex& index, VirtualTime now, bool isManual) {
    const trace::Record record{f.sentSeq, f.startAt, 0, f.from, f.message};
    const QString receiver = nodeDisplayName(f.message.to, index.tables());
    QString content = RecordText::describe(record, index.tables());
    if (const QString suffix = u" -> "_s + receiver; content.endsWith(suffix)) content.chop(suffix.size());
    QStringList lines{tr("%1 → %2: %3").arg(nodeDisplayName(f.from, index.tables()), receiver, content)};
    const VirtualTime sent = index.records().contains(f.sentSeq) ? index.records().at(f.sentSeq).at : f.startAt;
    lines << tr("Sent %1 ms ago.").arg(millisecondsText(now - sent));
    lines << (f.isBlocked ? tr("This message is held or its link is cut. Delivery resumes when the fault is cleared.")
              : isManual  ? tr("Waiting for manual delivery.")
                          : tr("Arrives in %1 ms.")
                               .arg(millisecondsText(VirtualTime{std::max<std::int64_t>(0, (f.endAt - now).us)})));
    return lines.join(QLatin1Char('\n'));
}

QString TopologyText::toolTip(const ProposalState& p, const TraceIndex& index) {
    const NodeSet voters = index.membership().voters;
    const NodeSet acked = p.ackedBy.intersect(voters);
    const NodeSet durable = p.persistedBy.intersect(voters);
    QStringList lines{tr("Proposal %1: %2").arg(toQString(p.zxid), TxnText::describe(index.tables().txn(p.txn)->body))};
    lines
        << tr("Proposed by node %1, %2 ms ago.").arg(p.leader.value).arg(millisecondsText(index.now() - p.proposedAt));
    lines << tr("Persisted by: %1").arg(formatNodes(durable));
    lines << tr("Leader has ACKs from: %1").arg(formatNodes(acked));
    if (p.isCommitted) {
        lines << tr("Commit latency: %1").arg(formatOffset(p.committedAt - p.proposedAt));
    } else if (index.membership().isQuorum(acked)) {
        lines << tr("Acknowledged by a quorum. Waiting for earlier proposals to commit.");
    } else {
        lines << tr("No quorum yet. The proposal can still be discarded.");
    }
    return lines.join(QLatin1Char('\n'));
}

QString TopologyText::toolTip(const ClientConnectionState& c, const RequestTracker& requests) {
    QStringList lines{tr("%1, on node %2").arg(shortSessionName(c.session, requests), QString::number(c.node.value))};
    if (isGuiClient(requests.builtInClientNameOf(c.session))) lines << tr("The Write button uses this client.");
    if (c.isExternal) lines << tr("This is an external client.");
    lines << tr("Session %1, timeout %2 ms.").arg(toQString(c.session)).arg(c.timeoutMs);
    return lines.join(QLatin1Char('\n'));
}

QString TopologyText::toolTip(SideStatus state) {
    switch (state) {
        case SideStatus::HasQuorum:
            return tr("This side has a quorum and an active leader, so writes are committed.");
        case SideStatus::Electing:
            return tr(
                "This side has a quorum but no active leader yet. Clients wait until a leader is elected and has "
                "synchronized its followers.");
        case SideStatus::LostLeader:
            return tr(
                "This side has a quorum but cannot reach the leader. The nodes will time out and elect a new leader.");
        case SideStatus::CannotCommit:
            return tr(
                "The nodes on this side have not yet detected the loss of quorum. They still accept writes but cannot "
                "commit them.");
        case SideStatus::ReadOnly:
            return tr("This side has no quorum. It serves reads from local data, which may be stale.");
        case SideStatus::CannotAcknowledge:
            return tr(
                "This side has too few nodes to acknowledge requests. Writes are still stored and may overwrite other "
                "values when the partition heals.");
        case SideStatus::NoQuorum:
            return tr("This side has no quorum, so its nodes do not serve clients.");
    }
    return {};
}

QString TopologyText::partitionToolTip(const QString& age) {
    return tr("Partitioned for %1. No messages pass between the sides.").arg(age);
}

QString TopologyText::toolTip(DirectedLink link, const TraceIndex& index) {
    const auto [from, to] = link;
    const bool isPaxos = index.settings().protocol == Protocol::Paxos || index.shownState().slotLog();
    const QString open = isPaxos ? tr("Link %1 → %2: messages may be dropped, duplicated or reordered.")
                                 : tr("Link %1 → %2: a FIFO channel.");
    const QString cut = isPaxos ? tr("Link %1 → %2 is cut. Messages are queued.")
                                : tr("Link %1 → %2 is cut. Data is queued in order, and neither end sees an error.");
    const QString text = (index.isLinkCut(from, to) ? cut : open)
                             .arg(nodeDisplayName(from, index.tables()), nodeDisplayName(to, index.tables()));
    return (QStringList{text} + faultBadgeTexts(from, to, index)).join(u'\n');
}

QString TopologyText::describeTopology(const TraceIndex& index, const RequestTracker& requests) {
    QStringList parts{tr("At %1:").arg(toQString(index.now()))};
    for (const auto& [id, node] : index.nodes())
        parts << toolTip(node, index, index.now());
    for (const auto& [from, a] : index.nodes())
        for (const auto& [to, b] : index.nodes()) {
            const DirectedLink link{from, to};
            if (index.isLinkCut(from, to) || !faultBadgeTexts(from, to, index).empty()) parts << toolTip(link, index);
        }
    for (const ProposalState& proposal : index.shownState().zab().proposals())
        parts << toolTip(proposal, index);
    for (const auto& [sent, flight] : index.inFlightMessages())
        if (!trace::isHeartbeat(flight.message.kind)) parts << toolTip(flight, index, index.now());
    for (const auto& [connection, client] : index.clients())
        parts << toolTip(client, requests);
    return parts.join(u"\n\n"_s) + u'\n';
}

}  // namespace qs::app
