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
    trace::Family<LeaderInfo, Diff, Trunc, Snap, SnapData, NewLeader, UpToDate, Proposal, Commit, Inform, Sync>;

/// A snapshot is sent in pieces, so that a simulated connection can break half way through.
constexpr std::size_t ZnodesPerPiece = 100;
constexpr std::size_t MinPieces = 2;
constexpr std::size_t MaxPieces = 16;
/// Number of half ticks after which a leader steps down if the new configuration leaves it out: it stays for half a
/// tick to a whole one. The other servers usually elect a leader in less time, and ZooKeeper's leader also leaves
/// within a tick.
constexpr int StepDownHalfTicks = 2;

/// Whether the learner belongs to the ensemble. With reconfiguration enabled other servers may follow too, but their
/// accepted epochs do not count.
bool isMember(const Core& core, NodeId learner) {
    return !core.canReconfigure() || core.voters().unite(core.membership().observers).contains(learner);
}

/// Whether the learner counts in a quorum. It does if it follows, or if it still observes but is a voter in the
/// proposed configuration.
bool countsTowardQuorum(const Core& core, NodeId learner, bool observer) {
    return !observer || (core.voters().contains(learner) && !core.membership().voters.contains(learner));
}

bool canRemainLeader(const Core& core, const Ensemble& ensemble) {
    const NodeId self = core.config.self;
    if (!ensemble.membership.voters.contains(self)) return false;
    const auto& now = core.ensemble()->list.servers;
    return !now.contains(self) || now.at(self).quorum == ensemble.list.servers.at(self).quorum;
}

/// Returns the leader under the new configuration. If this node must step down, that is another voter that has logged
/// the reconfiguration, provided that there is one.
NodeId designatedLeader(const Core& core, const Ensemble& ensemble, const NodeSet& acks) {
    if (canRemainLeader(core, ensemble)) return core.config.self;
    NodeSet others = acks.intersect(ensemble.membership.voters);
    others.erase(core.config.self);
    return others.empty() ? core.config.self : others.nodes().front();
}

void announce(const Core& core, Phase phase, Epoch epoch, Effects& out) {
    emitEvent(out, trace::RoleChanged{Role::Leading, phase, core.config.self, epoch, core.history().lastZxid()});
}

}  // namespace

void Leader::start(Core& core, Effects& out) {
    m_electedEnd = core.endInEnsemble();
    m_maxAcceptedEpoch = core.acceptedEpoch();
    m_id = core.id();
    m_infos.insert(core.config.self);
    m_epoch = core.acceptedEpoch();
    announce(core, Phase::Discovery, m_epoch, out);
    out.push_back(SetTimer{TimerKind::Init, core.config.initTimeout()});
    decideEpoch(core, out);
}

void Leader::sendTo(NodeId to, const LearnerState& learner, QuorumPacket packet, Effects& out,
                    std::uint64_t afterPersist) const {
    out.push_back(Send{to, learner.connection, afterPersist, std::move(packet)});
}

void Leader::send(NodeId to, const QuorumPacket& packet, Effects& out) {
    const auto it = m_learners.find(to);
    if (it != m_learners.end() && it->second.stage == LearnerStage::Synced) sendTo(to, it->second, packet, out);
}

std::uint32_t Leader::connectionOf(NodeId learner) const {
    const auto it = m_learners.find(learner);
    return it == m_learners.end() ? 0 : it->second.connection;
}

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
    if (it == m_learners.end() || it->second.connection != connection) {  // the connection is closed or was replaced
        reject(from, packet, trace::RejectReason::Stale, out);
        return;
    }
    if (!isExpected(it->second, packet)) {
        reject(from, packet, trace::RejectReason::OutOfOrder, out);
        out.push_back(CloseConnection{from, connection});
        m_learners.erase(it);
        return;
    }
    it->second.lastContact = now;
    const auto passUp = [&](const auto& m) { out.push_back(PacketForReplica{from, m}); };
    std::visit(overload{
                   [&](const LearnerInfo& m) { onLearnerInfo(core, from, m, out); },
                   [&](const AckEpoch& m) { onAckEpoch(core, from, m, out); },
                   [&](const Ack& m) { onAck(core, from, m.zxid, now, out); },
                   [&](const Request& m) { passUp(m); },
                   [&](const Ping& m) { passUp(m); },
                   [&](const Revalidate& m) { passUp(m); },
                   // isExpected() refuses these.
                   [](const trace::InFamily<SentByLeader> auto&) {},
               },
               packet);
}

/// Whether a learner may send `packet` at its present stage. Packets that only a leader sends are never in turn.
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

void Leader::onLearnerInfo(Core& core, NodeId from, const LearnerInfo& m, Effects& out) {
    const bool isAhead = core.canReconfigure() && m.configVersion > core.ensemble()->version();
    // No ensemble has so many elections while one of its servers is away, and the numbers must not run out.
    constexpr std::uint64_t MaxMissedEpochs = 1'000'000;
    const bool isImplausible = m.acceptedEpoch.value > core.acceptedEpoch().value + MaxMissedEpochs;
    if (isAhead || isImplausible || (m.id && areDifferentEnsembles(m_id.agreedValue(), m.id->agreedValue()))) {
        // The learner knows a committed configuration that this leader missed, belongs to another ensemble, or names an
        // impossible epoch, so it must not follow. This leader goes on: only a quorum decides whether it leads.
        reject(from, m, trace::RejectReason::Inconsistent, out);
        out.push_back(CloseConnection{from, m_learners[from].connection});
        m_learners.erase(from);
        return;
    }
    LearnerState& learner = m_learners[from];
    learner.observer = m.observer;
    learner.id = m.id;
    learner.stage = LearnerStage::InfoSent;
    if (m_stage < Stage::CollectNewLeaderAcks && m.id && countsTowardQuorum(core, from, m.observer))
        m_id = preferredId(m_id, *m.id);
    if (m_stage != Stage::CollectInfos) {
        // The learner has promised a later epoch that was never established, so it can never follow in this epoch. This
        // leader steps down to start a still later epoch; ZooKeeper 3.8 leaves such a learner outside for good. The
        // promise of an observer does not count, so an observer may follow.
        // A learner that has even begun a later epoch holds the data of another ensemble: a later leader would have
        // needed a quorum, and the quorum is here. Such a learner stays outside.
        const bool isForeignPeer =
            serving() && (!m.currentEpoch || *m.currentEpoch > m_epoch) && !QS_MUTANT(LeaderYieldsToStranger);
        if (isMember(core, from) && countsTowardQuorum(core, from, m.observer) && m.acceptedEpoch > m_epoch &&
            !isForeignPeer && !QS_MUTANT(AcceptsLowerEpoch)) {
            core.saveAcceptedEpoch(m.acceptedEpoch, out);
            m_failure = makeText<Phrase::LearnerAcceptedLaterEpoch>();
            return;
        }
        sendLeaderInfo(learner, from, out);
        return;
    }
    if (isMember(core, from)) m_maxAcceptedEpoch = std::max(m_maxAcceptedEpoch, m.acceptedEpoch);
    if (countsTowardQuorum(core, from, m.observer)) m_infos.insert(from);
    decideEpoch(core, out);
}

void Leader::decideEpoch(Core& core, Effects& out) {
    if (m_stage != Stage::CollectInfos || !core.isQuorum(m_infos)) return;
    m_epoch =
        Epoch{m_maxAcceptedEpoch.value + (QS_MUTANT(EpochNotIncremented) && m_maxAcceptedEpoch.value > 0 ? 0U : 1U)};
    m_stage = Stage::CollectAckEpochs;
    m_acceptedPersist = core.saveAcceptedEpoch(m_epoch, out);
    m_epochAcks.insert(core.config.self);
    emitEvent(out, trace::EpochProposed{m_epoch});
    // A configuration of version 0 was read from a file and never agreed on. The first leader gives its own
    // configuration the zxid of its epoch as version, so that it replaces those of the other servers (ZOOKEEPER-1783).
    if (core.canReconfigure() && core.latestEnsemble()->version() == 0)
        core.proposeEnsemble(std::make_shared<const Ensemble>(core.ensemble()->withVersion(Zxid::of(m_epoch, 0).value)),
                             out);
    for (auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::InfoSent) sendLeaderInfo(learner, node, out);
    }
    decideAckEpochs(core, out);
}

void Leader::sendLeaderInfo(LearnerState& learner, NodeId to, Effects& out) const {
    learner.stage = LearnerStage::EpochSent;
    sendTo(to, learner, LeaderInfo{m_epoch}, out, m_acceptedPersist);
}

void Leader::onAckEpoch(Core& core, NodeId from, const AckEpoch& m, Effects& out) {
    LearnerState& learner = m_learners[from];
    learner.stage = LearnerStage::EpochAcked;
    learner.lastZxid = m.lastZxid;
    if (m_stage != Stage::CollectAckEpochs) {
        // Nobody else has a transaction of this epoch while the leader has none: the learner's data is older than the
        // ensemble (Peer::shouldYieldTo()), and a TRUNC would remove it.
        const bool hasData = m.lastZxid > Zxid::of(m_epoch, 0) && countsTowardQuorum(core, from, learner.observer);
        if (core.hasNoData() && hasData) {
            m_failure = makeText<Phrase::FollowerHasData>();
        } else {
            synchronize(core, from, learner, out);
        }
        return;
    }
    if (m.currentEpoch) {
        // A blank disk has nothing newer than what this server held before it ran alone, whatever its epoch.
        const bool isBlank = core.preStandaloneEnd() && m.lastZxid == Zxid{};
        const HistoryEnd end = isBlank ? HistoryEnd{} : HistoryEnd{*m.currentEpoch, m.lastZxid};
        // A learner without a vote in force may have logged more, see mustYieldToProposedVoter().
        const bool votes = (core.preStandaloneEnd() ? core.voters() : core.membership().voters).contains(from);
        const bool blind = QS_MUTANT(StaleCandidateWins) || QS_MUTANT(ZxidByCounter) || QS_MUTANT(VotesIgnoreEpoch);
        if (votes && end > m_electedEnd && !blind) {
            m_failure = makeText<Phrase::FollowerIsAhead>();
            if (core.preStandaloneEnd()) out.push_back(RestartReplica{RestartReplica::Source::PreStandaloneHistory});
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

/// Whether voters of only the proposed configuration may have committed more than this leader has. That is possible if
/// the configuration took effect before all servers crashed. One of those voters must then lead, so this leader fails
/// as soon as enough servers are connected to elect that voter.
bool Leader::mustYieldToProposedVoter(const Core& core) {
    const EnsemblePtr& next = core.proposedEnsemble();
    if (!next) return false;
    NodeSet informed = core.voters().without(m_epochAcks);  // voters that may have logged `next`
    NodeSet ahead = informed;                               // voters that may have logged more than this leader
    NodeSet connected;                                      // the connected voters in `know`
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
    if (!best || !core.isActiveQuorum(informed) || !next->membership.isQuorum(ahead)) return false;
    if (core.isQuorum(connected)) {
        m_failure = makeText<Phrase::NextVoterIsAhead>();
        m_successor = Vote{best->first, best->second.lastZxid, best->second.currentEpoch};
    }
    return true;
}

// --- Ensemble id ---------------------------------------------------------------------------------------------------

/// Chooses the ensemble id for this epoch. Chooses none if too few voters have reported theirs, because a quorum may
/// have agreed on an id that this leader has not seen.
void Leader::proposeId(Core& core, Effects& out) {
    m_idReporters.insert(core.config.self);
    if (!m_id.agreed) {
        const bool isFree = core.advertisedId() && core.isQuorum(m_idReporters);
        const std::uint64_t value = m_id.value != 0 ? m_id.value : core.config.newEnsembleId;
        m_id = isFree ? EnsembleId{value, m_epoch, false} : EnsembleId{};
    }
    core.saveId(m_id, out);
}

/// Marks the id as agreed once a quorum has persisted it. Without Apache servers in the ensemble, that happens when the
/// epoch is established. The leader then saves the id before its first transaction, and a follower before its first
/// ACK. A quorum therefore knows the agreed id before any write is acknowledged.
void Leader::checkIdAgreement(Core& core, Effects& out) {
    if (m_id.agreed || m_id.value == 0) return;
    if (core.isDurable(m_currentPersist)) m_idHolders.insert(core.config.self);
    if (!core.isQuorum(m_idHolders)) return;
    m_id.agreed = true;
    core.saveId(m_id, out);
}

// --- Synchronisation -----------------------------------------------------------------------------------------------

void Leader::decideAckEpochs(Core& core, Effects& out) {
    if (m_stage != Stage::CollectAckEpochs || !core.isQuorum(m_epochAcks) || mustYieldToProposedVoter(core)) return;
    m_stage = Stage::CollectNewLeaderAcks;
    core.adoptStandaloneWrites(Zxid::of(m_epoch, core.config.startCounter + 1), out);
    m_initialEnd = core.history().lastZxid();
    m_committed = m_initialEnd;  // all of the initial history is committed together, when the epoch is established
    core.fastForward(m_initialEnd, QS_MUTANT(VainHistoryStays), out);
    proposeId(core, out);
    m_currentPersist = core.saveCurrentEpoch(m_epoch, out);
    announce(core, Phase::Synchronization, m_epoch, out);
    for (auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::EpochAcked) synchronize(core, node, learner, out);
    }
}

void Leader::synchronize(Core& core, NodeId to, LearnerState& learner, Effects& out) {
    const SyncPlan plan = planSync(core.history(), m_committed, learner.lastZxid, core.config.commitLogCount);
    learner.stage = LearnerStage::Syncing;
    emitEvent(out,
              trace::SyncChosen{to, plan.mode, plan.zxid, static_cast<std::uint32_t>(plan.replayTo - plan.replayFrom)});
    // An earlier ack counts no longer if the learner has lost the proposal since, or loses it now.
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
            const SnapshotPtr snapshot = core.snapshotNow();
            const std::size_t full = snapshot->tree.size() / ZnodesPerPiece;
            const auto pieces = static_cast<std::uint32_t>(std::clamp(full + 1, MinPieces, MaxPieces));
            sendTo(to, learner, Snap{snapshot, pieces, id}, out);
            for (std::uint32_t piece = 1; piece <= pieces; ++piece)
                sendTo(to, learner, SnapData{snapshot->zxid(), piece}, out);
            break;
        }
    }
    replay(core, to, learner, plan, out);
    // A configuration that was proposed in this epoch comes into force by its own COMMIT, not by NEWLEADER.
    const EnsemblePtr announced = m_stage == Stage::Broadcast ? core.ensemble() : core.latestEnsemble();
    sendTo(to, learner, NewLeader{m_epoch, announced}, out, m_currentPersist);
}

void Leader::replay(const Core& core, NodeId to, const LearnerState& learner, const SyncPlan& plan,
                    Effects& out) const {
    for (std::size_t i = plan.replayFrom; i < plan.replayTo; ++i) {
        const tree::TxnPtr& txn = core.history().log()[i];
        if (!core.mutant.isInCommitLog(txn->zxid)) continue;
        sendTo(to, learner, Proposal{txn}, out);
        sendTo(to, learner, Commit{txn->zxid}, out);
    }
    if (learner.observer) return;
    for (const auto& p : m_outstanding)
        sendTo(to, learner, Proposal{p.txn}, out);
}

void Leader::onNewLeaderAck(Core& core, NodeId from, VirtualTime now, Effects& out) {
    LearnerState& learner = m_learners[from];
    if (learner.stage != LearnerStage::Syncing) return;  // the ack of UPTODATE
    learner.stage = LearnerStage::Synced;
    const bool isVoter = countsTowardQuorum(core, from, learner.observer);
    if (isVoter && learner.id && (!learner.id->agreed || learner.id->value == m_id.value)) m_idHolders.insert(from);
    if (m_stage == Stage::Broadcast) {
        checkIdAgreement(core, out);
        sendTo(from, learner, UpToDate{learner.id && m_id.agreed}, out);
        return;
    }
    if (isVoter) m_newLeaderAcks.insert(from);
    establish(core, now, out);
}

void Leader::establish(Core& core, VirtualTime now, Effects& out) {
    if (m_stage != Stage::CollectNewLeaderAcks) return;
    if (core.isDurable(m_currentPersist)) m_newLeaderAcks.insert(core.config.self);
    const bool first = QS_MUTANT(ServesOnFirstAck) && m_newLeaderAcks.contains(core.config.self);
    if (!core.isQuorum(m_newLeaderAcks) && !(first && m_newLeaderAcks.size() > 1)) return;
    m_stage = Stage::Broadcast;
    m_counter = m_initialEnd.epoch() == m_epoch ? m_initialEnd.counter() : core.config.startCounter;
    checkIdAgreement(core, out);
    out.push_back(CancelTimer{TimerKind::Init});
    core.historyMatch.onServing();
    emitEvent(out, trace::EpochEstablished{m_epoch, {}, m_newLeaderAcks.bits()}, core.history().last());
    announce(core, Phase::Broadcast, m_epoch, out);
    emitEvent(out, trace::ServingStarted{m_epoch, {}, core.appliedZxid(), core.tree().digest()}, core.applied());
    for (auto& [node, learner] : m_learners) {
        learner.lastContact = now;
        if (learner.stage == LearnerStage::Synced) sendTo(node, learner, UpToDate{learner.id && m_id.agreed}, out);
    }
    out.push_back(ServiceUp{true});
    out.push_back(SetTimer{TimerKind::LeaderTick, VirtualTime{core.config.tick.us / 2}});
    applyConfiguration(core, core.latestEnsemble(), {}, out);
}

/// Activates `ensemble`. This node goes on leading if the new configuration lists it as a voter at the same quorum
/// address. `next` is the leader that the reconfiguration's COMMIT designates; no node: `ensemble` comes into force
/// with the epoch, without a COMMIT.
void Leader::applyConfiguration(Core& core, const EnsemblePtr& ensemble, NodeId next, Effects& out) {
    if (!ensemble) return;
    const bool stays = canRemainLeader(core, *ensemble);
    core.activateEnsemble(ensemble, out);
    if (stays) return;
    const bool needed = ensemble->membership.voters.contains(core.config.self);  // to elect the next leader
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

NodeSet Leader::synced() const {
    NodeSet out;
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::Synced) out.insert(node);
    }
    return out;
}

// --- Broadcast -----------------------------------------------------------------------------------------------------

void Leader::propose(Core& core, const tree::TxnPtr& txn, VirtualTime now, Effects& out) {
    QS_CHECK(canPropose() && txn->zxid == nextZxid());
    // The counter after this one would overflow into the epoch (ZOOKEEPER-1277).
    if (txn->zxid.counter() == UINT32_MAX) {
        m_failure = makeText<Phrase::CounterExhausted>();
        return;
    }
    m_counter += QS_MUTANT(ZxidSkips) && m_counter == 5 ? 2U : 1U;
    emitEvent(out, trace::Proposed{{}, txn->zxid}, txn);
    const auto from = QS_MUTANT(ProposesToAckersOnly) ? LearnerStage::Synced : LearnerStage::Syncing;
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage >= from && !learner.observer) sendTo(node, learner, Proposal{txn}, out);
    }
    const auto persist = core.append(txn, out);
    m_outstanding.push_back({txn, {}, persist, now});
}

void Leader::onAck(Core& core, NodeId from, Zxid zxid, VirtualTime now, Effects& out) {
    if (zxid.counter() == 0) {
        onNewLeaderAck(core, from, now, out);
        return;
    }
    for (auto& p : m_outstanding) {
        if (p.txn->zxid != zxid) continue;
        p.acks.insert(from);
        emitEvent(out, trace::ProposalAcked{from, zxid});
        break;
    }
    commitReady(core, out);
}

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

void Leader::commitReady(Core& core, Effects& out) {
    while (!m_outstanding.empty() && !m_failure && !m_halfTicksLeft) {
        const NodeSet acks = m_outstanding.front().acks;
        const bool enough =
            core.isQuorumFor(m_outstanding.front().txn->zxid, acks) || (QS_MUTANT(CommitOnFirstAck) && !acks.empty());
        if (!enough) return;
        const Outstanding head = std::move(m_outstanding.front());
        m_outstanding.pop_front();
        const Zxid zxid = head.txn->zxid;
        m_committed = zxid;
        const bool wrong = QS_MUTANT(CommitCarriesWrongZxid) && !m_outstanding.empty();
        const EnsemblePtr ensemble = core.canReconfigure() ? core.ensembleAt(zxid) : nullptr;
        const NodeId leader = ensemble ? designatedLeader(core, *ensemble, head.acks) : NodeId{};
        const Commit commit{wrong ? m_outstanding.back().txn->zxid : zxid, leader};
        emitEvent(out, trace::Committed{{}, zxid, head.acks.bits()}, head.txn);
        for (const auto& [node, learner] : m_learners) {
            if (learner.stage < LearnerStage::Syncing) continue;
            if (learner.observer) {
                sendTo(node, learner, Inform{head.txn, leader}, out);
            } else {
                sendTo(node, learner, commit, out);
            }
        }
        core.deliver(head.txn, out);
        applyConfiguration(core, ensemble, leader, out);
    }
}

// --- Time ----------------------------------------------------------------------------------------------------------

void Leader::onTimer(Core& core, TimerKind timer, VirtualTime now, Effects& out) {
    if (timer == TimerKind::Init && m_stage != Stage::Broadcast) {
        m_failure = makeText<Phrase::NoQuorumWithinInitLimit>();
    } else if (timer == TimerKind::LeaderTick && m_stage == Stage::Broadcast) {
        tick(core, now, out);
    }
}

void Leader::tick(Core& core, VirtualTime now, Effects& out) {
    out.push_back(SetTimer{TimerKind::LeaderTick, VirtualTime{core.config.tick.us / 2}});
    dropUnresponsiveLearners(core, now, out);
    for (const auto& [node, learner] : m_learners) {
        if (learner.stage == LearnerStage::Synced) sendTo(node, learner, Ping{lastProposed(), {}}, out);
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

/// Closes the connections of learners that are silent, or that leave a proposal unacknowledged for syncLimit.
void Leader::dropUnresponsiveLearners(Core& core, VirtualTime now, Effects& out) {
    const bool overdue = !m_outstanding.empty() && now - m_outstanding.front().proposedAt > core.config.syncTimeout();
    for (auto it = m_learners.begin(); it != m_learners.end();) {
        const auto& [node, learner] = *it;
        const bool synced = learner.stage == LearnerStage::Synced;
        const VirtualTime limit = synced ? core.config.syncTimeout() : core.config.initTimeout();
        const bool silent = now - learner.lastContact > limit;
        const bool stuck = synced && !learner.observer && overdue && !m_outstanding.front().acks.contains(node);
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
    out.add(core.persistLag(m_acceptedPersist), core.persistLag(m_currentPersist), m_counter, m_outstanding.size());
    for (const Outstanding& p : m_outstanding) {
        zab::appendState(p.txn, out);
        out.add(p.acks.bits(), core.persistLag(p.persist));
    }
    out.add(m_ticks % 2, m_halfTicksLeft.value_or(0), m_failure.has_value());
}

}  // namespace qs::zab
