#include "engine/protocols/zab/leader.h"

#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::zab {

using trace::Phase;
using trace::Role;
using trace::TimerKind;

namespace {

/// The packets that only a leader sends.
using SentByLeader =
    trace::EventFamily<LeaderInfo, Diff, Trunc, Snap, SnapData, NewLeader, UpToDate, Proposal, Commit, Inform, Sync>;

/// Snapshots are sent in pieces so that a simulated connection can fail in mid-transfer.
constexpr std::size_t ZnodesPerPiece = 100;
constexpr std::size_t MinPieces = 2;
constexpr std::size_t MaxPieces = 16;
/// Number of half ticks that a leader waits before stepping down after a reconfiguration removes it. The resulting
/// delay is between half a tick and one tick, as in ZooKeeper. The other servers usually elect a new leader sooner.
constexpr int StepDownHalfTicks = 2;

/// Returns true if the learner belongs to the ensemble. With reconfiguration enabled, non-members may follow too, but
/// their accepted epochs are ignored.
bool isMember(const Core& core, NodeId learner) {
    return !core.canReconfigure() || core.voters().unite(core.membership().observers).contains(learner);
}

/// Returns true if the learner counts toward a quorum: it is a follower, or an observer that is a voter in the proposed
/// configuration.
bool countsTowardQuorum(const Core& core, NodeId learner, bool observer) {
    return !observer || (core.voters().contains(learner) && !core.membership().voters.contains(learner));
}

bool canRemainLeader(const Core& core, const Ensemble& ensemble) {
    const NodeId self = core.config.self;
    if (!ensemble.membership.voters.contains(self)) return false;
    const auto& now = core.ensemble()->serverList.servers;
    return !now.contains(self) || now.at(self).quorumAddress == ensemble.serverList.servers.at(self).quorumAddress;
}

/// Returns the leader for the new configuration. If this node must step down, picks another voter that has logged the
/// reconfiguration, if there is one.
NodeId designatedLeader(const Core& core, const Ensemble& ensemble, const NodeSet& acks) {
    if (canRemainLeader(core, ensemble)) return core.config.self;
    NodeSet others = acks.intersect(ensemble.membership.voters);
    others.erase(core.config.self);
    return others.empty() ? core.config.self : others.nodes().front();
}

void announce(const Core& core, Phase phase, Epoch epoch, Effects& out) {
    emitEvent(out, trace::RoleChanged{Role::Leading, phase, core.config.self, epoch, core.history().lastZxid()});
}

/// Maximum number of epochs by which a learner may be ahead. No real ensemble holds this many elections while one
/// server is down. The limit keeps a faulty peer from exhausting the epoch numbers.
constexpr std::uint64_t MaxMissedEpochs = 1'000'000;

/// Returns the epoch that the new epoch must exceed. The version of a configuration is a zxid, and it outlives the data
/// directories. After they have been wiped, a lower epoch would give each later configuration an outdated version.
Epoch highestKnownEpoch(const Core& core) {
    const std::uint64_t latest = core.canReconfigure() ? core.latestEnsemble()->version() : 0;
    const Epoch ofVersion = Zxid{std::max(latest, core.inheritedConfigVersion)}.epoch();
    const bool isPlausible = ofVersion.value <= core.acceptedEpoch().value + MaxMissedEpochs;
    return std::max(core.acceptedEpoch(), isPlausible ? ofVersion : Epoch{});
}

}  // namespace

/// Starts discovery. Winning the election gives this server no authority yet, because two servers can both believe that
/// they have won. Only the quorums of the following phases make a server the leader of an epoch (Leader.lead).
void Leader::start(Core& core, Effects& out) {
    m_electedEnd = {core.currentEpoch(), core.history().lastZxid()};
    m_maxAcceptedEpoch = highestKnownEpoch(core);
    m_id = core.ensembleId();
    m_infos.insert(core.config.self);
    m_epoch = core.acceptedEpoch();
    announce(core, Phase::Discovery, m_epoch, out);
    out.push_back(SetTimer{TimerKind::Init, core.config.initTimeout()});
    decideEpoch(core, out);
}

void Leader::sendTo(NodeId to, const LearnerState& learner, QuorumPacket packet, Effects& out,
                    std::uint64_t afterPersist) const {
    out.emplace_back(Send{to, learner.connection, afterPersist, std::move(packet)});
}

void Leader::send(NodeId to, const QuorumPacket& packet, Effects& out) {
    const auto it = m_learners.find(to);
    if (it != m_learners.end() && it->second.stage == LearnerStage::Synced) sendTo(to, it->second, packet, out);
}

std::uint32_t Leader::connectionIdOf(NodeId learner) const {
    const auto it = m_learners.find(learner);
    return it == m_learners.end() ? 0 : it->second.connection;
}

/// Starts the handshake from the beginning. The packets in flight on the learner's previous connection are lost, so
/// continuing that stream would leave a gap in the learner's log.
void Leader::onConnection(Core&, const ConnectionUp& up, VirtualTime now, Effects& out) {
    const auto it = m_learners.find(up.peer);
    if (it != m_learners.end()) out.push_back(CloseConnection{up.peer, it->second.connection});
    LearnerState learner;
    learner.connection = up.connection;
    learner.lastContact = now;
    m_learners[up.peer] = learner;
}

void Leader::onConnectionDown(const ConnectionDown& down) {
    const auto it = m_learners.find(down.peer);
    if (it != m_learners.end() && it->second.connection == down.connection) m_learners.erase(it);
}

void Leader::onPacket(Core& core, NodeId from, std::uint32_t connection, const QuorumPacket& packet, VirtualTime now,
                      Effects& out) {
    const auto it = m_learners.find(from);
    // Ignore a packet from a connection that was closed or replaced. An ACK from that connection could refer to a
    // proposal that the learner has since truncated.
    if (it == m_learners.end() || it->second.connection != connection) {
        recordRejection(from, packet, trace::RejectReason::Stale, out);
        return;
    }
    if (!isExpected(it->second, packet)) {
        recordRejection(from, packet, trace::RejectReason::OutOfOrder, out);
        out.push_back(CloseConnection{from, connection});
        m_learners.erase(it);
        return;
    }
    it->second.recordContact(packet, now);
    const auto passUp = [&](const auto& m) { out.push_back(PacketForReplica{from, m}); };
    std::visit(overload{
                   [&](const LearnerInfo& m) { onLearnerInfo(core, from, m, out); },
                   [&](const AckEpoch& m) { onAckEpoch(core, from, m, out); },
                   [&](const Ack& m) { onAck(core, from, m.zxid, now, out); },
                   [&](const Request& m) { passUp(m); },
                   [&](const Ping& m) { passUp(m); },
                   [&](const Revalidate& m) { passUp(m); },
                   // isExpected() has already rejected the packets that only a leader may send.
                   [](const trace::InFamily<SentByLeader> auto&) {},
               },
               packet);
}

/// A packet that has overtaken an ACK does not count as contact, so a follower whose disk stalls for syncLimit times
/// out (LearnerHandler.SyncLimitCheck). Its unwritten proposals would otherwise accumulate without bound.
void Leader::LearnerState::recordContact(const QuorumPacket& packet, VirtualTime now) {
    const auto* ack = std::get_if<Ack>(&packet);
    if (ack) ackedZxid = std::max(ackedZxid, ack->zxid);
    if (const auto* ping = std::get_if<Ping>(&packet)) receivedZxid = std::max(receivedZxid, ping->zxid);

    const bool hasOvertakenAck = !ack && !observer && receivedZxid > ackedZxid;
    if (hasOvertakenAck) return;

    lastContact = now;
    if (isOneOf<Ack, Request>(packet)) lastWorkAt = now;
}

/// Returns true if a learner may send `packet` in its current stage. Leader-only packets are never expected.
///
/// The stages ensure that each learner takes every step once and in order. For example, an ACK for a proposal does not
/// count until the learner has acknowledged NEWLEADER. Before that, the learner's currentEpoch may be old, and the next
/// election could prefer a server that lacks the proposal.
bool Leader::isExpected(const LearnerState& learner, const QuorumPacket& packet) const {
    const auto at = [&](LearnerStage stage) { return learner.stage == stage; };
    const bool synced = at(LearnerStage::Synced);
    return std::visit(overload{
                          [&](const LearnerInfo&) { return at(LearnerStage::Connected); },
                          [&](const AckEpoch&) { return at(LearnerStage::EpochSent); },
                          [&](const Ack& m) {
                              // The first ACK of (epoch, 0) acknowledges NEWLEADER, the second one UPTODATE.
                              if (m.zxid == Zxid::of(m_epoch, 0)) return at(LearnerStage::Syncing) || synced;
                              return synced && !learner.observer;
                          },
                          [&](const Request&) { return synced && serving(); },
                          [&](const Ping&) { return synced && serving(); },
                          [&](const Revalidate&) { return synced && serving(); },
                          [](const trace::InFamily<SentByLeader> auto&) { return false; },
                      },
                      packet);
}

// --- Discovery -----------------------------------------------------------------------------------------------------

/// Handles FOLLOWERINFO or OBSERVERINFO. Before the epoch is chosen, the learner's acceptedEpoch is an input to that
/// choice (Zab l.1.1). A learner that connects later joins the existing epoch (Zab l.3.3).
void Leader::onLearnerInfo(Core& core, NodeId from, const LearnerInfo& m, Effects& out) {
    const bool isAhead = core.canReconfigure() && m.configVersion > core.ensemble()->version();
    const bool isImplausible = m.acceptedEpoch.value > core.acceptedEpoch().value + MaxMissedEpochs;
    if (isAhead || isImplausible ||
        (m.ensembleId && areDifferentEnsembles(m_id.agreedValue(), m.ensembleId->agreedValue()))) {
        // Reject a learner that has a newer committed configuration, belongs to another ensemble, or reports an
        // implausible epoch. The leader does not step down, because a single learner must not be able to depose it.
        recordRejection(from, m, trace::RejectReason::Inconsistent, out);
        out.push_back(CloseConnection{from, m_learners[from].connection});
        m_learners.erase(from);
        return;
    }
    LearnerState& learner = m_learners[from];
    learner.observer = m.isObserver;
    learner.id = m.ensembleId;
    learner.stage = LearnerStage::InfoSent;
    if (m_stage < Stage::CollectNewLeaderAcks && m.ensembleId && countsTowardQuorum(core, from, m.isObserver))
        m_id = preferredId(m_id, *m.ensembleId);
    if (m_stage != Stage::CollectInfos) {
        // A follower that has promised a later epoch cannot follow this leader, even if that epoch was never
        // established. The leader therefore steps down so that an even later epoch can start. (ZooKeeper 3.8 excludes
        // such a follower permanently.) Observers are exempt, because their promises do not count.
        //
        // A learner with a later currentEpoch is always rejected. Its data must come from another ensemble, because a
        // later leader of this ensemble would have needed this leader's quorum.
        const bool isForeignPeer =
            serving() && (!m.currentEpoch || *m.currentEpoch > m_epoch) && !QS_MUTANT(LeaderYieldsToForeignPeer);
        if (isMember(core, from) && countsTowardQuorum(core, from, m.isObserver) && m.acceptedEpoch > m_epoch &&
            !isForeignPeer && !QS_MUTANT(AcceptsLowerEpoch)) {
            core.saveAcceptedEpoch(m.acceptedEpoch, out);
            m_failure = makeText<Phrase::LearnerAcceptedLaterEpoch>();
            return;
        }
        sendLeaderInfo(learner, from, out);
        return;
    }
    if (isMember(core, from)) m_maxAcceptedEpoch = std::max(m_maxAcceptedEpoch, m.acceptedEpoch);
    if (countsTowardQuorum(core, from, m.isObserver)) m_infos.insert(from);
    decideEpoch(core, out);
}

/// Chooses an epoch above the acceptedEpoch of every server in a quorum (Zab l.1.1; Leader.getEpochToPropose).
///
/// Every established epoch was accepted by a quorum, and any two quorums share a server. The new epoch is therefore
/// above all established epochs. If two leaders used the same epoch, they would give the same zxid to different
/// transactions.
void Leader::decideEpoch(Core& core, Effects& out) {
    if (m_stage != Stage::CollectInfos || !core.isQuorum(m_infos)) return;
    m_epoch =
        Epoch{m_maxAcceptedEpoch.value + (QS_MUTANT(EpochNotIncremented) && m_maxAcceptedEpoch.value > 0 ? 0U : 1U)};
    m_stage = Stage::CollectAckEpochs;
    // The leader counts toward its own quorum, so it makes the same durable promise as a follower.
    m_acceptedPersist = core.saveAcceptedEpoch(m_epoch, out);
    m_epochAcks.insert(core.config.self);
    emitEvent(out, trace::EpochProposed{m_epoch});
    // A configuration with version 0 was read from a file and never agreed on. The first leader sets the version of its
    // own configuration to the zxid of its epoch, so that it replaces the other servers' configurations
    // (ZOOKEEPER-1783). After a restore, the new version likewise supersedes the configurations in the backup.
    if (core.canReconfigure() && core.latestEnsemble()->version() <= core.inheritedConfigVersion)
        core.proposeEnsemble(std::make_shared<const Ensemble>(core.ensemble()->withVersion(Zxid::of(m_epoch, 0).value)),
                             out);
    for (auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::InfoSent) sendLeaderInfo(learner, node, out);
    }
    decideAckEpochs(core, out);
}

/// Sends LEADERINFO once the leader's own acceptedEpoch is durable. Otherwise, the leader could crash, forget its
/// promise, and help another server to establish the same epoch.
void Leader::sendLeaderInfo(LearnerState& learner, NodeId to, Effects& out) const {
    QS_CHECK_PROTOCOL(m_stage > Stage::CollectInfos && learner.stage == LearnerStage::InfoSent);
    learner.stage = LearnerStage::EpochSent;
    sendTo(to, learner, LeaderInfo{m_epoch}, out, m_acceptedPersist);
}

/// Handles ACKEPOCH, in which the learner promises to reject earlier epochs and reports the end of its history (Zab
/// l.1.2; Leader.waitForEpochAck).
void Leader::onAckEpoch(Core& core, NodeId from, const AckEpoch& m, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage > Stage::CollectInfos);
    LearnerState& learner = m_learners[from];
    learner.stage = LearnerStage::EpochAcked;
    learner.lastZxid = m.lastZxid;
    if (m_stage != Stage::CollectAckEpochs) {
        // If the leader has no transaction in this epoch, no other member can have one. A learner that reports such a
        // transaction has data that predates the ensemble (see Peer::shouldYieldTo()), and a TRUNC would delete that
        // data.
        const bool hasData = m.lastZxid > Zxid::of(m_epoch, 0) && countsTowardQuorum(core, from, learner.observer);
        if (core.hasNoData() && hasData) {
            m_failure = makeText<Phrase::FollowerHasData>();
        } else {
            synchronize(core, from, learner, out);
        }
        return;
    }
    // An ACKEPOCH without currentEpoch is not a new promise and does not count. Two prospective leaders can choose the
    // same epoch. Only one of them can collect a quorum, because each server promises an epoch only once.
    if (m.currentEpoch) {
        const HistoryEnd end{*m.currentEpoch, m.lastZxid};
        // A learner that is not a voter in the active configuration may have a longer history than the leader.
        // mustYieldToProposedVoter() handles that case.
        const bool votes = core.membership().voters.contains(from);
        // The initial history must be the most recent one in the quorum. Every committed transaction is on at least one
        // server of this quorum, so a leader with an older history could erase it. The paper's leader fetches the most
        // recent history. ZooKeeper elects the server that has it, and steps down if the election was wrong.
        const bool blind = QS_MUTANT(StaleCandidateWins) || QS_MUTANT(ZxidByCounter) || QS_MUTANT(VotesIgnoreEpoch);
        if (votes && end > m_electedEnd && !blind) {
            m_failure = makeText<Phrase::FollowerIsAhead>();
            return;
        }
        if (countsTowardQuorum(core, from, learner.observer)) {
            m_epochAcks.insert(from);
            if (learner.id) m_idReporters.insert(from);
            m_historyEnds[from] = end;
        }
    }
    decideAckEpochs(core, out);
}

/// Returns true if servers that vote only in the proposed configuration may have committed more than this leader has.
/// This can happen if that configuration took effect before all servers crashed. One of those voters must lead, so this
/// leader steps down as soon as enough servers are connected to elect that voter.
bool Leader::mustYieldToProposedVoter(const Core& core) {
    const EnsemblePtr& next = core.proposedEnsemble();
    if (!next) return false;
    // Voters that may have logged the proposed configuration.
    NodeSet informed = core.voters().without(m_epochAcks);
    NodeSet ahead = informed;  // voters that may have logged more than this leader
    NodeSet connected;         // connected voters that may have logged the proposed configuration
    const std::pair<const NodeId, HistoryEnd>* best = nullptr;
    for (const auto& each : m_historyEnds) {
        const auto& [node, end] = each;
        if (std::max(end.lastZxid, Zxid::of(end.currentEpoch, 0)).value >= next->version()) connected.insert(node);
        if (end <= m_electedEnd || !next->membership.voters.contains(node)) continue;
        ahead.insert(node);
        if (!best || end > best->second) best = &each;
    }
    connected.insert(core.config.self);
    informed = informed.unite(connected);
    if (!best || !core.isActiveConfigQuorum(informed) || !next->membership.isQuorum(ahead)) return false;
    if (core.isQuorum(connected)) {
        m_failure = makeText<Phrase::NextVoterIsAhead>();
        m_successor = Vote{best->first, best->second.lastZxid, best->second.currentEpoch};
    }
    return true;
}

// --- Ensemble id ---------------------------------------------------------------------------------------------------

/// Selects the ensemble ID for this epoch. Leaves it unset if too few voters have reported their IDs, because a quorum
/// may have agreed on an ID that this leader has not seen.
void Leader::proposeId(Core& core, Effects& out) {
    m_idReporters.insert(core.config.self);
    if (!m_id.agreed) {
        const bool isFree = core.advertisedEnsembleId() && core.isQuorum(m_idReporters);
        const std::uint64_t value = m_id.value != 0 ? m_id.value : core.config.newEnsembleId;
        m_id = isFree ? EnsembleId{value, m_epoch, false} : EnsembleId{};
    }
    core.saveEnsembleId(m_id, out);
}

/// Marks the ensemble ID as agreed once a quorum has persisted it. Unless the ensemble includes Apache ZooKeeper
/// servers, this happens when the epoch is established. The leader saves the agreed ID before its first transaction,
/// and each follower saves it before its first ACK. A quorum therefore knows the ID before any write is acknowledged.
void Leader::checkIdAgreement(Core& core, Effects& out) {
    if (m_id.agreed || m_id.value == 0) return;
    if (core.isDurable(m_currentPersist)) m_idHolders.insert(core.config.self);
    if (!core.isQuorum(m_idHolders)) return;
    m_id.agreed = true;
    core.saveEnsembleId(m_id, out);
}

// --- Synchronization ---

/// Ends discovery once a quorum has promised the epoch, and makes this leader's history the initial history of the
/// epoch (Zab l.1.2). No earlier leader can get a new proposal acknowledged by a quorum from now on.
///
/// The initial history includes every logged transaction, even if no COMMIT was seen for it. The previous leader may
/// have committed the transaction and responded to a client just before it crashed.
void Leader::decideAckEpochs(Core& core, Effects& out) {
    if (m_stage != Stage::CollectAckEpochs || !core.isQuorum(m_epochAcks) || mustYieldToProposedVoter(core)) return;
    m_stage = Stage::CollectNewLeaderAcks;
    m_initialEnd = core.history().lastZxid();
    m_committed = m_initialEnd;  // the whole initial history is committed when the epoch is established
    // The leader applies the initial history now, because a SNAP must contain it. The history is not committed until a
    // quorum acknowledges NEWLEADER, so it stays in memory. If this leader fails first, the next leader may truncate
    // it.
    core.fastForward(m_initialEnd, QS_MUTANT(UncommittedHistoryStays), out);
    proposeId(core, out);
    // Like a follower, the leader records whose history it holds (Zab f.2.1).
    m_currentPersist = core.saveCurrentEpoch(m_epoch, out);
    announce(core, Phase::Synchronization, m_epoch, out);
    for (auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::EpochAcked) synchronize(core, node, learner, out);
    }
}

/// Makes the learner's history equal to the leader's, and then sends NEWLEADER (Zab l.2.1 and l.3.3;
/// LearnerHandler.syncFollower). The paper sends the whole history with NEWLEADER. ZooKeeper sends only what the
/// learner lacks, and relies on the connection to keep the packets in order.
void Leader::synchronize(Core& core, NodeId to, LearnerState& learner, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage >= Stage::CollectNewLeaderAcks && learner.stage == LearnerStage::EpochAcked);
    // A SNAP sends the tree as the state at m_committed.
    QS_CHECK_PROTOCOL(core.appliedZxid() == m_committed);
    SyncPlan plan = planSync(core.history(), m_committed, learner.lastZxid, core.config.commitLogCount);
    // A TRUNC would delete the only copy of standalone writes. The learner backs them up if it gets a SNAP.
    const bool losesWrites = plan.mode == trace::SyncMode::Trunc && isStandaloneZxid(learner.lastZxid);
    // The learner could not tell an inherited reconfiguration in a DIFF from one of this ensemble.
    const bool replaysInherited =
        plan.replayBegin < plan.replayEnd && learner.lastZxid.value < core.inheritedConfigVersion;
    if (losesWrites || replaysInherited) plan = {trace::SyncMode::Snap, m_committed, plan.replayEnd, plan.replayEnd};
    learner.stage = LearnerStage::Syncing;
    emitEvent(out, trace::SyncChosen{to, plan.mode, plan.zxid,
                                     static_cast<std::uint32_t>(plan.replayEnd - plan.replayBegin)});
    // An earlier ACK no longer counts if the learner has lost the proposal or is about to discard it. Otherwise, the
    // proposal could commit while fewer than a quorum of servers have it on disk (verification.md R26).
    const Zxid kept = plan.mode == trace::SyncMode::Diff ? learner.lastZxid : plan.zxid;
    for (auto& p : m_outstanding) {
        if (p.txn->zxid > kept && !QS_MUTANT(StaleAckAfterTrunc)) p.acks.erase(to);
    }
    const EnsembleId id = learner.id ? m_id : EnsembleId{};
    switch (plan.mode) {
        case trace::SyncMode::Diff:
            sendTo(to, learner, Diff{plan.zxid, id}, out);
            break;
        case trace::SyncMode::Trunc:
            sendTo(to, learner, Trunc{plan.zxid, id}, out);
            break;
        case trace::SyncMode::Snap: {
            const SnapshotPtr snapshot = core.takeSnapshot();
            const std::size_t full = snapshot->tree.size() / ZnodesPerPiece;
            const auto pieces = static_cast<std::uint32_t>(std::clamp(full + 1, MinPieces, MaxPieces));
            sendTo(to, learner, Snap{snapshot, pieces, id}, out);
            for (std::uint32_t piece = 1; piece <= pieces; ++piece)
                sendTo(to, learner, SnapData{snapshot->zxid(), piece}, out);
            break;
        }
    }
    replay(core, to, learner, plan, out);
    // A configuration proposed in this epoch is activated by its own COMMIT, not by NEWLEADER.
    const EnsemblePtr announced = m_stage == Stage::Broadcast ? core.ensemble() : core.latestEnsemble();
    sendTo(to, learner, NewLeader{m_epoch, announced}, out, m_currentPersist);
}

/// Sends the committed transactions that the learner lacks, and then the outstanding proposals
/// (Leader.startForwarding). The learner missed the broadcast of those proposals. Without them, it would receive a
/// COMMIT for a transaction that is not in its log.
void Leader::replay(const Core& core, NodeId to, const LearnerState& learner, const SyncPlan& plan,
                    Effects& out) const {
    for (std::size_t i = plan.replayBegin; i < plan.replayEnd; ++i) {
        const tree::TxnPtr& txn = core.history().log()[i];
        // The replay must be contiguous. The learner does not detect a gap, and would never receive the missing
        // transaction (ZOOKEEPER-4925).
        if (!core.mutantState.isInCommitLog(txn->zxid)) continue;
        sendTo(to, learner, Proposal{txn}, out);
        sendTo(to, learner, Commit{txn->zxid}, out);
    }
    if (learner.observer) return;
    for (const auto& p : m_outstanding)
        sendTo(to, learner, Proposal{p.txn}, out);
}

/// Handles the ACK for NEWLEADER, which means that the learner has the leader's history and epoch on disk. If the epoch
/// is already established, the learner may serve at once (Zab l.3.4).
void Leader::onNewLeaderAck(Core& core, NodeId from, VirtualTime now, Effects& out) {
    LearnerState& learner = m_learners[from];
    if (learner.stage != LearnerStage::Syncing) return;  // an ACK for UPTODATE needs no action
    learner.stage = LearnerStage::Synced;
    const bool isVoter = countsTowardQuorum(core, from, learner.observer);
    if (isVoter && learner.id && (!learner.id->agreed || learner.id->value == m_id.value)) m_idHolders.insert(from);
    if (m_stage == Stage::Broadcast) {
        checkIdAgreement(core, out);
        // An Apache follower does not acknowledge every proposal that it receives before UPTODATE.
        learner.ackedZxid = lastProposedZxid();
        sendTo(from, learner, UpToDate{learner.id && m_id.agreed}, out);
        return;
    }
    if (isVoter) m_newLeaderAcks.insert(from);
    establish(core, now, out);
}

/// Establishes the epoch once a quorum has acknowledged NEWLEADER (Zab l.2.2; Leader.waitForNewLeaderAck).
///
/// This commits the initial history. Every later leader must consult a server of this quorum, so it cannot start with
/// less. If the leader served any earlier, a client could read a transaction that a later leader then discards.
void Leader::establish(Core& core, VirtualTime now, Effects& out) {
    if (m_stage != Stage::CollectNewLeaderAcks) return;
    // The leader's own acknowledgment counts only when its currentEpoch is on disk.
    if (core.isDurable(m_currentPersist)) m_newLeaderAcks.insert(core.config.self);
    const bool first = QS_MUTANT(ServesOnFirstAck) && m_newLeaderAcks.contains(core.config.self);
    if (!core.isQuorum(m_newLeaderAcks) && !(first && m_newLeaderAcks.size() > 1)) return;
    QS_CHECK_PROTOCOL(core.acceptedEpoch() == m_epoch && core.currentEpoch() == m_epoch);
    // The quorum has acknowledged exactly the initial history. Nothing was proposed in the meantime.
    QS_CHECK_PROTOCOL(core.history().lastZxid() == m_initialEnd && m_outstanding.empty());
    m_stage = Stage::Broadcast;
    m_counter = m_initialEnd.epoch() == m_epoch ? m_initialEnd.counter() : core.config.zxidCounterAtEpochStart;
    checkIdAgreement(core, out);
    out.push_back(CancelTimer{TimerKind::Init});
    core.historyMatchTracker.onServing();
    emitEvent(out, trace::EpochEstablished{m_epoch, {}, m_newLeaderAcks.bits()}, core.history().lastTxn());
    announce(core, Phase::Broadcast, m_epoch, out);
    emitEvent(out, trace::ServingStarted{m_epoch, {}, core.appliedZxid(), core.tree().digest()}, core.lastAppliedTxn());
    for (auto& [node, learner] : m_learners) {
        learner.lastContact = now;
        learner.ackedZxid = lastProposedZxid();
        if (learner.stage == LearnerStage::Synced) sendTo(node, learner, UpToDate{learner.id && m_id.agreed}, out);
    }
    out.push_back(ServiceUp{true});
    out.push_back(SetTimer{TimerKind::LeaderTick, VirtualTime{core.config.tickTime.us / 2}});
    applyConfiguration(core, core.latestEnsemble(), {}, out);
}

/// Activates `ensemble`. This node keeps leading if the new configuration lists it as a voter with the same quorum
/// address. `next` is the leader designated by the reconfiguration's COMMIT. It is unset if `ensemble` takes effect
/// with the epoch, without a COMMIT.
void Leader::applyConfiguration(Core& core, const EnsemblePtr& ensemble, NodeId next, Effects& out) {
    if (!ensemble) return;
    const bool stays = canRemainLeader(core, *ensemble);
    core.activateEnsemble(ensemble, out);
    if (stays) return;
    // If this node is still a voter, the new configuration may need its vote to elect the next leader.
    const bool needed = ensemble->membership.voters.contains(core.config.self);
    if (next && next != core.config.self && !needed) {
        m_halfTicksLeft = StepDownHalfTicks;
    } else {
        m_failure = makeText<Phrase::LeaderRemovedByReconfig>();
    }
}

NodeSet Leader::syncedFollowers() const {
    NodeSet out;
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::Synced && !learner.observer) out.insert(node);
    }
    return out;
}

NodeSet Leader::syncedLearners() const {
    NodeSet out;
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::Synced) out.insert(node);
    }
    return out;
}

// --- Broadcast -----------------------------------------------------------------------------------------------------

/// Logs the transaction and proposes it to the followers (Zab l.3.1; Leader.propose).
///
/// The leader does not wait for earlier proposals to commit, so each transaction is computed from the uncommitted ones
/// before it. A transaction is valid only on top of exactly those predecessors. Zxids are therefore consecutive, and
/// every server logs and commits them in order. The paper calls this primary order.
void Leader::propose(Core& core, const tree::TxnPtr& txn, VirtualTime now, Effects& out) {
    QS_CHECK(canPropose() && txn->zxid == nextZxid());
    // Every transaction in the log is either committed or outstanding.
    QS_CHECK_PROTOCOL(core.history().lastZxid() ==
                      (m_outstanding.empty() ? m_committed : m_outstanding.back().txn->zxid));
    // The next counter value would overflow into the epoch, and produce zxids that belong to a later leader. Stepping
    // down starts a new epoch with a new counter (ZOOKEEPER-1277).
    if (txn->zxid.counter() == UINT32_MAX) {
        m_failure = makeText<Phrase::CounterExhausted>();
        return;
    }
    m_counter += QS_MUTANT(ZxidSkips) && m_counter == 5 ? 2U : 1U;
    emitEvent(out, trace::Proposed{{}, txn->zxid}, txn);
    // A follower that is still synchronizing also needs the proposal. Its replay has already been sent, so skipping the
    // follower would leave a gap in its log (Leader.startForwarding).
    const auto from = QS_MUTANT(ProposesToAckersOnly) ? LearnerStage::Synced : LearnerStage::Syncing;
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage >= from && !learner.observer) sendTo(node, learner, Proposal{txn}, out);
    }
    const auto persist = core.append(txn, out);
    m_outstanding.push_back({txn, {}, persist, now});
}

/// Records that a follower has the proposal on disk (Leader.processAck). The ACKs form a set, so a follower that
/// reconnects and acknowledges a proposal again still counts once. An ACK for a committed proposal has no effect.
void Leader::onAck(Core& core, NodeId from, Zxid zxid, VirtualTime now, Effects& out) {
    if (zxid.counter() == 0) {
        onNewLeaderAck(core, from, now, out);
        return;
    }
    const auto p = std::ranges::lower_bound(m_outstanding, zxid, {}, [](const auto& each) { return each.txn->zxid; });
    if (p != m_outstanding.end() && p->txn->zxid == zxid) {
        p->acks.insert(from);
        emitEvent(out, trace::ProposalAcked{from, zxid});
    }
    commitReady(core, out);
}

/// Adds the leader's own ACK to each proposal that is now durable (AckRequestProcessor.processRequest). Counting the
/// leader any earlier would let a crash remove one of the copies that a commit relied on.
void Leader::onPersisted(Core& core, VirtualTime now, Effects& out) {
    establish(core, now, out);
    for (auto& p : m_outstanding) {
        if (!core.isDurable(p.persist)) break;
        if (p.acks.contains(core.config.self)) continue;
        p.acks.insert(core.config.self);
        emitEvent(out, trace::ProposalAcked{core.config.self, p.txn->zxid});
    }
    commitReady(core, out);
}

/// Commits each proposal that a quorum has acknowledged, oldest first (Zab l.3.2; Leader.tryToCommit).
void Leader::commitReady(Core& core, Effects& out) {
    // A leader that a reconfiguration has replaced commits nothing more. The following transactions belong to the new
    // configuration, and its leader decides their outcome (allowedToCommit in Leader.tryToCommit).
    while (!m_outstanding.empty() && !m_failure && !m_halfTicksLeft) {
        // Only the oldest proposal can commit, even if a later one already has a quorum. The later transaction was
        // computed from the result of this one, and would corrupt the tree if it were applied first.
        //
        // The proposal needs a quorum, because the next leader consults only a quorum. The two quorums share a server,
        // so the next leader's initial history contains the proposal. With fewer ACKs, the servers that lack the
        // proposal could elect a leader and erase a write that a client saw succeed. The quorum need not include this
        // leader.
        const NodeSet acks = m_outstanding.front().acks;
        const bool enough =
            core.isQuorumFor(m_outstanding.front().txn->zxid, acks) || (QS_MUTANT(CommitOnFirstAck) && !acks.empty());
        if (!enough) return;
        const Outstanding head = std::move(m_outstanding.front());
        m_outstanding.pop_front();
        const Zxid zxid = head.txn->zxid;
        // A leader counts ACKs only for its own proposals. Transactions from earlier epochs commit together, in
        // establish().
        QS_CHECK_PROTOCOL(serving() && zxid.epoch() == m_epoch && zxid > m_committed);
        m_committed = zxid;
        const bool wrong = QS_MUTANT(CommitCarriesWrongZxid) && !m_outstanding.empty();
        const EnsemblePtr ensemble = core.canReconfigure() ? core.ensembleAt(zxid) : nullptr;
        const NodeId leader = ensemble ? designatedLeader(core, *ensemble, head.acks) : NodeId{};
        // The COMMIT names exactly this proposal. A follower matches it against its oldest uncommitted proposal, and
        // disconnects if they differ. A higher zxid would claim a quorum that does not exist yet.
        const Commit commit{wrong ? m_outstanding.back().txn->zxid : zxid, leader};
        emitEvent(out, trace::Committed{{}, zxid, head.acks.bits()}, head.txn);
        for (const auto& [node, learner] : m_learners) {
            // A learner that has not begun to synchronize receives this transaction in its DIFF or SNAP. An observer
            // does not take part in the broadcast of proposals, so INFORM carries the whole transaction
            // (Leader.inform).
            if (learner.stage < LearnerStage::Syncing) continue;
            if (learner.observer) {
                sendTo(node, learner, Inform{head.txn, leader}, out);
            } else {
                sendTo(node, learner, commit, out);
            }
        }
        core.deliver(head.txn, out);
        // A configuration takes effect only now that quorums of both the old and the new voters have it (Shraer). Any
        // earlier, the two sets of voters could commit independently of each other.
        applyConfiguration(core, ensemble, leader, out);
    }
}

// --- Timers ---

void Leader::onTimer(Core& core, TimerKind timer, VirtualTime now, Effects& out) {
    if (timer == TimerKind::Init && m_stage != Stage::Broadcast) {
        m_failure = makeText<Phrase::NoQuorumWithinInitLimit>();
    } else if (timer == TimerKind::LeaderTick && m_stage == Stage::Broadcast) {
        tick(core, now, out);
    }
}

/// Sends heartbeats, and steps down if no quorum has responded within syncLimit (Leader.lead).
///
/// Writes are safe without this rule, because a leader without a quorum cannot commit. Such a leader would keep serving
/// stale reads, however, and its clients would never move to a server that can make progress.
void Leader::tick(Core& core, VirtualTime now, Effects& out) {
    out.push_back(SetTimer{TimerKind::LeaderTick, VirtualTime{core.config.tickTime.us / 2}});
    dropUnresponsiveLearners(core, now, out);
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::Synced) sendTo(node, learner, Ping{lastProposedZxid(), {}}, out);
    }
    if (m_halfTicksLeft) {
        if (--*m_halfTicksLeft == 0) m_failure = makeText<Phrase::LeaderRemovedByReconfig>();
        return;
    }
    if (++m_ticks % 2 != 0) return;
    NodeSet active = NodeSet::of(core.config.self);
    for (const auto& [node, learner] : m_learners) {
        const bool recent = now - learner.lastContact <= core.config.syncTimeout();
        if (learner.stage == LearnerStage::Synced && !learner.observer && recent) active.insert(node);
    }
    if (!core.isQuorum(active)) m_failure = makeText<Phrase::NoQuorumWithinSyncLimit>();
}

/// Disconnects learners that have timed out or have not acknowledged a proposal within syncLimit (LearnerHandler.ping).
/// Without the second condition, a follower that only sends heartbeats could count toward the quorum in tick() even if
/// nothing can commit.
///
/// Unlike ZooKeeper, the leader waits for as long as the follower sends ACKs or requests. The ACK is then queued behind
/// them on a busy link, and dropping the follower could cost the quorum although nothing has failed.
void Leader::dropUnresponsiveLearners(Core& core, VirtualTime now, Effects& out) {
    const bool overdue = !m_outstanding.empty() && now - m_outstanding.front().proposedAt > core.config.syncTimeout();
    for (auto it = m_learners.begin(); it != m_learners.end();) {
        const auto& [node, learner] = *it;
        const bool synced = learner.stage == LearnerStage::Synced;
        const VirtualTime limit = synced ? core.config.syncTimeout() : core.config.initTimeout();
        const bool silent = now - learner.lastContact > limit;
        const bool busy = now - learner.lastWorkAt <= limit && !QS_MUTANT(BusyFollowerDropped);
        const bool stuck =
            synced && !learner.observer && overdue && !busy && !m_outstanding.front().acks.contains(node);
        if (silent || stuck) {
            out.push_back(CloseConnection{node, learner.connection});
            it = m_learners.erase(it);
        } else {
            ++it;
        }
    }
}

void Leader::stop(Effects& out) {
    for (const auto& [node, learner] : m_learners)
        out.push_back(CloseConnection{node, learner.connection});
    m_learners.clear();
}

// --- State ---------------------------------------------------------------------------------------------------------

void Leader::appendState(const Core& core, StateEncoding& out) const {
    out.add(m_stage, m_learners.size());
    for (const auto& [node, learner] : m_learners) {
        out.add(node, learner.stage, learner.observer, learner.lastZxid);
    }
    out.add(m_infos.bits(), m_epochAcks.bits(), m_newLeaderAcks.bits());
    out.add(m_maxAcceptedEpoch, m_epoch, m_electedEnd.currentEpoch);
    out.add(m_electedEnd.lastZxid, m_initialEnd, m_committed);
    out.add(core.writeCountUntilDurable(m_acceptedPersist), core.writeCountUntilDurable(m_currentPersist), m_counter,
            m_outstanding.size());
    for (const Outstanding& p : m_outstanding) {
        zab::appendState(p.txn, out);
        out.add(p.acks.bits(), core.writeCountUntilDurable(p.persist));
    }
    out.add(m_ticks % 2, m_halfTicksLeft.value_or(0), m_failure.has_value());
}

}  // namespace qs::zab
