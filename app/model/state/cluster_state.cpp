#include "app/model/state/cluster_state.h"

#include <algorithm>

#include "app/model/store/history_walk.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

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
                           DataTreeCache& histories)
    : m_tables(&tables),
      m_histories(&histories),
      m_membership(settings.membership),
      m_paxos(rulesWithVariant(settings)),
      m_protocol(settings.protocol),
      m_store(settings.storeRules) {
    if (traitsOf(m_protocol).hasRequestLog) m_slotLog.emplace(settings.membership.voters);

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

    if (const auto found = m_nodes.find(id); found != m_nodes.end()) return found->second;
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
        if (node.isVoter && node.isAlive && !node.isFrozen) out.insert(id);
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

void ClusterState::endProcess(NodeState& node, trace::ExitKind how) {
    m_paxos.onNodeKilled(node.id);
    m_zab.endLeadership(node.id);

    // Only the node's identity and its disk survive.
    NodeState dead;
    static_cast<trace::LogPosition&>(dead) = node;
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

std::map<Epoch, Zxid> ClusterState::writesKnownAtOriginOf(trace::TxnRef txn) const {
    // The epoch field of a version's zxid holds the server that accepted the write.
    const NodeId origin{static_cast<decltype(NodeId::value)>(m_tables->zxid(txn).epoch().value)};
    const auto* versions = node(origin).versions.find(std::string(tree::pathOf(m_tables->txn(txn)->body)));
    return versions ? versions->back().knownWrites : std::map<Epoch, Zxid>();
}

trace::TxnRef ClusterState::writeLostBy(NodeId id, const trace::VersionStored& stored) const {
    const auto* versions = node(id).versions.find(std::string(tree::pathOf(m_tables->txn(stored.txn)->body)));
    if (!versions || m_store.keepsSiblings) return {};

    const auto effectOf = [this](trace::TxnRef txn) {
        const tree::TxnBody& body = m_tables->txn(txn)->body;
        return std::pair(isOneOf<tree::DeleteTxn>(body), std::string(*tree::dataOf(body)));
    };
    if (effectOf(stored.txn) == effectOf(versions->back().txn)) return {};

    const Zxid knownToWinner = writesKnownAtOriginOf(stored.txn)[stored.replaced.epoch()];
    return knownToWinner < stored.replaced ? versions->back().txn : trace::TxnRef();
}

/// Removes the version `removed` of the znode that `txn` writes. Adds `txn` as a version if `isStored` is true.
void ClusterState::replaceVersion(NodeState& node, trace::TxnRef txn, Zxid removed, bool isStored) {
    const std::string path(tree::pathOf(m_tables->txn(txn)->body));
    const std::vector<StoredVersion>* before = node.versions.find(path);
    std::vector<StoredVersion> versions = before ? *before : std::vector<StoredVersion>();
    std::erase_if(versions,
                  [&](const StoredVersion& each) { return each.txn == txn || m_tables->zxid(each.txn) == removed; });

    if (isStored) {
        std::map<Epoch, Zxid> known = before ? before->back().knownWrites : std::map<Epoch, Zxid>();
        known[m_tables->zxid(txn).epoch()] = m_tables->zxid(txn);
        for (const auto& [server, write] : writesKnownAtOriginOf(txn))
            known[server] = std::max(known[server], write);
        versions.push_back({txn, m_now, known});
    }

    if (versions.empty()) {
        node.versions.erase(path);
    } else {
        node.versions.insertOrAssign(path, std::move(versions));
    }
}

void ClusterState::trackResponse(const trace::Record& r) {
    if (const auto* sent = trace::as<trace::ClientReturn>(r)) {
        if (const auto client = m_clients.find(sent->connection); client != m_clients.end())
            client->second.hasResponseInFlight = !client->second.isExternal;
    } else if (const auto* received = trace::as<trace::ResponseReceived>(r)) {
        for (auto& [connection, client] : m_clients)
            if (client.session == received->session) client.hasResponseInFlight = false;
    }
}

void ClusterState::noteWrite(trace::TxnRef txn) {
    forEachChangeBackward(*m_tables->txn(txn), [this](const tree::TxnBody& change) {
        const std::string_view path = tree::pathOf(change);
        if (!path.empty() && !std::holds_alternative<tree::ReconfigTxn>(change)) m_lastWrittenPath = path;
        return false;
    });
}

void ClusterState::onMessageReceived(NodeState& node, const trace::Record& r, const trace::MessageReceived& e) {
    const auto inFlight = m_inFlightMessages.find(e.sent);
    if (inFlight == m_inFlightMessages.end()) return;

    const trace::MessageSent& message = inFlight->second.message;
    if (const trace::SentVote* vote = message.vote())
        node.zab.peerVotes[e.from] = {vote->voteFor, vote->zxid, vote->round, vote->epoch};
    if (message.ballot()) m_paxos.onMessageReceived(node.id, e.from, message);
    if (m_slotLog) m_slotLog->onMessageReceived(r, e.from, message);
    if (m_protocol == Protocol::Raft) m_raft.onMessageReceived(node.id, e.from, message);
    if (e.kind == MessageKind::Ack) m_zab.onAck(node.id, e.from, message.zxid());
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
    const auto it = m_inFlightMessages.find(sent);
    if (it == m_inFlightMessages.end()) return;
    it->second.startFraction = it->second.progressAt(at);
    it->second.isBlocked = true;
}

void ClusterState::release(const trace::MessageReleased& e, VirtualTime at) {
    const auto it = m_inFlightMessages.find(e.sent);
    if (it == m_inFlightMessages.end()) return;

    InFlightMessage& message = it->second;
    if (!message.isBlocked) message.startFraction = message.progressAt(at);
    message.isBlocked = false;
    message.startAt = at;
    message.endAt = e.expectedAt;
}

// --- Applying records ----------------------------------------------------------------------------------------------

/// The events that do not affect ClusterState.
using IgnoredEvents =
    trace::EventFamily<trace::CommandIssued, trace::ConnectionOpened, trace::ConnectionClosed, trace::ClientCall,
                       trace::ClientReturn, trace::UnsupportedOpcode, trace::WatchSet, trace::WatchFired,
                       trace::WatchRemoved, trace::ResponseReceived, trace::RequestAbandoned, trace::Notice,
                       trace::DiskFailed, trace::DiskRead, trace::Authenticated, trace::WatchRestored,
                       trace::MessageDuplicated, trace::WallClockChanged>;

void ClusterState::apply(const trace::Record& r) {
    const trace::Tables& tables = *m_tables;
    m_now = r.at;
    m_seq = r.seq;
    m_faults.apply(r, tables);
    m_faults.advance(m_now);
    if (trace::MembershipTracker::isRelevant(r)) return changeMembership(r);

    trackResponse(r);
    m_commits.apply(r, tables);
    for (const SessionId expired : m_commits.committedExpiries())
        m_recipes.markExpired(expired);

    const auto found = m_nodes.find(r.node);
    NodeState& node = found == m_nodes.end() ? m_nullNode : found->second;
    std::visit(overload{
                   [&](const trace::NodeStarted&) {
                       node.hasStarted = true;
                       node.exitKind.reset();
                       m_paxos.onNodeStarted(node.id);
                   },
                   [&](const trace::NodeKilled& e) { endProcess(node, e.how); },
                   [&](const trace::FaultChanged& e) {
                       if (e.kind == FaultKind::Cut && e.on) m_cutAt = r.at;
                   },
                   [&](const trace::SitesChanged& e) { m_sites = tables.sites(e); },
                   [&](const trace::MessageSent& e) { send(r, e); },
                   [&](const trace::MessageHeld& e) { hold(e.sent, r.at); },
                   [&](const trace::MessageReleased& e) { release(e, r.at); },
                   [&](const trace::MessageReceived& e) {
                       onMessageReceived(node, r, e);
                       m_inFlightMessages.erase(e.sent);
                   },
                   [&](const trace::MessageDropped& e) { m_inFlightMessages.erase(e.sent); },
                   [&](const trace::TimerSet& e) {
                       node.timers[e.timer] = {r.at, e.due};
                   },
                   [&](const trace::TimerFired& e) { node.timers.erase(e.timer); },
                   [&](const trace::ServingStarted&) {
                       if (isLeaderless()) node.role = trace::Role::Following;
                   },
                   [&](const trace::InFamily<trace::LogEvents> auto&) { m_zab.apply(r, node, tables, *m_histories); },
                   [&](const trace::InFamily<trace::ZabEvents> auto&) { m_zab.apply(r, node, tables, *m_histories); },
                   [&](const trace::ClientConnected& e) {
                       m_clients[e.connection] = {e.connection, r.node, {}, e.external, 0, {}};
                   },
                   [&](const trace::ClientDisconnected& e) { m_clients.erase(e.connection); },
                   [&](const trace::SessionOpened& e) {
                       const auto it = m_clients.find(e.connection);
                       if (it == m_clients.end()) return;
                       it->second.session = e.session;
                       it->second.timeoutMs = e.timeoutMs;
                       it->second.connectedSince = r.at;
                   },
                   [](const trace::SessionExpired&) {},
                   [&](const trace::InFamily<trace::PaxosEvents> auto&) {
                       if (!m_slotLog) m_paxos.apply(r);
                   },
                   [&](const trace::InFamily<trace::RecipeEvents> auto&) { m_recipes.apply(r, tables); },
                   [&](const trace::Proposed& e) {
                       noteWrite(e.txn);
                       m_zab.apply(r, node, tables, *m_histories);
                       m_zab.markJointQuorums(r.node, m_membership.configurationOf(r.node));
                   },
                   [&](const trace::Committed& e) {
                       // A request log has no transaction before the commit.
                       if (traitsOf(m_protocol).hasRequestLog) noteWrite(e.txn);
                       m_zab.apply(r, node, tables, *m_histories);
                   },
                   [&](const trace::VersionStored& e) {
                       noteWrite(e.txn);
                       replaceVersion(node, e.txn, e.replaced, true);
                   },
                   [&](const trace::TombstonePurged& e) { replaceVersion(node, e.txn, {}, false); },
                   [](const trace::InFamily<trace::SlotEvents> auto&) {},
                   [](const trace::RuleApplied&) {},
                   [](const trace::InFamily<trace::StoreEvents> auto&) {},
                   [&](const trace::TraceGap&) { m_zab.endLeadership(node.id); },
                   [&](const trace::DiskLost&) { loseDisk(node); },
                   [&](const trace::DiskDamaged& e) {
                       if (tables.translatableText(e.what).phrase == Phrase::DiskWiped) m_paxos.onDiskLost(node.id);
                   },
                   [](const trace::InFamily<trace::MembershipEvents> auto&) {},
                   [](const trace::InFamily<IgnoredEvents> auto&) {},
               },
               r.event);

    node.updateRole(r);
    node.update(r, tables);
    if (m_slotLog) m_slotLog->apply(r);
    if (m_protocol == Protocol::Raft) m_raft.apply(r);
}

void ClusterState::restore(const trace::Checkpoint& checkpoint) {
    m_seq = checkpoint.lastSeq;
    m_now = checkpoint.time;
    m_paxos.markBallotsIncomplete();

    trace::TxnRef newest;
    for (const auto& [id, log] : checkpoint.logs) {
        if (!m_nodes.contains(id)) continue;
        NodeState& node = m_nodes.at(id);
        static_cast<trace::LogPosition&>(node) = log;
        if (node.isAlive) node.tree = m_histories->treeAfter(log.lastAppliedTxn, *m_tables);
        const trace::TxnRef executed = node.isAlive ? log.lastAppliedTxn : log.lastCommittedTxn;
        if (m_slotLog) m_slotLog->setLastExecutedSlot(id, m_tables->zxid(executed).value);
        const trace::TxnRef last = traitsOf(m_protocol).hasRequestLog ? executed : log.lastLoggedTxn;
        if (m_tables->zxid(last) > m_tables->zxid(newest)) newest = last;
    }
    for (; newest && m_lastWrittenPath.empty(); newest = m_tables->previous(newest))
        noteWrite(newest);

    // A checkpoint retains the proposal of an expiry, but not its commit.
    for (const SessionId session : m_commits.proposedExpiries()) {
        const tree::Tree committed = m_histories->treeAfter(checkpoint.lastCommittedTxn(*m_tables), *m_tables);
        if (!committed.sessions().find(session)) m_recipes.markExpired(session);
    }
}

}  // namespace qs::model
