#include "app/model/state/cluster_state.h"

#include <algorithm>

#include "app/model/store/history_walk.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::model {

namespace {

NodeState::Standing standingOf(NodeId node, const trace::MembershipTracker& membership) {
    if (membership.committed().allMembers().contains(node)) return NodeState::Standing::Member;
    return membership.joining().contains(node) ? NodeState::Standing::Joining : NodeState::Standing::Removed;
}

/// The rules carry the variant of every protocol, as they do in a decoded trace.
PaxosRules rulesWithVariant(const trace::EnsembleSettings& settings) {
    PaxosRules out = settings.paxosRules;
    out.variant = settings.variant;
    return out;
}

}  // namespace

bool opensSession(trace::TxnRef txn, const trace::Tables& tables) {
    return txn && std::holds_alternative<tree::CreateSessionTxn>(tables.txn(txn)->body);
}

bool isErrorTxn(trace::TxnRef txn, const trace::Tables& tables) {
    const tree::TxnBody& body = tables.txn(txn)->body;
    const auto* multi = std::get_if<tree::MultiTxn>(&body);
    return std::holds_alternative<tree::ErrorTxn>(body) || (multi && multi->hasFailed());
}

double InFlightMessage::progressAt(VirtualTime now) const {
    if (isBlocked || endAt <= startAt) return startFraction;
    const double done = static_cast<double>((now - startAt).us) / static_cast<double>((endAt - startAt).us);
    return startFraction + (1.0 - startFraction) * std::clamp(done, 0.0, 1.0);
}

ClusterState::ClusterState(const trace::EnsembleSettings& settings, const trace::Tables& tables,
                           DataTreeCache& treeCache)
    : m_tables(&tables),
      m_treeCache(&treeCache),
      m_membership(settings.membership),
      m_paxos(rulesWithVariant(settings)),
      m_protocol(settings.protocol),
      m_store(settings.storeRules) {
    if (traitsOf(m_protocol).hasRequestLog) m_slotLog.emplace(settings.membership.voters);
    if (trace::canDiverge(settings)) m_divergedTrees.emplace();

    for (const NodeId id : settings.membership.allMembers().nodes()) {
        NodeState& node = m_nodes[id];
        node.id = id;
        node.isVoter = settings.membership.voters.contains(id);
        node.tree = tree::Tree(settings.firstSequenceNumber);
    }
}

void ClusterState::advance(VirtualTime time) {
    m_now = std::max(m_now, time);
    m_faults.advance(m_now);
    m_zab.advance(m_now);
}

// --- Nodes ---------------------------------------------------------------------------------------------------------

const NodeState& ClusterState::node(NodeId id) const {
    static const NodeState future;
    static const NodeState deleted = [] {
        NodeState out;
        out.standing = NodeState::Standing::Removed;
        return out;
    }();

    if (auto* found = findValue(m_nodes, id)) return *found;
    const bool hasExisted = id && m_membership.allServers().contains(id);
    return hasExisted ? deleted : future;
}

void ClusterState::changeMembership(const trace::Record& r) {
    m_membership.apply(r);
    m_zab.markJointQuorums(r.node, m_membership.configurationOf(r.node));

    const NodeSet existing = membership().allMembers();
    for (const NodeId id : existing.nodes()) {
        NodeState& node = m_nodes[id];
        node.id = id;
        node.isVoter = membership().voters.contains(id);
        node.standing = standingOf(id, m_membership);
    }

    const bool isDeleted = r.node && !existing.contains(r.node) && m_nodes.contains(r.node);
    if (!isDeleted) return;

    m_nodes.erase(r.node);
    std::erase_if(m_inFlightMessages,
                  [&](const auto& each) { return each.second.from == r.node || each.second.message.to == r.node; });
    std::erase_if(m_clients, [&](const auto& each) { return each.second.node == r.node; });
}

NodeSet ClusterState::runningVoters() const {
    NodeSet out;
    for (const auto& [id, node] : m_nodes)
        if (node.isVoter && node.isRunning()) out.insert(id);
    return out;
}

NodeId ClusterState::leader() const {
    analysis::NewestLeader newest;
    for (const auto& [id, node] : m_nodes)
        if (analysis::isServingLeader(node.role, node.isServing)) newest.add(id, node.term);
    return newest.node();
}

NodeId ClusterState::actingLeader(NodeSet nodes) const {
    analysis::NewestLeader newest;
    for (const auto& [id, node] : m_nodes)
        if (nodes.contains(id) && analysis::isActingLeader(node, node.isServing)) newest.add(id, node.term);
    return newest.node();
}

int ClusterState::uncommittedProposalCount(NodeId leader) const {
    if (!m_slotLog) return m_zab.uncommittedProposalCount(leader);
    return node(leader).role == trace::Role::Leading ? m_slotLog->openProposalCount(leader) : 0;
}

std::string ClusterState::statusLine(NodeId id) const {
    const NodeState& n = node(id);
    const Zxid position = traitsOf(m_protocol).hasRequestLog ? n.lastAppliedZxid : n.lastLoggedZxid;
    return trace::formatNodeStatus(m_protocol, id, {n.role, n.term, n.leader, position}, n.isServing, n.isFrozen);
}

void ClusterState::startProcess(NodeState& node) {
    node.hasStarted = true;
    node.isDiskWiped = false;
    node.exitKind.reset();
    m_paxos.onNodeStarted(node.id);
}

void ClusterState::endProcess(NodeState& node, trace::ExitKind how) {
    m_paxos.onNodeKilled(node.id);
    m_zab.endLeadership(node.id);

    // Only the node's identity and its disk survive.
    NodeState dead;
    dead.logPosition() = node.logPosition();
    dead.id = node.id;
    dead.isVoter = node.isVoter;
    dead.standing = node.standing;
    dead.exitKind = how;
    dead.hasStarted = node.hasStarted;
    dead.versions = node.versions;

    std::erase_if(m_clients, [&](const auto& c) { return c.second.node == dead.id; });
    node = std::move(dead);
}

void ClusterState::loseDisk(NodeState& node) {
    m_paxos.onDiskLost(node.id);
    m_zab.onDiskLost(node.id);
    node.versions = {};
}

// --- Writes --------------------------------------------------------------------------------------------------------

/// Requires: the node's log position does not include the record yet.
void ClusterState::updateTree(const trace::Record& r, NodeState& node) {
    const auto treeAfter = [this](trace::TxnRef txn) { return m_treeCache->treeAfter(txn, *m_tables); };
    if (m_divergedTrees) m_divergedTrees->apply(r, node.lastAppliedTxn, *m_tables, treeAfter);

    const auto* applied = trace::as<trace::Applied>(r);
    const auto* reset = trace::as<trace::TreeReset>(r);
    if (!applied && !reset) return;

    const trace::TxnRef txn = applied ? applied->txn : reset->txn;
    if (const trace::TreePtr diverged = m_divergedTrees ? m_divergedTrees->treeOf(node.id) : nullptr) {
        node.tree = *diverged;
    } else if (applied && m_tables->previous(txn) == node.lastAppliedTxn && !m_tables->treeAfter(txn)) {
        node.tree.apply(*m_tables->txn(txn));
        m_treeCache->maybeAddKeyframe(txn, node.tree);
    } else {
        node.tree = treeAfter(txn);
    }
}

const StoredVersions& ClusterState::diskAtOriginOf(trace::TxnRef txn) const {
    // The epoch field of a version's zxid holds the server that accepted the write.
    const NodeId origin{static_cast<decltype(NodeId::value)>(m_tables->zxid(txn).epoch().value)};
    return node(origin).versions;
}

trace::TxnRef ClusterState::writeLostBy(NodeId id, const trace::VersionStored& stored) const {
    if (m_store.keepsSiblings) return {};
    return concurrentWriteLostTo(stored, node(id).versions, diskAtOriginOf(stored.txn), *m_tables);
}

/// Sets lastWrittenPath() from the last change of the transaction, if that change writes a znode.
void ClusterState::noteWrite(trace::TxnRef txn) {
    forEachChangeBackward(*m_tables->txn(txn), [this](const tree::TxnBody& change) {
        const std::string_view path = tree::pathOf(change);
        if (!path.empty() && !std::holds_alternative<tree::ReconfigTxn>(change)) m_lastWrittenPath = path;
        return false;
    });
}

/// Sets lastWrittenPath() from the history up to `newest`, unless it is set. Not every transaction changes a znode.
void ClusterState::findLastWrite(trace::TxnRef newest) {
    for (; m_tables->txn(newest) && m_lastWrittenPath.empty(); newest = m_tables->previous(newest))
        noteWrite(newest);
}

/// A request log has no transaction before the commit, so the request itself tells which znode is about to change.
void ClusterState::noteRequest(const trace::ClientCall& call, const NodeState& node) {
    const bool setsData = static_cast<codec::Opcode>(call.opcode) == codec::Opcode::SetData;
    if (!setsData || !traitsOf(m_protocol).hasRequestLog) return;

    const std::string& path = m_tables->text(call.path);
    if (node.tree.find(path)) m_lastWrittenPath = path;
}

// --- Messages ------------------------------------------------------------------------------------------------------

void ClusterState::send(const trace::Record& r, const trace::MessageSent& e) {
    if (!m_nodes.contains(e.to) || !m_nodes.contains(r.node)) return;  // One end has been deleted.

    // A message that is held from the start is drawn slightly away from its sender.
    constexpr double HeldFraction = 0.12;
    const bool isHeld = e.expectedAt.isNever();
    m_inFlightMessages[r.seq] = {.sentSeq = r.seq,
                                 .message = e,
                                 .from = r.node,
                                 .isBlocked = isHeld,
                                 .startFraction = isHeld ? HeldFraction : 0.0,
                                 .startAt = r.at,
                                 .endAt = isHeld ? r.at : e.expectedAt};
}

void ClusterState::hold(std::uint64_t sent, VirtualTime at) {
    auto* found = findValue(m_inFlightMessages, sent);
    if (!found) return;
    found->startFraction = found->progressAt(at);
    found->isBlocked = true;
}

void ClusterState::release(const trace::MessageReleased& e, VirtualTime at) {
    auto* found = findValue(m_inFlightMessages, e.sent);
    if (!found) return;

    InFlightMessage& message = *found;
    if (!message.isBlocked) message.startFraction = message.progressAt(at);
    message.isBlocked = false;
    message.startAt = at;
    message.endAt = e.expectedAt;
}

void ClusterState::receive(const trace::Record& r, const trace::MessageReceived& e, NodeState& node) {
    const auto inFlight = m_inFlightMessages.find(e.sent);
    if (inFlight == m_inFlightMessages.end()) return;

    const trace::MessageSent& message = inFlight->second.message;
    if (const trace::SentVote* vote = message.vote())
        node.zab.peerVotes[e.from] = {vote->voteFor, vote->zxid, vote->round, vote->epoch};
    if (message.ballot()) m_paxos.onMessageReceived(node.id, e.from, message);
    if (m_slotLog) m_slotLog->onMessageReceived(r, e.from, message);
    if (m_protocol == Protocol::Raft) m_raft.onMessageReceived(node.id, e.from, message);
    if (e.kind == MessageKind::Ack) m_zab.onAck(node.id, e.from, message.zxid());

    m_inFlightMessages.erase(inFlight);
}

// --- Clients -------------------------------------------------------------------------------------------------------

void ClusterState::trackClients(const trace::Record& r) {
    if (const auto* connected = trace::as<trace::ClientConnected>(r)) {
        m_clients[connected->connection] = {
            .connection = connected->connection, .node = r.node, .isExternal = connected->external};
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(r)) {
        m_clients.erase(disconnected->connection);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(r)) {
        auto* client = findValue(m_clients, opened->connection);
        if (!client) return;

        client->session = opened->session;
        client->timeoutMs = opened->timeoutMs;
        client->connectedSince = r.at;
    } else if (const auto* sent = trace::as<trace::ClientReturn>(r)) {
        // The trace does not show when an external client receives its response.
        auto* client = findValue(m_clients, sent->connection);
        if (client) client->hasResponseInFlight = !client->isExternal;
    } else if (const auto* received = trace::as<trace::ResponseReceived>(r)) {
        for (auto& [connection, client] : m_clients)
            if (client.session == received->session) client.hasResponseInFlight = false;
    }
}

// --- Applying records ----------------------------------------------------------------------------------------------

void ClusterState::apply(const trace::Record& r) {
    m_now = r.at;
    m_seq = r.seq;
    m_faults.apply(r, *m_tables);
    m_faults.advance(m_now);

    // A membership record can create or delete its node. Nothing below reads such a record.
    if (trace::MembershipTracker::isRelevant(r)) return changeMembership(r);

    m_commits.apply(r, *m_tables);
    for (const SessionId expired : m_commits.committedExpiries())
        m_recipes.markExpired(expired);

    // ZabState compares the record with the node's previous role and log position, so those are updated afterward.
    auto* found = findValue(m_nodes, r.node);
    NodeState& node = found ? *found : m_nullNode;
    m_zab.apply(r, node, *m_tables);
    updateTree(r, node);
    applyEvent(r, node);
    node.updateRole(r);
    node.update(r, *m_tables);

    if (const auto* reset = trace::as<trace::TreeReset>(r)) findLastWrite(reset->txn);
    if (trace::as<trace::EpochEstablished>(r)) findLastWrite(node.lastLoggedTxn);  // A given log has no proposals.
    if (m_slotLog) m_slotLog->apply(r);
    if (m_protocol == Protocol::Raft) m_raft.apply(r);
}

/// The events that do not affect ClusterState.
using IgnoredEvents =
    trace::EventFamily<trace::CommandIssued, trace::ConnectionOpened, trace::ConnectionClosed, trace::Notice,
                       trace::DiskFailed, trace::DiskRead, trace::MessageDuplicated, trace::WallClockChanged,
                       trace::RuleApplied, trace::ClusterStopping, trace::SessionInherited>;

/// The events that apply() passes to the trackers of the protocols and of the membership.
template <class E>
concept DelegatedEvent = trace::InFamily<E, trace::LogEvents> || trace::InFamily<E, trace::ZabEvents> ||
    trace::InFamily<E, trace::SlotEvents> || trace::InFamily<E, trace::MembershipEvents>;

/// A handler of a single event takes precedence over the handler of its family.
void ClusterState::applyEvent(const trace::Record& r, NodeState& node) {
    const trace::Tables& tables = *m_tables;
    std::visit(overload{
                   // Processes and disks.
                   [&](const trace::NodeStarted&) { startProcess(node); },
                   [&](const trace::NodeKilled& e) { endProcess(node, e.how); },
                   [&](const trace::ServingStarted&) {
                       if (isLeaderless()) node.role = trace::Role::Following;
                   },
                   [&](const trace::TimerSet& e) {
                       node.timers[e.timer] = {r.at, e.due};
                   },
                   [&](const trace::TimerFired& e) { node.timers.erase(e.timer); },
                   [&](const trace::TraceGap&) { m_zab.endLeadership(node.id); },
                   [&](const trace::DiskLost&) { loseDisk(node); },
                   [&](const trace::DiskDamaged& e) {
                       if (tables.translatableText(e.what).phrase != Phrase::DiskWiped) return;
                       node.isDiskWiped = true;
                       m_paxos.onDiskLost(node.id);
                   },

                   // The network and the clients.
                   [&](const trace::FaultChanged& e) {
                       if (e.kind == FaultKind::Cut && e.on) m_cutAt = r.at;
                   },
                   [&](const trace::SitesChanged& e) { m_sites = tables.sites(e); },
                   [&](const trace::MessageSent& e) { send(r, e); },
                   [&](const trace::MessageHeld& e) { hold(e.sent, r.at); },
                   [&](const trace::MessageReleased& e) { release(e, r.at); },
                   [&](const trace::MessageReceived& e) { receive(r, e, node); },
                   [&](const trace::MessageDropped& e) { m_inFlightMessages.erase(e.sent); },
                   [&](const trace::ClientCall& e) { noteRequest(e, node); },
                   [&](const trace::InFamily<trace::ClientEvents> auto&) { trackClients(r); },
                   [&](const trace::InFamily<trace::RecipeEvents> auto&) { m_recipes.apply(r, tables); },

                   // Writes.
                   [&](const trace::Proposed& e) {
                       noteWrite(e.txn);
                       m_zab.markJointQuorums(r.node, m_membership.configurationOf(r.node));
                   },
                   [&](const trace::Committed& e) {
                       // A request log has no transaction before the commit.
                       if (traitsOf(m_protocol).hasRequestLog) noteWrite(e.txn);
                   },
                   [&](const trace::VersionStored& e) {
                       noteWrite(e.txn);
                       storeVersion(node.versions, diskAtOriginOf(e.txn), e, m_now, tables);
                   },
                   [&](const trace::TombstonePurged& e) { purgeTombstone(node.versions, e.txn, tables); },
                   [&](const trace::InFamily<trace::PaxosEvents> auto&) {
                       if (!m_slotLog) m_paxos.apply(r);  // Multi-Paxos also emits these events.
                   },

                   [](const DelegatedEvent auto&) {},
                   [](const trace::InFamily<trace::StoreEvents> auto&) {},
                   [](const trace::InFamily<IgnoredEvents> auto&) {},
               },
               r.event);
}

void ClusterState::restore(const trace::Checkpoint& checkpoint) {
    m_seq = checkpoint.lastSeq;
    m_now = checkpoint.time;
    m_paxos.markBallotsIncomplete();
    if (m_divergedTrees) m_divergedTrees.emplace(checkpoint.divergedTrees);

    trace::TxnRef newest;  // The newest write of any node.
    for (const auto& [id, log] : checkpoint.logs) {
        if (!m_nodes.contains(id)) continue;
        NodeState& node = m_nodes.at(id);
        node.logPosition() = log;
        const trace::TreePtr diverged = m_divergedTrees ? m_divergedTrees->treeOf(id) : nullptr;
        if (node.isAlive) node.tree = diverged ? *diverged : m_treeCache->treeAfter(log.lastAppliedTxn, *m_tables);

        const trace::TxnRef executed = node.isAlive ? log.lastAppliedTxn : log.lastCommittedTxn;
        if (m_slotLog) m_slotLog->setLastExecutedSlot(id, m_tables->zxid(executed).value);

        const trace::TxnRef last = traitsOf(m_protocol).hasRequestLog ? executed : log.lastLoggedTxn;
        if (m_tables->zxid(last) > m_tables->zxid(newest)) newest = last;
    }

    findLastWrite(newest);

    // A checkpoint retains the proposal of an expiry, but not its commit.
    for (const SessionId session : m_commits.proposedExpiries()) {
        const tree::Tree committed = m_treeCache->treeAfter(checkpoint.lastCommittedTxn(*m_tables), *m_tables);
        if (!committed.sessions().find(session)) m_recipes.markExpired(session);
    }
}

}  // namespace qs::model
