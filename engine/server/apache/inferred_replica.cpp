#include "engine/server/apache/inferred_replica.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::apache {

using trace::Phase;
using trace::Role;

namespace {

constexpr Zxid LastPossibleZxid{UINT64_MAX};

/// Whether the transaction can trigger the watch event.
bool canTrigger(const tree::Txn& txn, const codec::WatcherEvent& event) {
    const bool isAboutChildren = event.type == tree::WatchEventType::NodeChildrenChanged;
    return std::ranges::any_of(tree::pathsOf(txn.body), [&](std::string_view path) {
        return (isAboutChildren ? tree::parentPath(path) : path) == event.path;
    });
}

}  // namespace

InferredReplica::InferredReplica(server::TraceRecorder& recorder, NodeId self, const config::ZooConfig& config,
                                 const zab::DurableState& found, LogFileReader readLogFiles)
    : m_recorder(recorder),
      m_self(self),
      m_canReconfigure(config.reconfigEnabled),
      m_readLogFiles(std::move(readLogFiles)),
      m_log(recorder, found.history.lastTxn()),
      m_ensembles{std::make_shared<const zab::Ensemble>(config.ensemble), nullptr},
      m_knownServers(config.ensemble.servers),
      m_acceptedEpoch(found.acceptedEpoch),
      m_currentEpoch(found.currentEpoch) {
    if (m_canReconfigure) m_recorder.onEventEmitted({m_ensembles.toEvent()});
    setRole(Role::Looking, Phase::Election);
}

control::Status InferredReplica::status() const {
    const Epoch epoch = m_epoch == Epoch{} ? m_currentEpoch : m_epoch;
    const bool isServing = m_phase == Phase::Broadcast && (isLeader() || m_isPastSync);
    return {m_role, m_phase, m_leader, epoch, m_log.lastZxid(), isServing};
}

// --- Roles ---------------------------------------------------------------------------------------------------------

void InferredReplica::setRole(Role role, Phase phase) {
    m_role = role;
    m_phase = phase;
    m_recorder.onEventEmitted({trace::RoleChanged{role, phase, m_leader, status().epoch, m_log.lastZxid()}});
}

void InferredReplica::startLooking() {
    if (m_role == Role::Looking) return;
    if (m_phase == Phase::Broadcast) m_recorder.onEventEmitted({trace::ServingStopped{}});
    m_leader = {};
    m_epoch = {};
    m_vote.reset();
    m_candidateZxid.reset();
    m_isUpToDate = m_isPastSync = false;
    m_newLeaderAcks.clear();
    m_requests.clear();
    setRole(Role::Looking, Phase::Election);
    m_lastInput = m_recorder.lastRecord();
    m_log.markDurable(LastPossibleZxid);  // A server flushes its log when it leaves a role.
}

void InferredReplica::startServing() {
    // The configuration of NEWLEADER takes effect now, unless it belongs to an outstanding reconfiguration.
    if (const zab::EnsemblePtr next = m_ensembles.proposedEnsemble; next && !m_log.findUnapplied(Zxid{next->version()}))
        activateEnsemble(next);
    setRole(m_role, Phase::Broadcast);
    m_recorder.onEventEmitted({trace::ServingStarted{m_epoch, {}, m_log.appliedZxid()}, m_log.appliedTxn()});
}

void InferredReplica::acceptEpoch(Epoch epoch) {
    if (epoch > m_acceptedEpoch) m_log.persist(zab::SaveAcceptedEpoch{m_acceptedEpoch = epoch});
}

void InferredReplica::startEpoch() {
    if (m_epoch != m_currentEpoch) m_log.persist(zab::SaveCurrentEpoch{m_currentEpoch = m_epoch});
}

void InferredReplica::onQuorumPortChanged(bool isOpen) {
    if (isOpen == isLeader()) return;
    startLooking();
    if (!isOpen) return;
    m_recorder.setCause(m_lastInput);
    m_log.truncate(m_candidateZxid ? *m_candidateZxid : lastZxidOnDisk());
    m_leader = m_self;
    setRole(Role::Leading, Phase::Discovery);
    applyUpTo(LastPossibleZxid, m_lastInput);
}

/// The successor of a removed leader takes over without a vote that would reveal its last zxid. It has not logged the
/// proposals that followed the reconfiguration, although its proxy has passed them on.
Zxid InferredReplica::lastZxidOnDisk() {
    if (m_log.unapplied().empty()) return m_log.appliedZxid();

    const std::vector<tree::TxnPtr> logged = m_readLogFiles(m_log.appliedZxid());
    return logged.empty() ? m_log.appliedZxid() : logged.back()->zxid;
}

void InferredReplica::onConnectingTo(NodeId leader) {
    startLooking();
    m_recorder.setCause(m_lastInput);
    m_leader = leader;
    const bool isObserver = m_ensembles.activeEnsemble->membership.observers.contains(m_self);
    setRole(isObserver ? Role::Observing : Role::Following, Phase::Discovery);
}

void InferredReplica::onLeaderLost() {
    if (!isLeader()) startLooking();
}

// --- Elections -----------------------------------------------------------------------------------------------------

/// A vote does not end a role, because a server sends its last vote again on every new connection. A reply to a
/// non-voter contains the vote of the previous election.
void InferredReplica::onVoteSent(NodeId to, const zab::Notification& vote) {
    m_recorder.setCause(m_lastInput);
    if (m_role == Role::Looking) activateEnsemble(vote.ensemble);
    const bool isCurrent = m_role == Role::Looking && vote.state == Role::Looking && vote.vote.leader &&
                           m_ensembles.activeEnsemble->membership.voters.contains(to);
    if (isCurrent && std::exchange(m_vote, {{vote.vote, vote.round}}) != m_vote) {
        const Zxid zxid = vote.vote.zxid;
        if (vote.vote.leader == m_self) m_candidateZxid = zxid;
        // A leader without followers logs proposals that never reach the network.
        if (vote.vote.leader == m_self && zxid > m_log.lastZxid() && zxid.counter() != 0) {
            for (const tree::TxnPtr& txn : m_readLogFiles(m_log.lastZxid()))
                append(txn);
            m_log.markDurable(LastPossibleZxid);
        }
        m_recorder.onEventEmitted({trace::VoteChanged{vote.vote.leader, zxid, vote.vote.peerEpoch, vote.round}});
    }
    m_recorder.onVoteSent(to, vote, false);
}

void InferredReplica::onVoteReceived(NodeId from, const zab::Notification& vote) {
    noteServers(vote.ensemble);
    m_recorder.onReceived(from, 0, MessageKind::Notification);
    m_lastInput = m_recorder.lastRecord();
}

// --- Quorum packets ------------------------------------------------------------------------------------------------

void InferredReplica::onPacketSent(NodeId to, std::uint32_t connection, const zab::QuorumPacket& packet) {
    // The packets of a former leader can still be in the socket's buffer after its role has ended.
    if (auto* learner = findValue(m_learners, connection)) {
        m_recorder.setCause(learner->lastReceived);
        if (isLeader()) onSentByLeader(to, *learner, packet);
    } else if (to == m_leader) {
        m_recorder.setCause(m_lastInput);
        onSentByLearner(packet);
    }
    m_recorder.onPacketSent(to, connection, packet);
}

void InferredReplica::onPacketReceived(NodeId from, std::uint32_t connection, const zab::QuorumPacket& packet) {
    m_recorder.onReceived(from, connection, zab::kindOf(packet));
    const Cause received = m_recorder.lastRecord();
    if (std::holds_alternative<zab::LearnerInfo>(packet) || m_learners.contains(connection)) {
        m_learners[connection].lastReceived = received;
        if (isLeader()) onReceivedByLeader(from, packet, received);
    } else if (from == m_leader) {
        onReceivedByLearner(packet, m_lastInput = received);
    }
}

void InferredReplica::onSentByLeader(NodeId to, Learner& learner, const zab::QuorumPacket& packet) {
    const auto startSync = [&](trace::SyncMode mode, Zxid zxid) {
        learner.sync = {to, mode, zxid, 0};
        if (m_phase != Phase::Discovery) return;
        startEpoch();
        setRole(m_role, Phase::Synchronization);
    };
    const auto commit = [&](Zxid zxid) {
        if (learner.sync) ++learner.sync->replayed;
        commitUpTo(zxid);
        if (!learner.sync) onResponse(zxid);
    };
    const overload infer{
        [&](const zab::LeaderInfo& m) {
            if (std::exchange(m_epoch, m.newEpoch) == m.newEpoch) return;
            m_recorder.onEventEmitted({trace::EpochProposed{m_epoch}});
            acceptEpoch(m_epoch);
        },
        [&](const zab::Diff& m) { startSync(trace::SyncMode::Diff, m.zxid); },
        [&](const zab::Trunc& m) { startSync(trace::SyncMode::Trunc, m.zxid); },
        [&](const zab::Snap& m) { startSync(trace::SyncMode::Snap, m.snapshot->zxid()); },
        [&](const zab::NewLeader& m) {
            // Only now is the number of replayed transactions known.
            if (learner.sync) m_recorder.onEventEmitted({*std::exchange(learner.sync, std::nullopt)});
            proposeEnsemble(m.ensemble);
        },
        [&](const zab::UpToDate&) { establishEpoch(); },
        [&](const zab::Proposal& m) {
            propose(m.txn);
            if (const auto* entry = m_log.findUnapplied(m.txn->zxid); entry && !learner.sync)
                m_recorder.setCause(entry->proposal);
        },
        [&](const zab::Commit& m) { commit(m.zxid); },
        [&](const zab::Inform& m) {
            propose(m.txn);
            commit(m.txn->zxid);
        },
        [&](const zab::Ping&) { m_recorder.setCause({}); },
        [](const OneOf<zab::LearnerInfo, zab::AckEpoch, zab::SnapData, zab::Ack, zab::Request, zab::Revalidate,
                       zab::Sync> auto&) {},
    };
    std::visit(infer, packet);
}

void InferredReplica::onReceivedByLeader(NodeId from, const zab::QuorumPacket& packet, Cause received) {
    if (const auto* request = std::get_if<zab::Request>(&packet)) {
        if (std::holds_alternative<tree::WriteRequest>(request->op))
            onWriteRequested(request->session, request->cxid, received);
    } else if (const auto* ack = std::get_if<zab::Ack>(&packet)) {
        if (ack->zxid.counter() == 0) m_newLeaderAcks.insert(from);
        InferredLog::Entry* entry = m_log.findUnapplied(ack->zxid);
        if (!entry) return;
        acknowledgeOwnProposals(ack->zxid);
        m_recorder.setCause(received);
        // An ACK beyond the quorum plays no part in the commit, although the COMMIT may not have been sent yet.
        if (!m_ensembles.activeEnsemble->membership.isQuorum(entry->acks)) entry->cause = received;
        entry->acks.insert(from);
        m_recorder.onEventEmitted({trace::ProposalAcked{from, ack->zxid}});
    }
}

void InferredReplica::onSentByLearner(const zab::QuorumPacket& packet) {
    if (m_phase == Phase::Broadcast) m_isPastSync = true;
    if (const auto* info = std::get_if<zab::LearnerInfo>(&packet)) {
        if (const Role role = info->isObserver ? Role::Observing : Role::Following; role != m_role)
            setRole(role, m_phase);
    } else if (const auto* epochAck = std::get_if<zab::AckEpoch>(&packet)) {
        m_log.truncate(epochAck->lastZxid);  // The server may not have read the last proposals of its former leader.
        acceptEpoch(m_epoch);
    } else if (const auto* ack = std::get_if<zab::Ack>(&packet)) {
        if (ack->zxid.counter() != 0) return m_log.markDurable(ack->zxid);
        startEpoch();
        if (m_isUpToDate && m_phase != Phase::Broadcast) startServing();
    } else if (const auto* request = std::get_if<zab::Request>(&packet)) {
        m_recorder.setCause(takeRequest(request->session, request->cxid).value_or(Cause{}));
    }
}

void InferredReplica::onReceivedByLearner(const zab::QuorumPacket& packet, Cause received) {
    const auto startSync = [&] {
        setRole(m_role, Phase::Synchronization);
        applyUpTo(LastPossibleZxid, received);  // The leader has all transactions that it lets the learner keep.
    };
    const auto commit = [&](Zxid zxid) {
        applyUpTo(zxid, received);
        if (m_role == Role::Observing) m_log.markDurable(zxid);  // An observer sends no ACK.
    };
    const overload infer{
        [&](const zab::LeaderInfo& m) { m_epoch = m.newEpoch; },
        [&](const zab::Diff&) { startSync(); },
        [&](const zab::Trunc& m) {
            m_log.truncate(m.zxid);
            m_recorder.setCause(received);
            startSync();
        },
        [&](const zab::Snap& m) {
            m_log.installSnapshot(m.snapshot->zxid());
            startSync();
        },
        [&](const zab::NewLeader& m) { proposeEnsemble(m.ensemble); },
        [&](const zab::UpToDate&) { m_isUpToDate = true; },
        [&](const zab::Proposal& m) { append(m.txn); },
        [&](const zab::Commit& m) { commit(m.zxid); },
        [&](const zab::Inform& m) {
            append(m.txn);
            commit(m.txn->zxid);
        },
        [](const OneOf<zab::LearnerInfo, zab::AckEpoch, zab::SnapData, zab::Ack, zab::Request, zab::Ping,
                       zab::Revalidate, zab::Sync> auto&) {},
    };
    std::visit(infer, packet);
}

// --- Broadcast -----------------------------------------------------------------------------------------------------

void InferredReplica::establishEpoch() {
    if (m_phase != Phase::Synchronization) return;
    const NodeSet voters = m_ensembles.activeEnsemble->membership.voters;
    const NodeSet acks = m_newLeaderAcks.intersect(voters).unite(NodeSet::of(m_self));
    m_recorder.onEventEmitted({trace::EpochEstablished{m_epoch, {}, acks.bits()}, m_log.lastTxn()});
    startServing();
}

void InferredReplica::propose(const tree::TxnPtr& txn) {
    if (txn->zxid <= m_log.lastZxid() || txn->zxid.epoch() != m_epoch) return;
    establishEpoch();
    const std::optional<Cause> request = takeRequest(txn->session, txn->cxid);
    m_recorder.setCause(request.value_or(Cause{}));
    if (!request && std::holds_alternative<tree::CloseSessionTxn>(txn->body)) {
        m_recorder.onEventEmitted({trace::SessionExpired{txn->session}});
        m_recorder.setCause(m_recorder.lastRecord());
    }
    m_recorder.onEventEmitted({trace::Proposed{{}, txn->zxid}, txn});
    const Cause proposal = request.value_or(m_recorder.lastRecord());
    append(txn);
    m_log.unapplied().back() = {txn, proposal, proposal};
}

void InferredReplica::acknowledgeOwnProposals(Zxid upTo) {
    if (!isLeader()) return;
    std::deque<InferredLog::Entry>& waiting = m_log.unapplied();
    auto next = std::ranges::upper_bound(waiting, m_lastOwnAck, {}, [](const auto& each) { return each.txn->zxid; });
    for (; next != waiting.end() && next->txn->zxid <= upTo; ++next) {
        m_lastOwnAck = next->txn->zxid;
        m_log.markDurable(m_lastOwnAck);
        next->acks.insert(m_self);
        m_recorder.onEventEmitted({trace::ProposalAcked{m_self, m_lastOwnAck}});
    }
}

void InferredReplica::commitUpTo(Zxid zxid) {
    acknowledgeOwnProposals(zxid);
    while (!m_log.unapplied().empty() && m_log.unapplied().front().txn->zxid <= zxid) {
        const InferredLog::Entry next = m_log.unapplied().front();
        m_recorder.setCause(next.cause);
        m_recorder.onEventEmitted({trace::Committed{{}, next.txn->zxid, next.acks.bits()}, next.txn});
        applyUpTo(next.txn->zxid, next.cause);
    }
}

void InferredReplica::commitAcknowledged(Zxid zxid) {
    if (!isLeader()) return;
    const auto isQuorum = [this](const NodeSet& acks) { return m_ensembles.activeEnsemble->membership.isQuorum(acks); };
    if (isQuorum(m_newLeaderAcks.unite(NodeSet::of(m_self)))) establishEpoch();
    const std::deque<InferredLog::Entry>& waiting = m_log.unapplied();
    while (!waiting.empty() && waiting.front().txn->zxid <= zxid && isQuorum(waiting.front().acks))
        commitUpTo(waiting.front().txn->zxid);
}

// --- Clients -------------------------------------------------------------------------------------------------------

void InferredReplica::onWriteRequested(SessionId session, std::int32_t cxid, Cause cause) {
    if (m_role != Role::Looking) m_requests[{session, cxid}] = cause;
}

std::optional<Cause> InferredReplica::takeRequest(SessionId session, std::int32_t cxid) {
    const auto found = m_requests.extract({session, cxid});
    return found ? std::optional(found.mapped()) : std::nullopt;
}

void InferredReplica::onSessionOpened(SessionId session) {
    const auto creates = [session](const InferredLog::Entry& each) { return each.txn->session == session; };
    const auto waiting = std::ranges::find_if(m_log.unapplied(), creates);
    onResponse(waiting == m_log.unapplied().end() ? Zxid{} : waiting->txn->zxid);
}

void InferredReplica::onResponse(Zxid zxid) {
    if (m_isUpToDate && m_phase != Phase::Broadcast) startServing();
    commitAcknowledged(zxid);
    const std::deque<InferredLog::Entry>& recent = m_log.recentlyApplied();
    const auto found = std::ranges::lower_bound(recent, zxid, {}, [](const auto& each) { return each.txn->zxid; });
    m_recorder.setCause(found != recent.end() && found->txn->zxid == zxid ? found->cause : Cause{});
}

/// Before ZooKeeper 3.9, an event has no zxid, so it is attributed to the nearest transaction that changes its znode.
void InferredReplica::onWatchEvent(const codec::WatcherEvent& event) {
    const auto triggers = [&event](const InferredLog::Entry& each) { return canTrigger(*each.txn, event); };
    if (const auto waiting = std::ranges::find_if(m_log.unapplied(), triggers); waiting != m_log.unapplied().end())
        commitAcknowledged(waiting->txn->zxid);
    const std::deque<InferredLog::Entry>& recent = m_log.recentlyApplied();
    const auto found = std::find_if(recent.rbegin(), recent.rend(), triggers);
    m_recorder.setCause(found == recent.rend() ? Cause{} : found->cause);
}

// --- The log and the configuration ---------------------------------------------------------------------------------

void InferredReplica::append(const tree::TxnPtr& txn) {
    m_log.append(txn);
    proposeEnsemble(zab::parseEnsemble(*txn));
}

void InferredReplica::applyUpTo(Zxid zxid, Cause cause) {
    m_log.applyUpTo(zxid, cause);
    if (m_phase != Phase::Broadcast) return;
    m_recorder.setCommittedZxid(m_log.appliedZxid());
    if (const zab::EnsemblePtr next = m_ensembles.proposedEnsemble;
        next && next->version() <= m_log.appliedZxid().value)
        activateEnsemble(next);
}

void InferredReplica::noteServers(const zab::EnsemblePtr& ensemble) {
    if (ensemble) m_knownServers.insert(ensemble->serverList.servers.begin(), ensemble->serverList.servers.end());
}

void InferredReplica::proposeEnsemble(const zab::EnsemblePtr& ensemble) {
    noteServers(ensemble);
    auto& [active, proposed] = m_ensembles;
    if (!m_canReconfigure || !ensemble) return;
    // A leader whose configuration is the active one has discarded the proposed configuration.
    const zab::EnsemblePtr next = ensemble->version() > active->version() ? ensemble : nullptr;
    if ((next ? next->version() : 0) == (proposed ? proposed->version() : 0)) return;
    proposed = next;
    m_recorder.onEventEmitted({m_ensembles.toEvent()});
}

void InferredReplica::activateEnsemble(const zab::EnsemblePtr& ensemble) {
    auto& [active, proposed] = m_ensembles;
    if (!m_canReconfigure || !ensemble || ensemble->version() <= active->version()) return;
    active = ensemble;
    if (proposed && proposed->version() <= active->version()) proposed = nullptr;
    m_recorder.onEventEmitted({m_ensembles.toEvent()});
}

}  // namespace qs::apache
