#include "engine/protocols/zab/leader.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/protocols/zab/reconfiguration.h"

namespace qs::zab {

using trace::Phase;
using trace::RejectReason;
using trace::Role;
using trace::TimerKind;

namespace {

/// Number of half ticks that a leader waits before stepping down after a reconfiguration removes it. The resulting
/// delay is between half a tick and one tick, as in ZooKeeper. The other servers usually elect a new leader sooner.
constexpr int StepDownHalfTicks = 2;

/// Maximum number of epochs by which a learner may be ahead. No real ensemble holds this many elections while one
/// server is down. The limit keeps a faulty peer from exhausting the epoch numbers.
constexpr std::uint64_t MaxMissedEpochs = 1'000'000;

bool isPlausibleEpoch(const Core& core, Epoch epoch) {
    return epoch.value <= core.acceptedEpoch().value + MaxMissedEpochs;
}

/// Returns the epoch that the new epoch must exceed. The version of a configuration is a zxid, and it outlives the data
/// directories. After they have been wiped, a lower epoch would give each later configuration an outdated version.
Epoch highestKnownEpoch(const Core& core) {
    const std::uint64_t latestVersion = core.canReconfigure() ? core.latestEnsemble()->version() : 0;
    const Epoch configEpoch = Zxid{std::max(latestVersion, core.inheritedConfigVersion)}.epoch();
    if (!isPlausibleEpoch(core, configEpoch)) return core.acceptedEpoch();

    return std::max(core.acceptedEpoch(), configEpoch);
}

/// A configuration with version 0 was read from a file and never agreed on. The first leader sets the version of its
/// own configuration to the zxid of its epoch, so that it replaces the other servers' configurations (ZOOKEEPER-1783).
/// After a restore, the new version likewise supersedes the configurations in the backup.
void proposeInitialConfiguration(Core& core, Epoch epoch, Effects& out) {
    if (!core.canReconfigure()) return;
    const bool hasAgreedVersion = core.latestEnsemble()->version() > core.inheritedConfigVersion;
    if (hasAgreedVersion) return;

    const std::uint64_t version = Zxid::of(epoch, 0).value;
    core.proposeEnsemble(std::make_shared<const Ensemble>(core.ensemble()->withVersion(version)), out);
}

void emitLeaderPhase(const Core& core, Phase phase, Epoch epoch, Effects& out) {
    emitEvent(out, trace::RoleChanged{Role::Leading, phase, core.config.self, epoch, core.history().lastZxid()});
}

void scheduleHalfTick(const Config& config, Effects& out) {
    out.push_back(SetTimer{TimerKind::LeaderTick, VirtualTime{config.tickTime.us / 2}});
}

}  // namespace

/// Starts discovery. Winning the election gives this server no authority yet, because two servers can both believe that
/// they have won. Only the quorums of the following phases make a server the leader of an epoch (Leader.lead).
void Leader::start(Core& core, Effects& out) {
    m_electedEnd = {core.currentEpoch(), core.history().lastZxid()};
    m_epoch = core.acceptedEpoch();
    m_idAgreement = IdAgreement(core.ensembleId());
    emitLeaderPhase(core, Phase::Discovery, m_epoch, out);
    out.push_back(SetTimer{TimerKind::Init, core.config.initTimeout()});

    // The leader counts toward its own quorum. If it is the only voter, the quorum is already complete.
    m_maxAcceptedEpoch = highestKnownEpoch(core);
    m_infoSenders.insert(core.config.self);
    tryToChooseEpoch(core, out);
}

void Leader::stop(Effects& out) {
    for (const auto& [node, learner] : m_learners)
        learner.close(out);
    m_learners.clear();
}

// --- Connections ---------------------------------------------------------------------------------------------------

/// Starts the handshake from the beginning. The packets in flight on the learner's previous connection are lost, so
/// continuing that stream would leave a gap in the learner's log.
void Leader::onConnection(Core&, const ConnectionUp& up, VirtualTime now, Effects& out) {
    auto* previous = findValue(m_learners, up.peer);
    if (previous) previous->close(out);

    m_learners.insert_or_assign(up.peer, LearnerHandler(up, now));
}

void Leader::onConnectionDown(const ConnectionDown& down) {
    const auto it = m_learners.find(down.peer);
    const bool isCurrentConnection = it != m_learners.end() && it->second.connection() == down.connection;
    if (isCurrentConnection) m_learners.erase(it);
}

void Leader::onPacket(Core& core, NodeId from, std::uint32_t connection, const QuorumPacket& packet, VirtualTime now,
                      Effects& out) {
    // Ignore a packet from a connection that was closed or replaced. An ACK from that connection could refer to a
    // proposal that the learner has since truncated.
    auto* found = findValue(m_learners, from);
    const bool isCurrentConnection = found && found->connection() == connection;
    if (!isCurrentConnection) {
        recordRejection(from, packet, RejectReason::Stale, out);
        return;
    }

    LearnerHandler& learner = *found;
    if (!learner.isExpected(packet, m_epoch, serving())) {
        rejectLearner(learner, packet, RejectReason::OutOfOrder, out);
        return;
    }

    learner.recordContact(packet, now);
    std::visit(overload{
                   [&](const LearnerInfo& info) { onLearnerInfo(core, learner, info, out); },
                   [&](const AckEpoch& ack) { onAckEpoch(core, learner, ack, out); },
                   [&](const Ack& ack) { onAck(core, learner, ack.zxid, now, out); },
                   [&](const OneOf<Request, Ping, Revalidate> auto& m) {
                       out.push_back(PacketForReplica{from, m});
                   },
                   // isExpected() has already rejected the packets that only a leader may send.
                   [](const trace::InFamily<SentByLeader> auto&) {},
               },
               packet);
}

void Leader::rejectLearner(const LearnerHandler& learner, const QuorumPacket& packet, RejectReason reason,
                           Effects& out) {
    const NodeId node = learner.node();
    recordRejection(node, packet, reason, out);
    learner.close(out);
    m_learners.erase(node);
}

void Leader::send(NodeId to, const QuorumPacket& packet, Effects& out) {
    auto* found = findValue(m_learners, to);
    if (found && found->isSynced()) found->send(packet, out);
}

// --- Discovery -----------------------------------------------------------------------------------------------------

/// Handles FOLLOWERINFO or OBSERVERINFO. Before the epoch is chosen, the learner's acceptedEpoch is an input to that
/// choice (Zab l.1.1). A learner that connects later joins the existing epoch (Zab l.3.3).
void Leader::onLearnerInfo(Core& core, LearnerHandler& learner, const LearnerInfo& info, Effects& out) {
    if (!mayJoin(core, info)) {
        rejectLearner(learner, info, RejectReason::Inconsistent, out);
        return;
    }
    learner.onLearnerInfo(info);

    const NodeId node = learner.node();
    const bool isVoter = countsTowardQuorum(core, node, info.isObserver);
    const bool isInDiscovery = m_stage < Stage::CollectNewLeaderAcks;
    if (isInDiscovery && isVoter && info.ensembleId) m_idAgreement.onReported(*info.ensembleId);

    if (m_stage == Stage::CollectInfos) {
        if (isMember(core, node)) m_maxAcceptedEpoch = std::max(m_maxAcceptedEpoch, info.acceptedEpoch);
        if (isVoter) m_infoSenders.insert(node);
        tryToChooseEpoch(core, out);
    } else if (mustStepDownFor(core, node, info)) {
        // With this acceptedEpoch, any epoch that this server helps to choose is high enough for the learner.
        core.saveAcceptedEpoch(info.acceptedEpoch, out);
        m_failure = makeText<Phrase::LearnerAcceptedLaterEpoch>();
    } else {
        learner.sendLeaderInfo(m_epoch, m_acceptedEpochPersistId, out);
    }
}

/// Returns false for a learner whose state contradicts the leader's. The leader only disconnects that learner, because
/// a single faulty server must not be able to depose it.
bool Leader::mayJoin(const Core& core, const LearnerInfo& info) const {
    const bool hasNewerConfig = core.canReconfigure() && info.configVersion > core.ensemble()->version();
    if (hasNewerConfig) return false;
    if (!isPlausibleEpoch(core, info.acceptedEpoch)) return false;

    const std::uint64_t learnerId = info.ensembleId ? info.ensembleId->agreedValue() : 0;
    return !areDifferentEnsembles(m_idAgreement.id().agreedValue(), learnerId);
}

/// Returns true if a voter has promised a later epoch than this leader's. That voter can never follow this leader, even
/// if the later epoch was not established (Zab f.1.2). The leader steps down so that an even later epoch can start.
/// ZooKeeper 3.8 instead excludes the voter permanently.
bool Leader::mustStepDownFor(const Core& core, NodeId learner, const LearnerInfo& info) const {
    if (QS_MUTANT(AcceptsLowerEpoch)) return false;
    if (info.acceptedEpoch <= m_epoch) return false;

    // The promises of observers and non-members do not count.
    const bool isVoter = isMember(core, learner) && countsTowardQuorum(core, learner, info.isObserver);
    if (!isVoter) return false;
    if (QS_MUTANT(LeaderYieldsToForeignPeer)) return true;

    // A later leader of this ensemble would have needed this leader's quorum. While this leader serves, a later
    // currentEpoch must therefore come from another ensemble. An Apache learner does not report its currentEpoch.
    const bool mayHaveLaterCurrentEpoch = !info.currentEpoch || *info.currentEpoch > m_epoch;
    const bool mayBeForeign = serving() && mayHaveLaterCurrentEpoch;
    return !mayBeForeign;
}

/// Chooses an epoch above the acceptedEpoch of every server in a quorum (Zab l.1.1; Leader.getEpochToPropose).
///
/// Every established epoch was accepted by a quorum, and any two quorums share a server. The new epoch is therefore
/// above all established epochs. If two leaders used the same epoch, they would give the same zxid to different
/// transactions.
void Leader::tryToChooseEpoch(Core& core, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage == Stage::CollectInfos);
    if (!core.isQuorum(m_infoSenders)) return;

    m_stage = Stage::CollectAckEpochs;
    m_epoch = Epoch{m_maxAcceptedEpoch.value + 1};
    if (core.config.variant.isOff(Rule::ZabNewEpoch) && m_maxAcceptedEpoch.value > 0) m_epoch = m_maxAcceptedEpoch;
    core.reportRule(out, RuleCase::ZabChoosesEpoch, m_epoch, m_maxAcceptedEpoch);

    // The leader counts toward its own quorum, so it makes the same durable promise as a follower.
    m_acceptedEpochPersistId = core.saveAcceptedEpoch(m_epoch, out);
    m_epochAcks.insert(core.config.self);
    emitEvent(out, trace::EpochProposed{m_epoch});
    proposeInitialConfiguration(core, m_epoch, out);

    for (auto& [node, learner] : m_learners) {
        const bool awaitsEpoch = learner.stage() == LearnerHandler::Stage::InfoReceived;
        if (awaitsEpoch) learner.sendLeaderInfo(m_epoch, m_acceptedEpochPersistId, out);
    }
    tryToEndDiscovery(core, out);
}

/// Handles ACKEPOCH, in which the learner promises to reject earlier epochs and reports the end of its history (Zab
/// l.1.2; Leader.waitForEpochAck).
void Leader::onAckEpoch(Core& core, LearnerHandler& learner, const AckEpoch& ack, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage > Stage::CollectInfos);
    learner.onAckEpoch(ack);
    if (m_stage > Stage::CollectAckEpochs) {
        onLateAckEpoch(core, learner, ack, out);
        return;
    }

    // An ACKEPOCH without currentEpoch is not a new promise and does not count. Two prospective leaders can choose the
    // same epoch. Only one of them can collect a quorum, because each server promises an epoch only once.
    const bool isNewPromise = ack.currentEpoch.has_value();
    if (isNewPromise) {
        const NodeId node = learner.node();
        const HistoryEnd end{*ack.currentEpoch, ack.lastZxid};

        // The initial history must be the most recent one in the quorum. Every committed transaction is on at least one
        // server of this quorum, so a leader with an older history could erase it. The paper's leader fetches the most
        // recent history. ZooKeeper elects the server that has it, and steps down if the election was wrong.
        // findSuccessor() handles a server that votes only in the proposed configuration.
        bool isVoterAhead = core.membership().voters.contains(node) && end > m_electedEnd;
        if (core.config.variant.isOff(Rule::ZabNewestHistory)) isVoterAhead = false;
        if (QS_MUTANT(ZxidByCounter) || QS_MUTANT(VotesIgnoreEpoch)) isVoterAhead = false;
        if (isVoterAhead) {
            m_failure = makeText<Phrase::FollowerIsAhead>();
            return;
        }

        if (countsTowardQuorum(core, node, learner.isObserver())) {
            m_epochAcks.insert(node);
            m_historyEnds[node] = end;
            if (learner.ensembleId()) m_idAgreement.onPromised(node);
        }
    }
    tryToEndDiscovery(core, out);
}

/// Handles an ACKEPOCH that arrives after discovery has ended. The initial history is already chosen, so the learner is
/// synchronized at once (Zab l.3.3).
void Leader::onLateAckEpoch(Core& core, LearnerHandler& learner, const AckEpoch& ack, Effects& out) {
    // If the leader has no transaction in this epoch, no other member can have one. A voter that reports such a
    // transaction has data that predates the ensemble (see Peer::shouldYieldTo()), and a TRUNC would delete that data.
    const bool isVoter = countsTowardQuorum(core, learner.node(), learner.isObserver());
    const bool hasUnknownData = core.hasNoData() && ack.lastZxid > Zxid::of(m_epoch, 0);
    if (isVoter && hasUnknownData) {
        m_failure = makeText<Phrase::FollowerHasData>();
        return;
    }

    synchronize(core, learner, out);
}

/// Ends discovery once a quorum has promised the epoch (Zab l.1.2). No earlier leader can get a new proposal
/// acknowledged by a quorum from then on, so the histories that this quorum reported are final.
void Leader::tryToEndDiscovery(Core& core, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage == Stage::CollectAckEpochs);
    if (!core.isQuorum(m_epochAcks)) return;

    const std::optional<Successor> successor = findSuccessor(core, m_epochAcks, m_electedEnd, m_historyEnds);
    if (!successor) {
        startSynchronization(core, out);
        return;
    }

    // This server must not lead. It waits for more learners until the successor can win an election.
    if (successor->isElectable) {
        m_failure = makeText<Phrase::NextVoterIsAhead>();
        m_successor = successor->vote;
    }
}

// --- Synchronization -----------------------------------------------------------------------------------------------

/// Makes this leader's history the initial history of the epoch, and sends it to the learners (Zab l.2.1).
///
/// The initial history includes every logged transaction, even if no COMMIT was seen for it. The previous leader may
/// have committed the transaction and responded to a client just before it crashed.
void Leader::startSynchronization(Core& core, Effects& out) {
    m_stage = Stage::CollectNewLeaderAcks;
    m_initialEnd = core.history().lastZxid();
    m_committed = m_initialEnd;  // the whole initial history is committed when the epoch is established

    // The leader applies the initial history now, because a SNAP must contain it. The history is not committed until a
    // quorum acknowledges NEWLEADER, so it stays in memory. If this leader fails first, the next leader may truncate
    // it.
    bool isCommitted = false;
    if (QS_MUTANT(UncommittedHistoryStays)) isCommitted = true;
    core.fastForward(m_initialEnd, isCommitted, out);

    // Like a follower, the leader records whose history it holds (Zab f.2.1).
    m_idAgreement.propose(core, m_epoch, out);
    m_currentEpochPersistId = core.saveCurrentEpoch(m_epoch, out);
    emitLeaderPhase(core, Phase::Synchronization, m_epoch, out);

    for (auto& [node, learner] : m_learners) {
        if (learner.stage() == LearnerHandler::Stage::EpochAcked) synchronize(core, learner, out);
    }
}

/// Makes the learner's history equal to the leader's, and then sends NEWLEADER (Zab l.2.1 and l.3.3).
void Leader::synchronize(Core& core, LearnerHandler& learner, Effects& out) {
    QS_CHECK_PROTOCOL(m_stage >= Stage::CollectNewLeaderAcks);
    const Zxid lastKept = learner.sendCommittedHistory(core, m_committed, m_idAgreement.id(), out);

    // An earlier ACK no longer counts if the learner has lost the proposal or is about to discard it. Otherwise, the
    // proposal could commit while fewer than a quorum of servers have it on disk (verification.md R26).
    for (Outstanding& proposal : m_outstanding) {
        if (QS_MUTANT(StaleAckAfterTrunc)) break;
        if (proposal.txn->zxid > lastKept) proposal.acks.erase(learner.node());
    }

    // A follower missed the broadcast of the outstanding proposals. Without them, it would receive a COMMIT for a
    // transaction that is not in its log (Leader.startForwarding).
    if (!learner.isObserver()) {
        for (const Outstanding& proposal : m_outstanding)
            learner.send(Proposal{proposal.txn}, out);
    }

    // A configuration proposed in this epoch is activated by its own COMMIT, not by NEWLEADER.
    const EnsemblePtr announced = serving() ? core.ensemble() : core.latestEnsemble();
    // NEWLEADER is held back until the leader's own history and currentEpoch are durable.
    learner.send(NewLeader{m_epoch, announced}, out, m_currentEpochPersistId);
}

/// Handles the ACK for NEWLEADER, which means that the learner has the leader's history and epoch on disk. If the epoch
/// is already established, the learner may serve at once (Zab l.3.4).
void Leader::onNewLeaderAck(Core& core, LearnerHandler& learner, VirtualTime now, Effects& out) {
    learner.onNewLeaderAck();
    const bool isVoter = countsTowardQuorum(core, learner.node(), learner.isObserver());
    if (isVoter && learner.ensembleId()) m_idAgreement.onNewLeaderAck(learner.node(), *learner.ensembleId());

    if (serving()) {
        m_idAgreement.tryToAgree(core, core.isDurable(m_currentEpochPersistId), out);
        learner.expectAcksAfter(lastProposedZxid());
        learner.sendUpToDate(m_idAgreement.id(), out);
        return;
    }

    if (isVoter) m_newLeaderAcks.insert(learner.node());
    tryToEstablishEpoch(core, now, out);
}

/// Establishes the epoch once a quorum has acknowledged NEWLEADER (Zab l.2.2; Leader.waitForNewLeaderAck).
///
/// This commits the initial history. Every later leader must consult a server of this quorum, so it cannot start with
/// less. If the leader served any earlier, a client could read a transaction that a later leader then discards.
void Leader::tryToEstablishEpoch(Core& core, VirtualTime now, Effects& out) {
    if (m_stage != Stage::CollectNewLeaderAcks) return;

    // The leader's own acknowledgment counts only when its currentEpoch is on disk.
    const bool isOwnEpochDurable = core.isDurable(m_currentEpochPersistId);
    if (isOwnEpochDurable) m_newLeaderAcks.insert(core.config.self);

    bool hasQuorum = core.isQuorum(m_newLeaderAcks);
    if (QS_MUTANT(ServesOnFirstAck) && m_newLeaderAcks.contains(core.config.self) && m_newLeaderAcks.size() > 1)
        hasQuorum = true;
    if (!hasQuorum) return;

    QS_CHECK_PROTOCOL(core.acceptedEpoch() == m_epoch && core.currentEpoch() == m_epoch);
    // The quorum has acknowledged exactly the initial history. Nothing was proposed in the meantime.
    QS_CHECK_PROTOCOL(core.history().lastZxid() == m_initialEnd && m_outstanding.empty());

    m_idAgreement.tryToAgree(core, isOwnEpochDurable, out);
    out.push_back(CancelTimer{TimerKind::Init});
    core.reportRule(out, RuleCase::ZabEstablishes, m_epoch, m_newLeaderAcks.size(), core.voters().size());
    emitEvent(out, trace::EpochEstablished{m_epoch, {}, m_newLeaderAcks.bits()}, core.history().lastTxn());
    startServing(core, now, out);
}

/// Enters the broadcast phase, and sends UPTODATE to the learners that have acknowledged NEWLEADER (Zab l.2.2).
void Leader::startServing(Core& core, VirtualTime now, Effects& out) {
    m_stage = Stage::Broadcast;
    // The counter restarts in each epoch, but never repeats a zxid that is already in the history.
    const bool isEpochInHistory = m_initialEnd.epoch() == m_epoch;
    m_counter = isEpochInHistory ? m_initialEnd.counter() : core.config.zxidCounterAtEpochStart;
    core.historyMatchTracker.onServing();
    emitLeaderPhase(core, Phase::Broadcast, m_epoch, out);
    emitEvent(out, trace::ServingStarted{m_epoch, {}, core.appliedZxid(), core.tree().digest()}, core.lastAppliedTxn());

    for (auto& [node, learner] : m_learners) {
        // The learner has been waiting for the quorum, so its silence until now is no sign of a failure.
        learner.restartTimeout(now);
        learner.expectAcksAfter(lastProposedZxid());
        if (learner.isSynced()) learner.sendUpToDate(m_idAgreement.id(), out);
    }

    out.push_back(ServiceUp{.isLeader = true});
    scheduleHalfTick(core.config, out);

    // A configuration that was proposed in the initial history is committed with that history.
    applyConfiguration(core, core.latestEnsemble(), /*nextLeader=*/NodeId{}, out);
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
    const Zxid lastKnown = m_outstanding.empty() ? m_committed : m_outstanding.back().txn->zxid;
    QS_CHECK_PROTOCOL(core.history().lastZxid() == lastKnown);

    // The next counter value would overflow into the epoch, and produce zxids that belong to a later leader. Stepping
    // down starts a new epoch with a new counter (ZOOKEEPER-1277).
    if (txn->zxid.counter() == UINT32_MAX) {
        m_failure = makeText<Phrase::CounterExhausted>();
        return;
    }
    if (QS_MUTANT(ZxidSkips) && m_counter == 5) ++m_counter;
    ++m_counter;
    core.reportRule(out, RuleCase::ZabProposes, txn->zxid, lastKnown);
    emitEvent(out, trace::Proposed{{}, txn->zxid}, txn);

    // A follower that is still synchronizing also needs the proposal. Its replay has already been sent, so skipping the
    // follower would leave a gap in its log (Leader.startForwarding).
    for (const auto& [node, learner] : m_learners) {
        if (QS_MUTANT(ProposesToAckersOnly) && !learner.isSynced()) continue;
        if (learner.isForwarding() && !learner.isObserver()) learner.send(Proposal{txn}, out);
    }

    const std::uint64_t persistId = core.append(txn, out);
    // The leader's own ACK is added by onPersisted(), once the append is durable.
    m_outstanding.push_back({.txn = txn, .acks = {}, .persistId = persistId, .proposedAt = now});
}

/// Records that a follower has the proposal on disk (Leader.processAck). The ACKs form a set, so a follower that
/// reconnects and acknowledges a proposal again still counts once. An ACK for a committed proposal has no effect.
/// LearnerHandler::isExpected() has already rejected proposal ACKs from observers and from followers that are not
/// synchronized.
void Leader::onAck(Core& core, LearnerHandler& learner, Zxid zxid, VirtualTime now, Effects& out) {
    // No proposal has the counter 0. The first such ACK is for NEWLEADER. The second, for UPTODATE, needs no action.
    if (zxid.counter() == 0) {
        if (learner.stage() == LearnerHandler::Stage::Syncing) onNewLeaderAck(core, learner, now, out);
        return;
    }

    const auto zxidOf = [](const Outstanding& proposal) { return proposal.txn->zxid; };
    const auto proposal = std::ranges::lower_bound(m_outstanding, zxid, {}, zxidOf);
    const bool isOutstanding = proposal != m_outstanding.end() && proposal->txn->zxid == zxid;
    if (isOutstanding) countAck(core, *proposal, learner.node(), out);
    tryToCommit(core, out);
}

/// Adds the leader's own ACK to each proposal that is now durable (AckRequestProcessor.processRequest). Counting the
/// leader any earlier would let a crash remove one of the copies that a commit relied on.
void Leader::onPersisted(Core& core, VirtualTime now, Effects& out) {
    // The write may be that of currentEpoch, which is the leader's own ACK for NEWLEADER.
    tryToEstablishEpoch(core, now, out);

    const NodeId self = core.config.self;
    for (Outstanding& proposal : m_outstanding) {
        if (!core.isDurable(proposal.persistId)) break;
        if (!proposal.acks.contains(self)) countAck(core, proposal, self, out);
    }
    tryToCommit(core, out);
}

void Leader::countAck(const Core& core, Outstanding& proposal, NodeId from, Effects& out) {
    const Zxid zxid = proposal.txn->zxid;
    proposal.acks.insert(from);
    emitEvent(out, trace::ProposalAcked{from, zxid});

    // Only the oldest proposal can commit, so the rule is not applied to the others yet.
    const bool isOldest = &proposal == &m_outstanding.front();
    if (!core.config.reportsRules || !isOldest || core.config.variant.isOff(Rule::ZabCommitQuorum)) return;
    if (!core.isQuorumFor(zxid, proposal.acks))
        core.reportRule(out, RuleCase::ZabAwaitsAcks, zxid, proposal.acks.size(), core.voters().size());
}

/// Commits each proposal that a quorum has acknowledged, oldest first (Zab l.3.2; Leader.tryToCommit).
void Leader::tryToCommit(Core& core, Effects& out) {
    while (!m_outstanding.empty()) {
        // A leader that a reconfiguration has replaced commits nothing more. The following transactions belong to the
        // new configuration, and its leader decides their outcome (allowedToCommit in Leader.tryToCommit).
        const bool isSteppingDown = m_failure || m_halfTicksLeft;
        if (isSteppingDown) return;

        // Only the oldest proposal can commit, even if a later one already has a quorum. The later transaction was
        // computed from the result of this one, and would corrupt the tree if it were applied first.
        Outstanding& oldest = m_outstanding.front();

        // The proposal needs a quorum, because the next leader consults only a quorum. The two quorums share a server,
        // so the next leader's initial history contains the proposal. With fewer ACKs, the servers that lack the
        // proposal could elect a leader and erase a write that a client saw succeed. The quorum need not include this
        // leader.
        const bool hasQuorum = core.isQuorumFor(oldest.txn->zxid, oldest.acks);
        const bool skipsQuorum = core.config.variant.isOff(Rule::ZabCommitQuorum) && !oldest.acks.empty();
        if (!hasQuorum && !skipsQuorum) return;
        core.reportRule(out, hasQuorum ? RuleCase::ZabCommits : RuleCase::ZabCommitsEarly, oldest.txn->zxid,
                        oldest.acks.size(), core.voters().size());

        const Outstanding proposal = std::move(oldest);
        m_outstanding.pop_front();
        commit(core, proposal, out);
    }
}

/// Announces that `proposal` is committed, and applies it to the tree (Zab l.3.2; Leader.commit).
void Leader::commit(Core& core, const Outstanding& proposal, Effects& out) {
    // A leader counts ACKs only for its own proposals. Transactions from earlier epochs commit together, in
    // tryToEstablishEpoch().
    const Zxid zxid = proposal.txn->zxid;
    QS_CHECK_PROTOCOL(serving() && zxid.epoch() == m_epoch && zxid > m_committed);
    m_committed = zxid;
    emitEvent(out, trace::Committed{{}, zxid, proposal.acks.bits()}, proposal.txn);

    // Both are unset unless the transaction is a reconfiguration.
    const EnsemblePtr newEnsemble = core.canReconfigure() ? core.ensembleAt(zxid) : nullptr;
    const NodeId nextLeader = newEnsemble ? designatedLeader(core, *newEnsemble, proposal.acks) : NodeId{};

    // The COMMIT names exactly this proposal. A follower matches it against its oldest uncommitted proposal, and
    // disconnects if they differ. A higher zxid would claim a quorum that does not exist yet.
    Commit packet{zxid, nextLeader};
    if (QS_MUTANT(CommitCarriesWrongZxid) && !m_outstanding.empty()) packet.zxid = m_outstanding.back().txn->zxid;

    for (const auto& [node, learner] : m_learners) {
        // A learner that has not begun to synchronize receives this transaction in its DIFF or SNAP.
        if (!learner.isForwarding()) continue;

        // An observer receives no proposals, so INFORM carries the whole transaction (Leader.inform).
        if (learner.isObserver()) {
            learner.send(Inform{proposal.txn, nextLeader}, out);
        } else {
            learner.send(packet, out);
        }
    }
    core.deliver(proposal.txn, out);

    // A configuration takes effect only now that quorums of both the old and the new voters have it (Shraer). Any
    // earlier, the two sets of voters could commit independently of each other.
    applyConfiguration(core, newEnsemble, nextLeader, out);
}

/// Activates `ensemble` unless it is null, and steps down if this server cannot lead it. `nextLeader` is the leader
/// designated by the reconfiguration's COMMIT. It is unset if `ensemble` takes effect with the epoch, without a COMMIT.
void Leader::applyConfiguration(Core& core, const EnsemblePtr& ensemble, NodeId nextLeader, Effects& out) {
    if (!ensemble) return;

    // This compares the two configurations, so it must precede the activation.
    const bool remainsLeader = canRemainLeader(core, *ensemble);
    core.activateEnsemble(ensemble, out);
    if (remainsLeader) return;

    // The leader may keep serving reads for a moment only if the others can elect the next leader without its vote.
    const bool hasSuccessor = nextLeader && nextLeader != core.config.self;
    const bool isStillVoter = ensemble->membership.voters.contains(core.config.self);
    if (hasSuccessor && !isStillVoter) {
        m_halfTicksLeft = StepDownHalfTicks;
    } else {
        m_failure = makeText<Phrase::LeaderRemovedByReconfig>();
    }
}

// --- Timers --------------------------------------------------------------------------------------------------------

void Leader::onTimer(Core& core, TimerKind timer, VirtualTime now, Effects& out) {
    // The other servers may be following a different leader. Without a deadline, this server would wait for them
    // forever (Leader.waitForEpochAck, Leader.waitForNewLeaderAck).
    if (timer == TimerKind::Init && !serving()) m_failure = makeText<Phrase::NoQuorumWithinInitLimit>();
    if (timer == TimerKind::LeaderTick && serving()) onHalfTick(core, now, out);
}

/// Sends heartbeats twice per tick, and steps down if no quorum has responded within syncLimit (Leader.lead).
///
/// Writes are safe without this rule, because a leader without a quorum cannot commit. Such a leader would keep serving
/// stale reads, however, and its clients would never move to a server that can make progress.
void Leader::onHalfTick(Core& core, VirtualTime now, Effects& out) {
    scheduleHalfTick(core.config, out);
    dropUnresponsiveLearners(core.config, now, out);
    for (const auto& [node, learner] : m_learners) {
        if (learner.isSynced()) learner.send(Ping{lastProposedZxid(), {}}, out);
    }

    // A leader that a reconfiguration has removed needs no quorum. It only counts down.
    if (m_halfTicksLeft) {
        --*m_halfTicksLeft;
        if (*m_halfTicksLeft == 0) m_failure = makeText<Phrase::LeaderRemovedByReconfig>();
        return;
    }

    ++m_halfTicks;
    const bool isFullTick = m_halfTicks % 2 == 0;
    if (!isFullTick) return;

    // The followers that timed out were dropped above.
    NodeSet responsive = syncedFollowers();
    responsive.insert(core.config.self);
    if (core.isQuorum(responsive)) return;
    core.reportRule(out, RuleCase::ZabStepsDown, responsive.size(), core.voters().size());
    m_failure = makeText<Phrase::NoQuorumWithinSyncLimit>();
}

/// Disconnects the learners that have timed out or do not acknowledge proposals (LearnerHandler.ping).
void Leader::dropUnresponsiveLearners(const Config& config, VirtualTime now, Effects& out) {
    for (auto it = m_learners.begin(); it != m_learners.end();) {
        const LearnerHandler& learner = it->second;
        if (learner.hasTimedOut(config, now) || isWithholdingAck(config, learner, now)) {
            learner.close(out);
            it = m_learners.erase(it);
        } else {
            ++it;
        }
    }
}

/// Returns true if a follower has not acknowledged the oldest proposal within syncLimit, and has sent no other ACK or
/// request in that time. Without this rule, followers that only send heartbeats could keep the leader in place although
/// nothing can commit.
bool Leader::isWithholdingAck(const Config& config, const LearnerHandler& learner, VirtualTime now) const {
    if (!learner.isSyncedFollower() || m_outstanding.empty()) return false;

    const Outstanding& oldest = m_outstanding.front();
    const bool isOverdue = now - oldest.proposedAt > config.syncTimeout();
    if (!isOverdue || oldest.acks.contains(learner.node())) return false;
    if (QS_MUTANT(BusyFollowerDropped)) return true;

    // Unlike ZooKeeper, the leader waits for as long as the follower sends ACKs or requests. The ACK is then queued
    // behind them on a busy link, and dropping the follower could cost the quorum although nothing has failed.
    return !learner.isBusy(config, now);
}

// --- Queries -------------------------------------------------------------------------------------------------------

std::uint32_t Leader::connectionIdOf(NodeId learner) const {
    auto* found = findValue(m_learners, learner);
    return found ? found->connection() : 0;
}

NodeSet Leader::syncedFollowers() const {
    NodeSet followers;
    for (const auto& [node, learner] : m_learners) {
        if (learner.isSyncedFollower()) followers.insert(node);
    }
    return followers;
}

NodeSet Leader::syncedLearners() const {
    NodeSet learners;
    for (const auto& [node, learner] : m_learners) {
        if (learner.isSynced()) learners.insert(node);
    }
    return learners;
}

void Leader::appendState(const Core& core, StateEncoding& out) const {
    out.add(m_stage, m_learners.size());
    for (const auto& [node, learner] : m_learners)
        learner.appendState(out);

    out.add(m_infoSenders.bits(), m_epochAcks.bits(), m_newLeaderAcks.bits());
    out.add(m_maxAcceptedEpoch, m_epoch, m_electedEnd.currentEpoch);
    out.add(m_electedEnd.lastZxid, m_initialEnd, m_committed);
    out.add(core.writeCountUntilDurable(m_acceptedEpochPersistId));
    out.add(core.writeCountUntilDurable(m_currentEpochPersistId));

    out.add(m_counter, m_outstanding.size());
    for (const Outstanding& proposal : m_outstanding) {
        zab::appendState(proposal.txn, out);
        out.add(proposal.acks.bits(), core.writeCountUntilDurable(proposal.persistId));
    }
    out.add(m_halfTicks % 2, m_halfTicksLeft.value_or(0), m_failure.has_value());
}

}  // namespace qs::zab
