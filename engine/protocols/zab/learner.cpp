#include "engine/protocols/zab/learner.h"

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::zab {

using trace::Phase;
using trace::Role;
using trace::TimerKind;

namespace {

void announce(const Core& core, Phase phase, NodeId leader, Epoch epoch, Effects& out) {
    const Role role = core.isObserver() ? Role::Observing : Role::Following;
    emitEvent(out, trace::RoleChanged{role, phase, leader, epoch, core.history().lastZxid()});
}

/// Returns the transaction with a modified time, for the mutant that logs altered transactions.
tree::TxnPtr withAlteredTime(tree::Txn txn) {
    ++txn.timeMs;
    return std::make_shared<const tree::Txn>(std::move(txn));
}

/// Returns true for the bugs in which a DIFF is still only in memory when currentEpoch is stored.
bool storesEpochFirst(const Config& config) {
    return QS_VARIANT(config.variant, SyncLoggedAfterUpToDate) || QS_VARIANT(config.variant, AckBeforeHistory) ||
           QS_VARIANT(config.variant, EpochBeforeHistory);
}

}  // namespace

void Learner::start(Core& core, Effects& out) {
    announce(core, Phase::Discovery, m_leader, core.acceptedEpoch(), out);
    // The elected server may have crashed or may be following another server. Without a deadline, this learner would
    // wait for it forever and be missing from the next election.
    if (!QS_MUTANT(NoInitLimit)) out.push_back(SetTimer{TimerKind::Init, core.config.initTimeout()});
    ++m_dials;
    out.push_back(Dial{m_leader});
}

/// Reports acceptedEpoch, so that the leader can choose a later epoch (Zab f.1.1; Learner.registerWithLeader).
void Learner::onConnection(Core& core, const ConnectionUp& up, Effects& out) {
    if (m_stage != Stage::Dialing || up.peer != m_leader) {
        out.push_back(CloseConnection{up.peer, up.connection});
        return;
    }
    m_connection = up.connection;
    m_stage = Stage::Discovery;
    // If this server's ensemble was formed by empty servers and still has no data, report no configuration version. The
    // server can then join an ensemble that has data.
    const bool founded = core.hasNoData() && core.ensembleId().agreed;
    const std::uint64_t version = core.canReconfigure() && !founded ? core.ensemble()->version() : 0;
    send(
        LearnerInfo{core.acceptedEpoch(), core.isObserver(), version, core.currentEpoch(), core.advertisedEnsembleId()},
        out);
}

/// Stops following if the connection breaks. ZAB never retransmits a packet, so only a new synchronization can
/// determine what the learner has missed (Follower.followLeader).
void Learner::onConnectionDown(Core&, const ConnectionDown& down, Effects& out) {
    if (m_stage == Stage::Dialing && down.peer == m_leader && down.connection == 0) {
        if (m_dials >= MaxDialAttempts) {
            m_failure = makeText<Phrase::LeaderUnreachable>();
        } else {
            out.push_back(SetTimer{TimerKind::Redial, RedialDelay});
        }
    } else if (down.connection == m_connection && m_connection != 0) {
        m_failure = makeText<Phrase::LeaderConnectionLost>();
    }
}

void Learner::onTimer(Core&, TimerKind timer, Effects& out) {
    if (timer == TimerKind::Redial && m_stage == Stage::Dialing) {
        ++m_dials;
        out.push_back(Dial{m_leader});
    } else if (timer == TimerKind::Init && m_stage < Stage::AwaitUpToDate) {
        m_failure = makeText<Phrase::NotSynchronized>();
    } else if (timer == TimerKind::LeaderTimeout) {
        m_failure = makeText<Phrase::LeaderTimedOut>();
    }
}

void Learner::send(const QuorumPacket& packet, Effects& out) {
    sendAfter(0, packet, out);
}

void Learner::sendAfter(std::uint64_t persist, QuorumPacket packet, Effects& out) {
    if (m_connection != 0) out.emplace_back(Send{m_leader, m_connection, persist, std::move(packet)});
}

void Learner::rejectPacket(Text what, trace::RejectReason reason) {
    m_failure = std::move(what);
    m_refusal = reason;
}

void Learner::restartLeaderTimeout(const Core& core, Effects& out) const {
    if (m_stage >= Stage::AwaitUpToDate) out.push_back(SetTimer{TimerKind::LeaderTimeout, core.config.syncTimeout()});
}

void Learner::onPacket(Core& core, std::uint32_t connection, const QuorumPacket& packet, Effects& out) {
    if (connection != m_connection || m_connection == 0) {  // ignore a packet from an earlier connection
        recordRejection(m_leader, packet, trace::RejectReason::Stale, out);
        return;
    }
    restartLeaderTimeout(core, out);
    std::visit(overload{
                   [&](const LeaderInfo& m) { onLeaderInfo(core, m, out); },
                   [&](const Diff& m) { onDiff(core, m, out); },
                   [&](const Trunc& m) { onTrunc(core, m, out); },
                   [&](const Snap& m) { onSnap(core, m, out); },
                   [&](const SnapData& m) { onSnapData(core, m, out); },
                   [&](const NewLeader& m) { onNewLeader(core, m, out); },
                   [&](const UpToDate& m) { onUpToDate(core, m, out); },
                   [&](const Proposal& m) { onTxn(core, m.txn, out); },
                   [&](const Inform& m) { onInform(core, m, out); },
                   [&](const Commit& m) { onCommit(core, m, out); },
                   [&](const Ping& m) {
                       // An Apache ZooKeeper leader starts sending PINGs after NEWLEADER. Until UPTODATE, treat them
                       // only as heartbeats. If this learner replied before acknowledging NEWLEADER, the leader would
                       // disconnect it.
                       const bool synchronizes = m_stage >= Stage::Synchronization && !serving();
                       if (!synchronizes) passToReplica(m, out);
                   },
                   [&](const Revalidate& m) { passToReplica(m, out); },
                   [&](const Sync& m) { passToReplica(m, out); },
                   [&](const LearnerInfo&) { rejectPacket(makeText<Phrase::PacketFromLeader>("FOLLOWERINFO")); },
                   [&](const AckEpoch&) { rejectPacket(makeText<Phrase::PacketFromLeader>("ACKEPOCH")); },
                   [&](const Ack&) { rejectPacket(makeText<Phrase::PacketFromLeader>("ACK")); },
                   [&](const Request&) { rejectPacket(makeText<Phrase::PacketFromLeader>("REQUEST")); },
               },
               packet);
    if (m_refusal) recordRejection(m_leader, packet, *m_refusal, out);
}

void Learner::passToReplica(const QuorumPacket& packet, Effects& out) {
    if (!serving()) return rejectPacket(makeText<Phrase::PacketBeforeServing>());
    out.push_back(PacketForReplica{m_leader, packet});
}

/// Promises to reject all earlier epochs, and reports the end of the history (Zab f.1.2; Learner.registerWithLeader).
void Learner::onLeaderInfo(Core& core, const LeaderInfo& m, Effects& out) {
    if (m_stage != Stage::Discovery) return rejectPacket(makeText<Phrase::PacketOutOfOrder>("LEADERINFO"));
    // Following an earlier epoch would break a promise. The leader that received the promise assumes that this server's
    // history no longer grows, and would miss whatever the old leader commits with this server's help. An observer is
    // in no quorum, so its promises bind nobody.
    const Epoch promised = core.isObserver() ? core.currentEpoch() : core.acceptedEpoch();
    if (m.newEpoch < promised && !QS_MUTANT(AcceptsLowerEpoch)) {
        m_isForeign = m.newEpoch < core.currentEpoch();
        return rejectPacket(
            m_isForeign ? makeText<Phrase::LeaderEpochBelowDisk>() : makeText<Phrase::LeaderEpochBelowAccepted>(),
            trace::RejectReason::LowEpoch);
    }
    m_stage = Stage::Promised;
    m_epoch = m.newEpoch;
    AckEpoch ack{core.history().lastZxid(), std::nullopt};
    std::uint64_t persist = 0;
    const bool epochChanged = QS_MUTANT(AcceptsLowerEpoch) && m.newEpoch != core.acceptedEpoch();
    // Each epoch is promised only once. Otherwise, two prospective leaders that chose the same epoch could both collect
    // a quorum. A learner that has already promised this epoch omits currentEpoch, so that its ACKEPOCH does not count.
    if (m.newEpoch > core.acceptedEpoch() || QS_MUTANT(EpochNotIncremented) || epochChanged) {
        ack.currentEpoch = core.currentEpoch();
        persist = core.saveAcceptedEpoch(m.newEpoch, out);
    }
    if (core.historyMatchTracker.isSnapshotRequested()) {
        // Reporting an empty history makes the leader send a snapshot. This is safe only if this ACKEPOCH does not
        // count toward the quorum, because the leader relies on that quorum to discover all acknowledged writes.
        m_hidesHistory = !ack.currentEpoch;
        if (m_hidesHistory) ack.lastZxid = {};
        core.historyMatchTracker.clearSnapshotRequest();
    }
    QS_CHECK_PROTOCOL(core.acceptedEpoch() >= m_epoch);
    // The promise must be on disk before it is sent, or a restart would let this server break it. currentEpoch does not
    // change yet, because this server does not have the leader's history (see onNewLeader()).
    sendAfter(persist, ack, out);
}

/// Stops following and returns false if the leader belongs to another ensemble. Call this before changing the history.
bool Learner::checkEnsembleId(Core& core, const EnsembleId& id, Effects& out) {
    m_id = id;
    if (core.isForeignEnsembleId(id.agreedValue())) {
        rejectPacket(makeText<Phrase::LeaderOfAnotherEnsemble>(), trace::RejectReason::Inconsistent);
        return false;
    }
    core.joinEnsemble(id, out);
    return true;
}

/// Stops following if the local data has diverged from the leader's, in order to reconnect and request a snapshot.
void Learner::checkDivergence(Core& core) {
    if (!core.historyMatchTracker.shouldRequestSnapshot()) return;
    core.historyMatchTracker.requestSnapshot();
    m_failure = makeText<Phrase::DataDiffersFromLeader>();
}

/// Starts receiving the leader's history (Learner.syncWithLeader). Each change goes to the disk as well as to memory.
/// If the synchronization were interrupted with changes only in memory, the next ACKEPOCH would report a zxid that the
/// disk does not reach. The next DIFF would then leave a gap in the log (verification.md R10 and R11).
void Learner::beginSync(Core& core, Zxid committed, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage == Stage::Promised && m_uncommitted.empty() && m_unacked.empty());
    if (QS_MUTANT(SyncInMemoryOnly)) core.mutantState.startBufferingWrites();
    m_stage = Stage::Synchronization;
    m_committed = committed;
    announce(core, Phase::Synchronization, m_leader, m_epoch, out);
}

void Learner::onDiff(Core& core, const Diff& m, Effects& out) {
    if (m_stage != Stage::Promised) return rejectPacket(makeText<Phrase::PacketOutOfOrder>("DIFF"));
    if (m_hidesHistory) return rejectPacket(makeText<Phrase::DiffInsteadOfSnap>(), trace::RejectReason::Inconsistent);
    if (!checkEnsembleId(core, m.ensembleId, out)) return;
    if (storesEpochFirst(core.config)) core.mutantState.startBufferingWrites();
    beginSync(core, m.zxid, out);
}

/// Logs what a deliberate bug has kept in memory. The ACKs of those proposals must wait for it.
void Learner::flushBufferedWrites(Core& core, Effects& out) {
    if (!core.mutantState.isBufferingWrites()) return;
    core.mutantState.flushBufferedWrites(core, out);
    for (Unacked& each : m_unacked)
        each.persist = core.lastPersistId();
}

/// Removes the end of the log that the leader has not committed (Zab f.2.1; Learner.syncWithLeader). The leader's
/// history contains every committed transaction, so nothing committed is lost. A learner that kept those entries could
/// apply transactions that no other server applies.
void Learner::onTrunc(Core& core, const Trunc& m, Effects& out) {
    if (m_stage != Stage::Promised) return rejectPacket(makeText<Phrase::PacketOutOfOrder>("TRUNC"));
    if (!checkEnsembleId(core, m.ensembleId, out)) return;
    if (!QS_MUTANT(SyncKeepsTail)) {
        // A leader that truncates below the base snapshot has lost committed data, so the learner refuses to follow it.
        // Truncation is allowed if that snapshot came from a leader that was not yet serving, because it may be
        // uncommitted. If recovery loaded only part of the log, the replica must first reload the whole log.
        if (core.canTruncateAfterReload(m.zxid)) out.push_back(RestartReplica{});
        if (m.zxid < core.history().baseSnapshot().zxid()) {
            if (!core.historyMatchTracker.isBaseCommitted()) core.historyMatchTracker.requestSnapshot();
            return rejectPacket(makeText<Phrase::TruncBelowSnapshot>(), trace::RejectReason::Inconsistent);
        }
        core.truncate(m.zxid, out);
        // The leader assumes that both logs contain this zxid. If this log does not, the replay would extend a
        // different history.
        if (core.history().lastZxid() != m.zxid)
            return rejectPacket(makeText<Phrase::TruncToUnknownZxid>(), trace::RejectReason::Inconsistent);
    }
    beginSync(core, m.zxid, out);
}

void Learner::onSnap(Core& core, const Snap& m, Effects& out) {
    if (m_stage != Stage::Promised) return rejectPacket(makeText<Phrase::PacketOutOfOrder>("SNAP"));
    if (!checkEnsembleId(core, m.ensembleId, out)) return;
    m_incoming = m.snapshot;
    m_piecesLeft = m.pieceCount;
    beginSync(core, m.snapshot->zxid(), out);
}

/// Installs the snapshot when its last piece arrives. The history is unchanged until then, so an interrupted transfer
/// is harmless.
void Learner::onSnapData(Core& core, const SnapData& m, Effects& out) {
    if (!m_incoming || m.zxid != m_incoming->zxid()) return rejectPacket(makeText<Phrase::SnapshotChunkOutOfOrder>());
    if (--m_piecesLeft > 0) return;
    if (QS_MUTANT(SnapInMemoryOnly)) core.mutantState.startBufferingWrites();
    core.installSnapshot(std::exchange(m_incoming, nullptr), out);
}

/// Accepts the leader's history as a whole (Zab f.2.1; Learner.syncWithLeader).
///
/// The paper changes the history and currentEpoch in one atomic action. A disk cannot do that, so the order matters:
/// first the history, then currentEpoch, then the ACK.
void Learner::onNewLeader(Core& core, const NewLeader& m, Effects& out) {
    if (m_incoming) return rejectPacket(makeText<Phrase::NewLeaderInSnapshot>());
    // Only the leader of the promised epoch may replace the history.
    if (m_stage != Stage::Synchronization || m.epoch != m_epoch)
        return rejectPacket(makeText<Phrase::PacketOutOfOrder>("NEWLEADER"));
    if (!storesEpochFirst(core.config)) flushBufferedWrites(core, out);
    core.proposeEnsemble(m.ensemble, out);
    m_announced = m.ensemble;
    // Disk writes complete in order, so the ensemble ID and all earlier appends and truncations become durable before
    // currentEpoch does. In the opposite order, a crash could leave an old history labeled with the new epoch. This
    // server would win the next election with that epoch and truncate committed transactions (ZOOKEEPER-4643).
    core.saveEnsembleId(m_id, out);
    const auto epochSaved = core.saveCurrentEpoch(m.epoch, out);
    if (!QS_VARIANT(core.config.variant, SyncLoggedAfterUpToDate)) flushBufferedWrites(core, out);
    if (QS_VARIANT(core.config.variant, CommitBeforeUpToDateFails)) m_forgottenUpTo = core.history().lastZxid();
    m_stage = Stage::AwaitUpToDate;
    out.push_back(CancelTimer{TimerKind::Init});
    // The leader may wait up to initLimit for a quorum of ACKs before it sends UPTODATE.
    out.push_back(SetTimer{TimerKind::LeaderTimeout, core.config.initTimeout()});
    // The leader commits the initial history on a quorum of these ACKs. If the ACK were sent before the history is
    // durable, a crash could lose transactions that clients have already read (ZOOKEEPER-3911, ZOOKEEPER-4646).
    const auto persist = QS_VARIANT(core.config.variant, AckBeforeHistory) ? epochSaved : core.lastPersistId();
    sendAfter(QS_MUTANT(NewLeaderAckBeforeFsync) ? 0 : persist, Ack{Zxid::of(m.epoch, 0)}, out);
}

/// Applies the committed history and starts serving (Zab f.2.2). UPTODATE is the first proof that a quorum has the
/// initial history. Until then, a later leader could discard part of that history, so no client may read it.
void Learner::onUpToDate(Core& core, const UpToDate& m, Effects& out) {
    if (m_stage != Stage::AwaitUpToDate) return rejectPacket(makeText<Phrase::PacketOutOfOrder>("UPTODATE"));
    QS_CHECK_PROTOCOL(core.currentEpoch() == m_epoch);
    m_id.agreed = m_id.agreed || m.isEnsembleIdAgreed;
    const std::uint64_t idSaved = core.saveEnsembleId(m_id, out);
    m_stage = Stage::Broadcast;
    flushBufferedWrites(core, out);
    // The tree must catch up before clients connect. Otherwise, this server would serve reads that miss writes from
    // earlier epochs (verification.md R8).
    if (!QS_MUTANT(ServesStaleTree)) core.fastForward(m_committed, true, out);
    core.historyMatchTracker.onServing();
    checkDivergence(core);
    if (m_failure) return;
    send(Ack{Zxid::of(m_epoch, 0)}, out);
    for (const auto& [zxid, persist] : m_unacked) {
        if (!core.isObserver()) sendAfter(std::max(persist, idSaved), Ack{zxid}, out);
    }
    m_unacked.clear();
    announce(core, Phase::Broadcast, m_leader, m_epoch, out);
    emitEvent(out, trace::ServingStarted{m_epoch, {}, core.appliedZxid(), core.tree().digest()}, core.lastAppliedTxn());
    out.push_back(ServiceUp{false});
    restartLeaderTimeout(core, out);
    applyConfiguration(core, m_announced, m_leader, out);
}

/// Handles INFORM, which is a PROPOSAL and its COMMIT in one packet (Observer.processPacket). The observer logs the
/// transaction unchanged, because a zxid must identify the same transaction on every server.
void Learner::onInform(Core& core, const Inform& m, Effects& out) {
    onTxn(core, QS_MUTANT(ObserverRewritesTxn) ? withAlteredTime(*m.txn) : m.txn, out);
    if (!m_failure) onCommit(core, {m.txn->zxid, m.designatedLeader}, out);
}

/// Appends a proposal to the log, and acknowledges it once it is durable (Zab f.3.2;
/// FollowerZooKeeperServer.logRequest).
void Learner::onTxn(Core& core, const tree::TxnPtr& txn, Effects& out) {
    if (m_stage < Stage::Synchronization || m_incoming)
        return rejectPacket(makeText<Phrase::TxnBeforeSynchronization>());
    // The log grows in zxid order. Elections and synchronization describe a whole history by its last zxid, which works
    // only for an ordered log.
    if (txn->zxid <= core.history().lastZxid()) {
        if (QS_MUTANT(SyncKeepsTail)) return;
        return rejectPacket(makeText<Phrase::TxnOlderThanLog>(), trace::RejectReason::Inconsistent);
    }
    if (core.canReconfigure() && std::holds_alternative<tree::ReconfigTxn>(txn->body) && !parseEnsemble(*txn))
        return rejectPacket(makeText<Phrase::ConfigurationUnreadable>(), trace::RejectReason::Inconsistent);
    // Transactions from the replay are logged like any other proposal, because the ACK for NEWLEADER claims that this
    // server has them.
    if (QS_MUTANT(HistoryNotAdopted) && m_stage == Stage::Synchronization) return;
    const auto persist = core.append(txn, out);
    m_uncommitted.push_back(txn->zxid);
    if (QS_MUTANT(CommittedWindowHole) && m_stage == Stage::AwaitUpToDate)
        core.mutantState.omitFromCommitLog(txn->zxid);
    // ACKs are held back until UPTODATE. The leader expects the ACK for NEWLEADER first, and gives up on a learner that
    // sends another ACK before it (ZOOKEEPER-4685).
    if (m_stage != Stage::Broadcast && !(QS_MUTANT(AckOvertakesNewLeaderAck) && m_stage == Stage::Synchronization)) {
        m_unacked.push_back({txn->zxid, persist});
    } else if (!core.isObserver()) {
        QS_CHECK_PROTOCOL(serving() && m_unacked.empty());
        // The leader counts an ACK as a copy that survives a crash. If the ACK were sent before the fsync, a power
        // failure could erase a committed transaction from most of its quorum (SendAckRequestProcessor.processRequest).
        sendAfter(QS_VARIANT(core.config.variant, AckBeforeFsync) ? 0 : persist, Ack{txn->zxid}, out);
    }
}

/// Marks the oldest uncommitted proposal as committed (Zab f.3.3; FollowerZooKeeperServer.commit).
void Learner::onCommit(Core& core, const Commit& m, Effects& out) {
    const Zxid zxid = m.zxid;
    if (m_stage < Stage::Synchronization) return rejectPacket(makeText<Phrase::CommitBeforeSynchronization>());
    // A COMMIT may arrive before UPTODATE, because an established leader keeps committing while this learner
    // synchronizes. A learner that has forgotten its pending proposals by then fails to join (ZOOKEEPER-4394).
    if (m_stage == Stage::AwaitUpToDate && m_forgottenUpTo == core.history().lastZxid())
        return rejectPacket(makeText<Phrase::CommitBeforeUpToDate>());
    // The leader commits in order, and the connection keeps that order. Any other zxid means that the two logs differ,
    // and applying it would make the trees diverge.
    if ((m_uncommitted.empty() || m_uncommitted.front() != zxid) && !QS_MUTANT(SyncKeepsTail)) {
        return rejectPacket(makeText<Phrase::CommitMismatch>(), trace::RejectReason::Inconsistent);
    }
    QS_CHECK_PROTOCOL(zxid <= core.history().lastZxid());
    if (!m_uncommitted.empty()) m_uncommitted.pop_front();
    m_committed = std::max(m_committed, zxid);
    if (serving()) deliverCommitted(core, out);
    if (m.designatedLeader) applyConfiguration(core, core.ensembleAt(zxid), m.designatedLeader, out);
}

/// Activates `ensemble` unless it is null. The learner stops following if its role changes between follower and
/// observer, or if the designated `leader` is not its current leader.
void Learner::applyConfiguration(Core& core, const EnsemblePtr& ensemble, NodeId leader, Effects& out) {
    const bool observed = core.isObserver();
    core.activateEnsemble(ensemble, out);
    if (core.canReconfigure() && (observed != core.isObserver() || leader != m_leader))
        m_failure = makeText<Phrase::ConfigurationChanged>();
}

/// Applies the committed transactions in zxid order (Zab f.3.3). The rest of the log must stay invisible to clients,
/// because the next leader may truncate it.
void Learner::deliverCommitted(Core& core, Effects& out) {
    QS_CHECK_PROTOCOL(serving() && core.currentEpoch() == m_epoch);
    for (auto next = core.nextToApply(); next && next->zxid <= m_committed; next = core.nextToApply()) {
        core.deliver(next, out);
    }
    checkDivergence(core);
}

void Learner::appendState(const Core& core, StateEncoding& out) const {
    out.add(m_leader, m_dials, m_stage, m_epoch, m_committed, m_unacked.size());
    for (const auto& [zxid, persist] : m_unacked) {
        out.add(zxid, core.writeCountUntilDurable(persist));
    }
    out.add(m_incoming != nullptr, m_piecesLeft, m_uncommitted.size());
    for (const Zxid zxid : m_uncommitted)
        out.add(zxid);
    out.add(m_failure.has_value());
}

}  // namespace qs::zab
