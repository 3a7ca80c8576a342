#include "engine/protocols/zab/peer.h"

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::zab {

using trace::Phase;
using trace::RejectReason;
using trace::Role;
using trace::TimerKind;

namespace {

/// Number of consecutive failed rounds allowed before the peer backs off.
constexpr int RoundsBeforeBackoff = 3;

constexpr VirtualTime MinElectionBackoff = VirtualTime::ofMs(100);
/// The backoff doubles with each further round, up to 1.6 s.
constexpr int MaxBackoffDoublings = 4;

/// `failedRounds` must exceed RoundsBeforeBackoff.
VirtualTime backoffAfter(int failedRounds) {
    const int doublings = std::min(failedRounds - RoundsBeforeBackoff - 1, MaxBackoffDoublings);
    return VirtualTime{MinElectionBackoff.us << doublings};
}

void emitLooking(const Core& core, Effects& out) {
    emitEvent(out,
              trace::RoleChanged{Role::Looking, Phase::Election, {}, core.currentEpoch(), core.history().lastZxid()});
}

}  // namespace

/// Starts LOOKING with the whole recovered log. Even the last entry must be kept, because this server may have
/// acknowledged it, and a commit may rely on that ACK.
void Peer::start(Effects& out) {
    if (QS_MUTANT(RecoveryDropsLast) && !m_core.history().log().empty())
        m_core.truncate(Zxid{m_core.history().lastZxid().value - 1}, out);

    m_core.repairCurrentEpoch(out);
    emitEvent(out, trace::TreeReset{{}, m_core.appliedZxid()}, m_core.lastAppliedTxn());
    emitLooking(m_core, out);

    startElectionWhenDurable(out);
    afterStep(out);
}

// --- Inputs --------------------------------------------------------------------------------------------------------

void Peer::step(const Input& input, VirtualTime now, Effects& out) {
    std::visit(overload{
                   [&](const ConnectionUp& m) { onConnectionUp(m, now, out); },
                   [&](const ConnectionDown& m) { onConnectionDown(m, out); },
                   [&](const PeerUnreachable& m) {
                       if (auto* election = std::get_if<Election>(&m_role))
                           election->onUnreachable(m_core, m.peer, out);
                   },
                   [&](const Received& m) { onReceived(m, now, out); },
                   [&](const TimerFired& m) { onTimer(m.timer, now, out); },
                   [&](const Persisted& m) { onPersisted(m.id, now, out); },
                   [&](const Propose& m) {
                       if (auto* leader = std::get_if<Leader>(&m_role)) leader->propose(m_core, m.txn, now, out);
                   },
                   [&](const SendPacket& m) {
                       if (auto* leader = std::get_if<Leader>(&m_role)) leader->send(m.to, m.packet, out);
                       if (auto* learner = std::get_if<Learner>(&m_role)) learner->send(m.packet, out);
                   },
               },
               input);
    afterStep(out);
}

void Peer::onConnectionUp(const ConnectionUp& up, VirtualTime now, Effects& out) {
    if (auto* leader = std::get_if<Leader>(&m_role)) {
        leader->onConnection(m_core, up, now, out);
    } else if (auto* learner = std::get_if<Learner>(&m_role)) {
        learner->onConnection(m_core, up, out);
    } else {
        out.push_back(CloseConnection{up.peer, up.connection});
    }
}

void Peer::onConnectionDown(const ConnectionDown& down, Effects& out) {
    if (auto* leader = std::get_if<Leader>(&m_role)) leader->onConnectionDown(down);
    if (auto* learner = std::get_if<Learner>(&m_role)) learner->onConnectionDown(m_core, down, out);
}

void Peer::onReceived(const Received& received, VirtualTime now, Effects& out) {
    std::visit(overload{
                   [&](const Notification& n) { onNotification(received.from, n, out); },
                   [&](const QuorumPacket& packet) { onPacket(received, packet, now, out); },
               },
               received.message);
}

void Peer::onPacket(const Received& received, const QuorumPacket& packet, VirtualTime now, Effects& out) {
    if (auto* leader = std::get_if<Leader>(&m_role)) {
        leader->onPacket(m_core, received.from, received.connection, packet, now, out);
        return;
    }

    // A packet from any other server than the current leader belongs to a role that has ended.
    auto* learner = std::get_if<Learner>(&m_role);
    const bool isFromLeader = learner && received.from == learner->leader();
    if (!isFromLeader) {
        recordRejection(received.from, packet, RejectReason::Stale, out);
        return;
    }

    // A PING during service shows that this round has succeeded, which resets the election backoff.
    if (m_wasServing && std::holds_alternative<Ping>(packet)) m_wasStable = true;
    learner->onPacket(m_core, received.connection, packet, out);
}

void Peer::onTimer(TimerKind timer, VirtualTime now, Effects& out) {
    // A leader's tick during service shows that this round has succeeded, which resets the election backoff.
    if (m_wasServing && timer == TimerKind::LeaderTick) m_wasStable = true;

    std::visit(overload{
                   [&](Draining&) {
                       // Between elections, the Notification timer measures the backoff.
                       if (timer == TimerKind::Notification) m_backingOff = false;
                       startElectionWhenDurable(out);
                   },
                   [&](Election& election) { election.onTimer(m_core, timer, out); },
                   [&](Learner& learner) { learner.onTimer(m_core, timer, out); },
                   [&](Leader& leader) { leader.onTimer(m_core, timer, now, out); },
               },
               m_role);
}

void Peer::onPersisted(std::uint64_t id, VirtualTime now, Effects& out) {
    m_core.onPersisted(id);
    if (auto* leader = std::get_if<Leader>(&m_role)) leader->onPersisted(m_core, now, out);
    if (std::holds_alternative<Draining>(m_role)) startElectionWhenDurable(out);
}

// --- Notifications -------------------------------------------------------------------------------------------------

/// Handles a notification in any role (WorkerReceiver.run in FastLeaderElection).
void Peer::onNotification(NodeId from, const Notification& n, Effects& out) {
    // No notification may stop this peer from processing later ones, or the peer could never rejoin (ZOOKEEPER-3769).
    if (QS_MUTANT(VoteKillsReceiver) && !n.vote.leader) m_core.mutantState.ignoreNotifications();
    if (m_core.mutantState.ignoresNotifications()) return;

    const bool isForeign = m_core.isForeignEnsembleId(n.agreedEnsembleId);
    trackForeignPeer(from, isForeign, out);
    if (shouldYieldTo(from, n)) restartElection(makeText<Phrase::ServerWithDataMustLead>(from), out);

    if (role() != Role::Looking) {
        replyWithLeader(from, n, out);
    } else if (isForeign) {
        // A server of another ensemble could win with its unrelated epochs, and overwrite acknowledged writes.
        recordRejection(from, n, RejectReason::Inconsistent, out);
    } else {
        onNotificationWhileLooking(from, n, out);
    }
}

/// Passes the vote to the election if it counts. The sender's configuration is adopted first, because it determines who
/// may vote. If the election has not started yet, the vote is buffered for it.
void Peer::onNotificationWhileLooking(NodeId from, const Notification& n, Effects& out) {
    adoptNewerEnsemble(n, out);

    if (!Election::countsAsVote(m_core, from, n)) {
        recordRejection(from, n, RejectReason::NonVoter, out);
        replyToOutdatedPeer(from, n, out);
    } else if (auto* election = std::get_if<Election>(&m_role)) {
        election->onNotification(m_core, from, n, out);
    } else {
        m_bufferedVotes[from] = n;
    }
}

/// Replies to a LOOKING server with the vote that elected the current leader. A server that starts late can find the
/// leader only through these replies, because the others have stopped voting (zookeeper-protocol.md 4.5). The reply
/// also lets a peer from another ensemble detect the ensemble ID mismatch.
void Peer::replyWithLeader(NodeId from, const Notification& n, Effects& out) const {
    // Two servers that both have a leader would otherwise reply to each other forever.
    if (n.state != Role::Looking) {
        recordRejection(from, n, RejectReason::NotLooking, out);
        return;
    }
    if (QS_MUTANT(LookerUnanswered)) return;

    const Notification reply{.state = role(),
                             .vote = m_finalVote,
                             .round = m_round,
                             .ensemble = m_core.canReconfigure() ? m_core.ensemble() : nullptr,
                             .agreedEnsembleId = m_core.ensembleIdIfAgreed()};
    sendNotification(from, reply, out);
}

/// Replies to a LOOKING server whose vote does not count and whose configuration is outdated. The reply carries the
/// active configuration, from which that server learns its role.
void Peer::replyToOutdatedPeer(NodeId from, const Notification& n, Effects& out) const {
    const auto* election = std::get_if<Election>(&m_role);
    if (!election || !m_core.canReconfigure()) return;

    const bool isOutdated = n.ensemble && n.ensemble->version() < m_core.ensemble()->version();
    if (isOutdated && n.state == Role::Looking) sendNotification(from, election->notification(m_core), out);
}

/// Records whether `from` belongs to a different ensemble. If a quorum of servers does, this peer's own data is the
/// foreign data. That finding only feeds hasForeignData(). The caller rejects the foreign votes.
void Peer::trackForeignPeer(NodeId from, bool isForeign, Effects& out) {
    if (!isForeign) {
        m_foreignPeers.erase(from);
        return;
    }

    if (!m_foreignPeers.contains(from)) {
        m_foreignPeers.insert(from);
        emitEvent(out, trace::Notice{}, nullptr, makeText<Phrase::ServerOfAnotherEnsemble>(from));
    }
    if (m_core.isActiveConfigQuorum(m_foreignPeers)) m_isForeign = true;
}

/// Returns true if this peer is leading with no data and `from` is a LOOKING peer whose data would win an election.
/// This happens when empty servers start before the server that has the data. Stepping down is safe, because any later
/// leader of the same ensemble would need that data too.
bool Peer::shouldYieldTo(NodeId from, const Notification& n) const {
    const bool leadsEmptyEnsemble = leading() && m_core.hasNoData();
    if (!leadsEmptyEnsemble) return false;
    // Without ID agreement, as in the lessons, the peer behaves like ZooKeeper and never yields.
    if (!m_core.advertisedEnsembleId()) return false;

    const bool isCandidate = n.state == Role::Looking && n.vote.leader == from;
    if (!isCandidate || !Election::countsAsVote(m_core, from, n)) return false;

    const bool hasData = n.vote.zxid != Zxid{};
    const Vote ownVote{.leader = m_core.config.self, .zxid = {}, .peerEpoch = m_core.currentEpoch()};
    return hasData && isBetterVote(n.vote, ownVote);
}

/// Adopts a newer committed configuration from a notification. A server that was down during a reconfiguration would
/// otherwise wait for a quorum of voters that may no longer exist.
void Peer::adoptNewerEnsemble(const Notification& n, Effects& out) {
    if (!m_core.canReconfigure()) return;
    const bool isNewer = n.ensemble && n.ensemble->version() > m_core.ensemble()->version();
    if (!isNewer) return;

    // Do not adopt the configuration of a sender that has no data. Such a sender knows only the configuration in its
    // own files, even if it has formed an ensemble with that configuration.
    const bool isSenderEmpty = n.agreedEnsembleId == 0 && n.vote.zxid == Zxid{};
    const bool hasOwnData = m_core.ensembleIdIfAgreed() != 0;
    if (isSenderEmpty && hasOwnData) return;

    const Membership membershipBefore = m_core.membership();
    const EnsemblePtr proposedBefore = m_core.proposedEnsemble();
    m_core.activateEnsemble(n.ensemble, out);

    // The votes collected so far were counted for other voters, so a running election starts over.
    const bool haveMembersChanged =
        m_core.membership() != membershipBefore || m_core.proposedEnsemble() != proposedBefore;
    const auto* election = std::get_if<Election>(&m_role);
    if (election && haveMembersChanged) {
        m_round = election->round();
        startElectionWhenDurable(out);
    }
}

// --- Role changes --------------------------------------------------------------------------------------------------

/// Performs the role change requested by the last step, if any. A role never replaces itself. An election requests the
/// change by recording a winner, and a leader or learner by recording a failure reason.
void Peer::afterStep(Effects& out) {
    const auto* election = std::get_if<Election>(&m_role);
    if (election && election->winner()) takeRole(*election->winner(), out);

    std::optional<Text> failure;
    if (const auto* learner = std::get_if<Learner>(&m_role)) failure = learner->failureReason();
    if (const auto* leader = std::get_if<Leader>(&m_role)) failure = leader->failureReason();
    if (failure) {
        restartElection(*std::move(failure), out);
        return;
    }

    // While serving, the vote carries the established epoch, so that servers joining later see the same epoch in all
    // votes (zookeeper-protocol.md 4.3).
    if (serving()) m_finalVote.peerEpoch = epoch();
    m_wasServing = serving();
}

/// Ends the election, and starts to lead or to follow (QuorumPeer.run).
void Peer::takeRole(const Vote& winner, Effects& out) {
    // Nothing is written during an election, so the disk still matches the vote.
    QS_CHECK_PROTOCOL(m_core.areAllWritesDurable());

    // The new role destroys the election, and `winner` with it.
    m_round = std::get<Election>(m_role).round();
    m_finalVote = winner;

    if (m_finalVote.leader == m_core.config.self) {
        m_role.emplace<Leader>().start(m_core, out);
    } else {
        m_role.emplace<Learner>(m_finalVote.leader).start(m_core, out);
    }
}

/// Ends the current role and returns to LOOKING (QuorumPeer.run).
void Peer::restartElection(Text reason, Effects& out) {
    leaveRole(std::move(reason), out);

    if (QS_MUTANT(LogFlushedAfterVote)) MutantState::dropLastTxnFromHistory(m_core);
    if (QS_MUTANT(SyncInMemoryOnly) || QS_MUTANT(SnapInMemoryOnly)) m_core.mutantState.discardBufferedWrites();
    m_core.mutantState.flushBufferedWrites(m_core, out);  // only a deliberate bug buffers writes

    emitLooking(m_core, out);
    backOffAfterFailedRounds(out);
    startElectionWhenDurable(out);
    afterStep(out);
}

/// Closing the connections ends this server's part in the epoch, so no packet of the old role can affect the new one.
/// Clients are disconnected too, because the tree stops receiving updates.
void Peer::leaveRole(Text reason, Effects& out) {
    if (auto* leader = std::get_if<Leader>(&m_role)) {
        m_successor = leader->successorVote();
        leader->stop(out);
    }
    const auto* learner = std::get_if<Learner>(&m_role);
    if (learner) out.push_back(CloseConnection{learner->leader(), learner->connection()});

    // backOffAfterFailedRounds() must count only consecutive rounds whose leader seemed to be from another ensemble.
    const bool hadForeignLeader = learner && learner->isLeaderForeign();
    if (!hadForeignLeader) m_foreignBackoffTotal = {};

    for (const auto timer : {TimerKind::Init, TimerKind::LeaderTick, TimerKind::LeaderTimeout, TimerKind::Redial})
        out.push_back(CancelTimer{timer});
    emitEvent(out, trace::Notice{}, nullptr, std::move(reason));

    // A role can start to serve and end in the same step, if synchronization activates a new configuration.
    if (m_wasServing || serving()) {
        emitEvent(out, trace::ServingStopped{});
        out.push_back(ServiceDown{});
    }
    m_wasServing = false;
    m_role.emplace<Draining>();
}

/// Counts the round that has just ended, and delays the next election if too many rounds in a row have failed. A server
/// that can never join would otherwise hold elections in a tight loop.
void Peer::backOffAfterFailedRounds(Effects& out) {
    m_failedRounds = m_wasStable ? 0 : m_failedRounds + 1;
    m_wasStable = false;
    m_backingOff = m_core.config.electionBackoffEnabled && m_failedRounds > RoundsBeforeBackoff;
    if (!m_backingOff) return;

    // A leader with a low epoch may merely be stale, but a stale leader soon loses its quorum. If such leaders outlast
    // that time, this peer's data is from another ensemble. The peer sets no timer, and so never votes again.
    // leaveRole() resets m_foreignBackoffTotal after any other kind of failed round.
    const VirtualTime maxStaleLeaderLifetime{2 * m_core.config.syncTimeout().us};
    if (m_foreignBackoffTotal > maxStaleLeaderLifetime) {
        m_isForeign = true;
        return;
    }

    const VirtualTime backoff = backoffAfter(m_failedRounds);
    m_foreignBackoffTotal = m_foreignBackoffTotal + backoff;
    out.push_back(SetTimer{TimerKind::Notification, backoff});
}

/// Starts an election once the log has stopped changing. The vote and the following ACKEPOCH must describe exactly what
/// is on disk. If a pending append were left out, the leader would not truncate it, and this server would keep a
/// transaction that no other server has (ZOOKEEPER-4712). While a write or a backoff is pending, this function does
/// nothing, and onPersisted() or onTimer() calls it again.
void Peer::startElectionWhenDurable(Effects& out) {
    if (m_backingOff) return;
    if (!m_core.areAllWritesDurable() && !QS_MUTANT(LogFlushedAfterVote)) return;

    m_core.activateCommittedEnsemble(out);
    Election& election = m_role.emplace<Election>(m_round);
    election.start(m_core, std::exchange(m_successor, std::nullopt), out);

    // The voters may have changed since these notifications arrived.
    const auto bufferedVotes = std::exchange(m_bufferedVotes, {});
    for (const auto& [from, n] : bufferedVotes) {
        if (Election::countsAsVote(m_core, from, n)) election.onNotification(m_core, from, n, out);
    }
}

// --- Queries -------------------------------------------------------------------------------------------------------

Role Peer::role() const {
    if (leading()) return Role::Leading;
    if (!std::holds_alternative<Learner>(m_role)) return Role::Looking;
    return m_core.isObserver() ? Role::Observing : Role::Following;
}

Phase Peer::phase() const {
    if (role() == Role::Looking) return Phase::Election;
    return serving() ? Phase::Broadcast : Phase::Synchronization;
}

bool Peer::serving() const {
    if (const auto* learner = std::get_if<Learner>(&m_role)) return learner->serving();
    if (const auto* leader = std::get_if<Leader>(&m_role)) return leader->serving();
    return false;
}

NodeId Peer::leader() const {
    if (const auto* learner = std::get_if<Learner>(&m_role)) return learner->leader();
    return leading() ? m_core.config.self : NodeId{};
}

Epoch Peer::epoch() const {
    if (const auto* learner = std::get_if<Learner>(&m_role)) return learner->epoch();
    if (const auto* leader = std::get_if<Leader>(&m_role)) return leader->epoch();
    return m_core.currentEpoch();
}

void Peer::appendState(StateEncoding& out) const {
    m_core.appendState(out);

    out.add(m_role.index());
    std::visit(overload{
                   [](const Draining&) {},
                   [&](const Election& election) { election.appendState(out); },
                   [&](const Learner& learner) { learner.appendState(m_core, out); },
                   [&](const Leader& leader) { leader.appendState(m_core, out); },
               },
               m_role);

    out.add(m_round);
    zab::appendState(m_finalVote, out);
    out.add(m_wasServing, m_bufferedVotes.size());
    for (const auto& [node, n] : m_bufferedVotes) {
        out.add(node);
        zab::appendState(n, out);
    }
}

}  // namespace qs::zab
