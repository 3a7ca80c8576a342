#include "engine/protocols/zab/election.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"

namespace qs::zab {

using trace::Role;
using trace::TimerKind;

namespace {

/// Maximum notification interval for a non-voter. Voters contact a non-voter only in reply to its notifications, so
/// ZooKeeper's 60-second maximum could keep it out of the ensemble for a full minute.
constexpr VirtualTime NonVoterPollInterval = VirtualTime::ofMs(2000);

/// Returns true if `vote` names a candidate that may lead. A server with weight 0 may not
/// (FastLeaderElection.totalOrderPredicate).
bool hasEligibleCandidate(const Core& core, const Vote& vote) {
    return vote.leader && core.membership().weightOf(vote.leader) != 0;
}

/// Returns true if a server that supports the vote `current` must switch to `offered`.
bool supersedes(const Core& core, const Vote& offered, const Vote& current) {
    if (!hasEligibleCandidate(core, offered)) return false;
    if (!hasEligibleCandidate(core, current)) return true;

    const bool differsOnlyInZxid = offered.peerEpoch == current.peerEpoch && offered.zxid != current.zxid;
    if (core.config.variant.isOff(Rule::ZabNewestHistory) && differsOnlyInZxid) return offered.zxid < current.zxid;
    return isBetterVote(offered, current);
}

/// Like supersedes(), but also traces the comparison of two different candidates.
bool compareVotes(const Core& core, const Vote& offered, const Vote& current, Effects& out) {
    const bool isBetter = supersedes(core, offered, current);
    if (!offered.leader || !current.leader || offered.leader == current.leader) return isBetter;

    const Vote& winner = isBetter ? offered : current;
    const Vote& loser = isBetter ? current : offered;
    if (winner.peerEpoch != loser.peerEpoch) {
        core.reportRule(out, RuleCase::ZabComparesEpochs, winner.leader, winner.peerEpoch, loser.leader,
                        loser.peerEpoch);
    } else {
        const RuleCase outcome = isBetter ? RuleCase::ZabSwitchesVote : RuleCase::ZabKeepsVote;
        core.reportRule(out, outcome, winner.leader, winner.zxid, loser.leader, loser.zxid);
    }
    return isBetter;
}

}  // namespace

/// Prefers the more recent history, so that the winner already has every committed transaction
/// (FastLeaderElection.totalOrderPredicate). This is the order in which the paper selects the initial history (Zab
/// l.1.2).
///
/// currentEpoch comes first. A server that missed an epoch can have a higher zxid that the leader of that epoch
/// discarded. Electing that server would revive the transaction after clients saw a history without it. Zxids are
/// compared as a whole, because the counter restarts in each epoch. The server ID only breaks ties, so that all servers
/// choose the same candidate.
bool isBetterVote(const Vote& a, const Vote& b) {
    if (a.peerEpoch != b.peerEpoch && !QS_MUTANT(VotesIgnoreEpoch)) return a.peerEpoch > b.peerEpoch;

    if (QS_MUTANT(ZxidByCounter) && a.zxid.counter() != b.zxid.counter()) return a.zxid.counter() > b.zxid.counter();
    if (a.zxid != b.zxid) return a.zxid > b.zxid;

    return a.leader > b.leader;
}

// --- This server's vote --------------------------------------------------------------------------------------------

void Election::start(const Core& core, const std::optional<Vote>& successor, Effects& out) {
    m_successor = successor;
    m_interval = core.config.minNotificationInterval;

    // A new round separates this election from earlier ones. Otherwise, delayed votes for a leader that has since
    // failed could form a quorum (logicalclock in FastLeaderElection.lookForLeader).
    if (!QS_MUTANT(RoundStays)) ++m_round;

    adopt(initialVote(core), core, out);
    tryToFinish(core, out);
}

/// Returns the vote with which this server starts each round. A voter normally votes for itself, and any other server
/// names no candidate.
Vote Election::initialVote(const Core& core) const {
    if (m_successor) return *m_successor;
    if (!core.isVoter()) return {};

    // The vote describes the log rather than the tree. A transaction that this server has acknowledged but not applied
    // may be committed (ZOOKEEPER-2845). The vote carries currentEpoch rather than acceptedEpoch, because a server can
    // promise an epoch without ever receiving its history (FastLeaderElection.getPeerEpoch).
    Vote vote{.leader = core.config.self, .zxid = core.history().lastZxid(), .peerEpoch = core.currentEpoch()};
    if (QS_MUTANT(VotesFromMemory) && core.lastAppliedTxn()) vote.zxid = core.appliedZxid();
    if (QS_MUTANT(VotesPromisedEpoch)) vote.peerEpoch = core.acceptedEpoch();
    return vote;
}

/// Makes `vote` this server's own vote and sends it to all other voters (FastLeaderElection.updateProposal).
void Election::adopt(const Vote& vote, const Core& core, Effects& out) {
    // A server never supports a candidate that is worse than its initial vote.
    QS_CHECK_PROTOCOL(!supersedes(core, initialVote(core), vote));

    m_vote = vote;
    if (core.voters().contains(core.config.self)) m_received[core.config.self] = {vote, m_round, Role::Looking};
    emitEvent(out, trace::VoteChanged{vote.leader, vote.zxid, vote.peerEpoch, m_round});
    broadcast(core, out);
}

/// Sends the vote to all other voters (FastLeaderElection.sendNotifications). Notifications may be lost, so a timer
/// repeats the broadcast until the election ends.
void Election::broadcast(const Core& core, Effects& out) {
    for (const NodeId voter : core.voters().nodes()) {
        if (voter != core.config.self) sendVote(core, voter, out);
    }
    out.push_back(SetTimer{TimerKind::Notification, m_interval});
}

void Election::sendVote(const Core& core, NodeId to, Effects& out) const {
    sendNotification(to, notification(core), out);
}

Notification Election::notification(const Core& core) const {
    return {.state = Role::Looking,
            .vote = m_vote,
            .round = m_round,
            .ensemble = core.canReconfigure() ? core.ensemble() : nullptr,
            .agreedEnsembleId = core.ensembleIdIfAgreed()};
}

// --- The votes of other servers ------------------------------------------------------------------------------------

/// Votes from or for a non-voter are ignored, because quorums intersect only among the voters
/// (FastLeaderElection.validVoter).
bool Election::countsAsVote(const Core& core, NodeId from, const Notification& n) {
    const NodeSet voters = core.voters();
    if (!voters.contains(from) || n.state == Role::Down) return false;

    // A sender that is a voter only in the proposed configuration may still be OBSERVING, or may be LOOKING without a
    // candidate. Its notification counts anyway.
    const bool isJoining = !core.membership().voters.contains(from);
    if (n.state == Role::Observing && !isJoining) return false;
    if (!n.vote.leader) return isJoining && n.state == Role::Looking;

    return voters.contains(n.vote.leader);
}

void Election::onNotification(const Core& core, NodeId from, const Notification& n, Effects& out) {
    QS_CHECK_PROTOCOL(countsAsVote(core, from, n));
    if (m_winner) return;  // an earlier notification in this step ended the election

    m_unreachable.erase(from);
    if (n.state == Role::Looking) {
        onLookingVote(core, from, n, out);
    } else {
        onSettledVote(core, from, n, out);
    }
}

/// Handles the vote of a LOOKING peer (FastLeaderElection.lookForLeader). Each server adopts the best vote that it has
/// seen in the round, so all connected servers converge on one candidate.
void Election::onLookingVote(const Core& core, NodeId from, const Notification& n, Effects& out) {
    const bool senderHadLeader = m_settled.contains(from);
    m_settled.erase(from);

    // A vote from an earlier round may be outdated and does not count. The reply moves its sender to this round.
    if (n.round < m_round) {
        sendVote(core, from, out);
        return;
    }

    if (n.round > m_round) {
        // A later round invalidates all collected votes, including the one that this server has adopted. That candidate
        // may be down by now.
        m_round = n.round;
        m_received.clear();
        const Vote initial = initialVote(core);
        adopt(compareVotes(core, n.vote, initial, out) ? n.vote : initial, core, out);
    } else if (compareVotes(core, n.vote, m_vote, out)) {
        adopt(n.vote, core, out);
    } else if (senderHadLeader) {
        // A peer that has a leader replies to notifications without recording their votes, so the sender has missed
        // this server's vote.
        sendVote(core, from, out);
    }

    m_received[from] = {n.vote, n.round, n.state};
    tryToFinish(core, out);
}

/// Handles the vote of a peer that already has a leader (FastLeaderElection.lookForLeader). This server joins that
/// leader even if its own vote is better, so that a restart does not depose a working leader.
void Election::onSettledVote(const Core& core, NodeId from, const Notification& n, Effects& out) {
    const ReceivedVote received{n.vote, n.round, n.state};
    m_settled[from] = received;

    // The sender may have finished this very election, in which case the votes of LOOKING peers count too.
    if (n.round == m_round) {
        m_received[from] = received;
        if (hasElectedLeader(core, m_received, n)) {
            finish(n.vote, out);
            return;
        }
    }

    // Otherwise, the peers that have a leader must form a quorum by themselves.
    if (hasElectedLeader(core, m_settled, n)) {
        m_round = n.round;
        finish(n.vote, out);
    }
}

/// Returns true if a quorum in `votes` agrees with `n`, and the candidate confirms that it leads. A quorum of the
/// active configuration is enough, because the proposed configuration may have reached only this server and not the
/// leader.
bool Election::hasElectedLeader(const Core& core, const Votes& votes, const Notification& n) const {
    const NodeSet supporters = supportersOf(votes, n.vote, n.round);
    return core.isActiveConfigQuorum(supporters) && isLeaderConfirmed(core, n.vote.leader, n.round);
}

/// Returns true if the candidate itself reports that it is leading (FastLeaderElection.checkLeader). Followers keep
/// naming a crashed leader until they time out, so their votes alone could send this server to a leader that no longer
/// exists.
bool Election::isLeaderConfirmed(const Core& core, NodeId leader, std::uint32_t round) const {
    // Votes for this server from another round refer to an epoch that it no longer leads.
    if (leader == core.config.self) return round == m_round;

    auto* leadersVote = findValue(m_settled, leader);
    return leadersVote && leadersVote->state == Role::Leading;
}

/// Returns the voters in `votes` that agree with `vote` (FastLeaderElection.getVoteTracker).
NodeSet Election::supportersOf(const Votes& votes, const Vote& vote, std::uint32_t round) {
    NodeSet supporters;
    for (const auto& [node, received] : votes) {
        // Peers that joined the same leader at different times may report different zxids and rounds. Only a LOOKING
        // peer must therefore match in those (Vote.equals).
        const bool hasSameLeader = received.vote.leader == vote.leader && received.vote.peerEpoch == vote.peerEpoch;
        if (!hasSameLeader) continue;

        const bool isIdentical = received.vote.zxid == vote.zxid && received.round == round;
        if (isIdentical || received.state != Role::Looking) supporters.insert(node);
    }
    return supporters;
}

// --- The result ----------------------------------------------------------------------------------------------------

/// Ends the election once a quorum agrees with this server's vote (FastLeaderElection.lookForLeader). The winner's
/// history is then at least as recent as that of each server in the quorum. A server that led on fewer votes would
/// usually fail in discovery, and would delay the next election. If a quorum agrees but other voters do not yet, this
/// function only starts the FinalizeWait timer, and onTimer() ends the election.
void Election::tryToFinish(const Core& core, Effects& out) {
    const NodeSet supporters = supportersOf(m_received, m_vote, m_round);
    bool hasQuorum = m_vote.leader && core.isQuorum(supporters);
    if (QS_MUTANT(LeadsOnOwnVote) && m_vote.leader == core.config.self) hasQuorum = true;
    if (!hasQuorum) {
        if (m_isFinalizing) out.push_back(CancelTimer{TimerKind::FinalizeWait});
        m_isFinalizing = false;
        return;
    }

    core.reportRule(out, RuleCase::ZabElects, supporters.size(), core.voters().size(), m_vote.leader);
    if (areAllVotesIn(core)) {
        finish(m_vote, out);
        return;
    }

    // A better vote may still be in flight. Waiting for it is not needed for safety, but it keeps the servers from
    // settling on different candidates and having to start over.
    m_isFinalizing = true;
    out.push_back(SetTimer{TimerKind::FinalizeWait, core.config.finalizeWait});
}

/// Returns true if every voter agrees or is unreachable, so that no better vote can be expected.
bool Election::areAllVotesIn(const Core& core) const {
    const NodeSet supporters = supportersOf(m_received, m_vote, m_round);
    const NodeSet awaited = core.voters().without(supporters).without(m_unreachable);
    return awaited.empty();
}

void Election::onUnreachable(const Core& core, NodeId peer, Effects& out) {
    if (m_winner) return;

    m_unreachable.insert(peer);
    if (m_isFinalizing && areAllVotesIn(core)) finish(m_vote, out);
}

void Election::onTimer(const Core& core, TimerKind timer, Effects& out) {
    if (m_winner) return;

    if (timer == TimerKind::FinalizeWait && m_isFinalizing) {
        // No better vote has arrived.
        finish(m_vote, out);
    } else if (timer == TimerKind::Notification) {
        // Resend the vote, with exponential backoff (notTimeout in FastLeaderElection.lookForLeader).
        const VirtualTime maxInterval = core.isVoter() ? core.config.maxNotificationInterval : NonVoterPollInterval;
        m_interval = std::min(VirtualTime{m_interval.us * 2}, maxInterval);
        broadcast(core, out);
    }
}

/// Records the winner. Peer starts to lead or to follow at the end of the step.
void Election::finish(const Vote& vote, Effects& out) {
    // An election has exactly one result.
    QS_CHECK_PROTOCOL(!m_winner && vote.leader);

    m_winner = vote;
    m_vote = vote;
    out.push_back(CancelTimer{TimerKind::FinalizeWait});
    out.push_back(CancelTimer{TimerKind::Notification});
}

// --- State ---------------------------------------------------------------------------------------------------------

void Election::appendVotes(const Votes& votes, StateEncoding& out) {
    out.add(votes.size());
    for (const auto& [node, entry] : votes) {
        out.add(node);
        zab::appendState(Notification{entry.state, entry.vote, entry.round}, out);
    }
}

void Election::appendState(StateEncoding& out) const {
    out.add(m_round);
    zab::appendState(m_vote, out);
    appendVotes(m_received, out);
    appendVotes(m_settled, out);
    out.add(m_isFinalizing, m_unreachable.bits(), m_winner.has_value());
}

}  // namespace qs::zab
