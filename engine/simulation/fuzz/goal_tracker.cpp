#include "engine/simulation/fuzz/goal_tracker.h"

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::fuzz {

using trace::Role;
using trace::SyncMode;

std::string idOf(const CoverageGoal& goal) {
    return fmt::format("W-{:02}", goal.number);
}

const std::vector<CoverageGoal>& allCoverageGoals() {
    static constexpr std::string_view Other = "requires a different protocol";
    static const std::vector<CoverageGoal> all = {
        {1, "an epoch was established by a minimal quorum", {}},
        {2, "five voters were partitioned 3 | 2", {}, 5},
        {3, "a leader lost its quorum with transactions in flight", {}},
        {4, "a frozen leader was thawed after a new epoch began", {}},
        {5, "two nodes were leading at once", {}},
        {6, "a tied vote was decided by server ID", {}},
        {7, "a node switched its vote to a higher epoch", {}},
        {8, "a node switched its vote to a higher zxid in the same epoch", {}},
        {9, "a learner synced with DIFF", {}},
        {10, "a DIFF was sent while proposals were outstanding", {}},
        {11, "a learner synced with TRUNC", {}},
        {12, "a TRUNC was followed by transactions", {}},
        {13, "a learner synced with SNAP", {}},
        {14, "a SNAP was interrupted", {}},
        {15, "a TRUNC was interrupted", {}},
        {16, "a follower crashed after persisting its history but before persisting its epoch", {}},
        {17, "a follower crashed after persisting its epoch but before its ACK arrived", {}},
        {18, "a COMMIT arrived between the NEWLEADER ACK and UPTODATE", {}},
        {19, "ACKs arrived out of order", "only a faulty engine reorders ACKs"},
        {20, "a transaction was committed while only a minimal quorum was running", {}},
        {21, "a proposal was lost when the leader failed", {}},
        {22, "a new leader adopted a proposal from a failed leader", {}},
        {23, "the zxid counter was exhausted and forced a new epoch", {}},
        {24, "a node restarted from a snapshot taken while transactions were being logged", {}},
        {25, "a node restarted from a snapshot and two log files", {}},
        {26, "a node discarded a torn record on restart", {}},
        {27, "a record in the middle of a log was corrupted", {}},
        {28, "the leader's disk was full", {}},
        {29, "an fsync failed", {}},
        {30, "a session moved to another server", {}},
        {31, "a session expired without reconnecting in the current epoch", {}},
        {32, "ephemeral znodes expired while their owner's server was frozen", {}},
        {33, "a watch fired on a resumed session", {}},
        {34, "several watches fired at once when a session moved", {}},
        {35, "a multi was rolled back", {}},
        {36, "a sequence number overflowed", {}},
        {37, "a write was committed despite a connection loss", {}},
        {38, "a write was never committed after a connection loss", {}},
        {39, "an observer started serving", {}},
        {40, "all nodes went down and only a minimal quorum came back", {}},
        {41, "two Paxos proposers dueled", {}, 0, Protocol::Paxos},
        {42, "a value was adopted from a lower ballot", {}, 0, Protocol::Paxos},
        {43, "a gap was filled with a no-op", {}, 0, Protocol::MultiPaxos},
        {44, "siblings were created and merged", Other},
        {45, "tombstone collection raced with another operation", Other},
    };
    return all;
}

void GoalTracker::observe(const trace::Record& r, const trace::Tables& tables) {
    if (const auto* link = trace::asFault(r, FaultKind::Cut)) onLink(*link);
    if (const auto* e = trace::as<trace::SlotProposed>(r); e && e->kind == trace::EntryKind::Gap) hit(43);
    if (!r.node) return;
    Node& node = m_nodes[r.node];
    if (trace::as<trace::NodeStarted>(r)) onStarted(node);
    if (trace::as<trace::NodeKilled>(r)) onKilled(r.node, node);
    if (const auto* freeze = trace::asFault(r, FaultKind::Frozen); freeze && freeze->on) {
        node.frozen = true;
        node.ledWhenFrozen = node.role == Role::Leading;
        node.establishedWhenFrozen = m_established;
    } else if (freeze) {
        node.frozen = false;
        if (node.ledWhenFrozen && m_established > node.establishedWhenFrozen) hit(4);
    } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
        onReceived(node, *received);
    } else if (trace::as<trace::TxnLogged>(r)) {
        node.loggedSince = true;
    } else if (const auto* persisted = trace::as<trace::Persisted>(r)) {
        onPersisted(node, *persisted);
    } else if (const auto* begun = trace::as<trace::SnapshotStarted>(r)) {
        node.snapshotBegun = begun->zxid;
        node.loggedSince = false;
    } else if (const auto* read = trace::as<trace::DiskRead>(r)) {
        onDiskRead(node, *read);
    } else if (const auto* failed = trace::as<trace::DiskFailed>(r)) {
        onDiskFailed(node, tables.translatableText(failed->reason).phrase);
    } else if (const auto* damaged = trace::as<trace::DiskDamaged>(r)) {
        // A phrase about one file has the file's name as its first argument.
        const std::vector<Text>& arguments = tables.translatableText(damaged->what).parts;
        const bool isLog = !arguments.empty() && arguments.front().english.contains("log.");
        if (!damaged->readable && isLog) hit(27);
    } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
        onRole(r.node, node, *role);
    } else if (const auto* vote = trace::as<trace::VoteChanged>(r)) {
        onVote(r.node, node, *vote);
    } else if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
        onEstablished(r.node, *established, tables);
    } else if (const auto* sync = trace::as<trace::SyncChosen>(r)) {
        onSync(r.node, *sync);
    } else if (const auto* proposed = trace::as<trace::Proposed>(r)) {
        m_outstanding[r.node].insert(proposed->txn);
        node.lastCounter = proposed->zxid.counter();
    } else if (const auto* committed = trace::as<trace::Committed>(r)) {
        m_outstanding[r.node].erase(committed->txn);
        onCommitted(*committed, tables);
    } else if (trace::as<trace::ServingStarted>(r)) {
        onServing(node);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(r)) {
        onSession(r.node, *opened);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(r)) {
        onExpired(expired->session);
    } else if (const auto* set = trace::as<trace::WatchSet>(r)) {
        auto* found = findValue(m_sessions, set->session);
        if (found) found->resumed = false;
    } else if (const auto* fired = trace::as<trace::WatchFired>(r)) {
        onFired(*fired);
    } else if (const auto* call = trace::as<trace::ClientCall>(r)) {
        if (codec::isWriteOpcode(call->opcode)) m_pending[call->connection].insert({call->session, call->xid});
    } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
        m_pending[response->connection].erase({response->session, response->xid});
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        connectionLost(gone->connection);
    } else if (const auto* offered = trace::as<trace::ValueProposed>(r)) {
        if (offered->reporter) hit(42);
    } else if (trace::as<trace::BallotAbandoned>(r)) {
        onAbandoned(r.node);
    } else if (trace::as<trace::ValueChosen>(r)) {
        m_duelRounds = 0;
    }
}

void GoalTracker::finish() {
    for (std::size_t i = 0; i < m_lost.size(); ++i)
        hit(38);
}

// --- Nodes ---------------------------------------------------------------------------------------------------------

NodeSet GoalTracker::liveVoters() const {
    NodeSet out;
    for (const auto& [id, node] : m_nodes)
        if (node.alive && m_membership.voters.contains(id)) out.insert(id);
    return out;
}

void GoalTracker::onStarted(Node& node) {
    const Zxid begun = node.snapshotBegun;
    const bool logged = node.loggedSince;
    node = {};
    node.alive = true;
    node.snapshotBegun = begun;
    node.loggedSince = logged;
}

void GoalTracker::onKilled(NodeId id, Node& node) {
    if (node.role == Role::Leading) leaderLost(id);
    if (node.sync && node.epochWritten) {
        hit(17);
    } else if (node.sync && node.historyWritten) {
        hit(16);
    }
    endSync(node);
    node.alive = false;
    node.frozen = false;
    node.role = Role::Down;
    if (liveVoters().size() == 0) m_allWereDown = true;
    for (const auto& [session, at] : m_sessions)
        if (at.node == id) connectionLost(at.connection);
}

void GoalTracker::leaderLost(NodeId id) {
    if (!m_outstanding[id].empty()) hit(3);
}

/// Ends the learner's sync, if one is in progress. The learner has not started serving yet, so this counts toward the
/// coverage goals for interrupted syncs (W-14, W-15).
void GoalTracker::endSync(Node& node) {
    if (node.sync == SyncMode::Snap && node.snapInProgress) hit(14);
    node.snapInProgress = false;
    if (node.sync == SyncMode::Trunc) hit(15);
    node.sync.reset();
    node.historyWritten = false;
    node.epochWritten = false;
}

void GoalTracker::onLink(const trace::FaultChanged& e) {
    if (!e.on) {
        m_cuts.erase({e.from, e.to});
        return;
    }
    m_cuts.insert({e.from, e.to});
    if (m_membership.voters.size() != 5) return;
    // Compute the first voter's side of the partition: the voters that have working links to it in both directions.
    const auto voters = m_membership.voters.nodes();
    const auto together = [&](NodeId a, NodeId b) {
        return a == b || (!m_cuts.contains({a, b}) && !m_cuts.contains({b, a}));
    };
    NodeSet side;
    for (const NodeId n : voters)
        if (together(voters.front(), n)) side.insert(n);
    if (side.size() != 2 && side.size() != 3) return;
    for (const NodeId a : voters)
        for (const NodeId b : voters)
            if (together(a, b) != (side.contains(a) == side.contains(b))) return;
    hit(2);
}

void GoalTracker::onReceived(Node& node, const trace::MessageReceived& e) {
    if (e.kind == trace::MessageKind::Commit && node.sync && node.epochWritten) hit(18);
    if (e.kind == trace::MessageKind::SnapData) node.snapInProgress = true;
    if (e.kind == trace::MessageKind::NewLeader) node.snapInProgress = false;
    if (e.kind == trace::MessageKind::Ack) m_nodes[e.from].epochWritten = false;
}

void GoalTracker::onPersisted(Node& node, const trace::Persisted& e) {
    if (!node.sync) return;
    if (e.what == trace::PersistedKind::CurrentEpoch) {
        node.epochWritten = true;
    } else if (e.what != trace::PersistedKind::AcceptedEpoch) {
        node.historyWritten = true;
    }
}

void GoalTracker::onDiskRead(Node& node, const trace::DiskRead& e) {
    if (e.torn) hit(26);
    if (e.snapshot == Zxid{}) return;
    if (e.logs >= 2) hit(25);
    if (e.snapshot == node.snapshotBegun && node.loggedSince) hit(24);
}

void GoalTracker::onDiskFailed(const Node& node, Phrase reason) {
    if (reason == Phrase::DiskFull && node.role == Role::Leading) hit(28);
    if (reason == Phrase::DiskSyncFails) hit(29);
}

// --- Elections -----------------------------------------------------------------------------------------------------

void GoalTracker::onRole(NodeId id, Node& node, const trace::RoleChanged& e) {
    if (node.role == Role::Leading && e.role == Role::Looking) leaderLost(id);
    if (e.role == Role::Looking) {
        if (node.role == Role::Leading && node.lastCounter == UINT32_MAX - 1) hit(23);
        endSync(node);
        node.voteFor = {};
    }
    const bool beginsToLead = e.role == Role::Leading && node.role != Role::Leading;
    node.role = e.role;
    if (!beginsToLead) return;
    m_outstanding[id].clear();
    for (const auto& [other, n] : m_nodes)
        if (other != id && n.alive && n.role == Role::Leading) hit(5);
}

void GoalTracker::onVote(NodeId id, Node& node, const trace::VoteChanged& e) {
    if (node.voteFor && e.voteFor && e.voteFor != node.voteFor && e.voteFor != id) {
        if (e.peerEpoch > node.voteEpoch) {
            hit(7);
        } else if (e.peerEpoch == node.voteEpoch) {
            hit(e.zxid > node.voteZxid ? 8 : 6);
        }
    }
    node.voteFor = e.voteFor;
    node.voteZxid = e.zxid;
    node.voteEpoch = e.peerEpoch;
}

void GoalTracker::onEstablished(NodeId id, const trace::EpochEstablished& e, const trace::Tables& tables) {
    ++m_established;
    if (m_membership.isMinimalQuorum(NodeSet(e.acks))) hit(1);
    if (m_allWereDown && m_membership.isMinimalQuorum(liveVoters()) && liveVoters() != m_membership.voters) hit(40);
    m_allWereDown = false;
    // Each uncommitted proposal of an earlier leader is either part of this epoch's initial history, or lost.
    for (auto& [leader, proposals] : m_outstanding) {
        if (leader == id || m_nodes[leader].role == Role::Leading) continue;
        for (const trace::TxnRef txn : proposals) {
            trace::TxnRef at = e.txn;
            while (at && tables.zxid(at) > tables.zxid(txn))
                at = tables.previous(at);
            hit(at == txn ? 22 : 21);
        }
        proposals.clear();
    }
}

void GoalTracker::onSync(NodeId leader, const trace::SyncChosen& e) {
    const bool outstanding = !m_outstanding[leader].empty();
    switch (e.mode) {
        case SyncMode::Diff:
            hit(9);
            if (outstanding) hit(10);
            break;
        case SyncMode::Trunc:
            hit(11);
            if (outstanding || e.replayed > 0) hit(12);
            break;
        case SyncMode::Snap:
            hit(13);
            break;
    }

    Node& learner = m_nodes[e.learner];
    learner.sync = e.mode;
    learner.historyWritten = false;
    learner.epochWritten = false;
}

void GoalTracker::onServing(Node& node) {
    node.sync.reset();
    node.historyWritten = false;
    node.epochWritten = false;
    if (node.role == Role::Observing) hit(39);
}

// --- Paxos ---------------------------------------------------------------------------------------------------------

/// Detects dueling proposers: three consecutive ballots that preempt each other with no value chosen.
void GoalTracker::onAbandoned(NodeId proposer) {
    constexpr int DuelRounds = 3;
    m_duelRounds = proposer == m_rejected ? 1 : m_duelRounds + 1;
    m_rejected = proposer;
    if (m_duelRounds == DuelRounds) hit(41);
}

// --- Clients -------------------------------------------------------------------------------------------------------

void GoalTracker::onCommitted(const trace::Committed& e, const trace::Tables& tables) {
    const NodeSet acks = NodeSet(e.acks).intersect(m_membership.voters);
    if (acks == liveVoters() && m_membership.isMinimalQuorum(acks)) hit(20);
    const tree::Txn& txn = *tables.txn(e.txn);
    if (m_lost.erase({txn.session, txn.cxid}) > 0) hit(37);
    const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
    if (multi && multi->hasFailed()) hit(35);
    const auto* create = std::get_if<tree::CreateTxn>(&txn.body);
    // The sequence number is the parent's cversion before the create.
    if (create && create->parentCversion < 0 && create->path.ends_with(std::to_string(create->parentCversion - 1LL)))
        hit(36);
    const auto* close = std::get_if<tree::CloseSessionTxn>(&txn.body);
    const auto session = m_sessions.find(txn.session);
    if (!close || session == m_sessions.end()) return;
    if (txn.cxid == 0 && !close->paths.empty() && m_nodes[session->second.node].frozen) hit(32);
    m_sessions.erase(session);
}

void GoalTracker::onSession(NodeId id, const trace::SessionOpened& e) {
    Session& session = m_sessions[e.session];
    if (e.resumed && session.node && session.node != id) hit(30);
    session = {id, e.connection, m_established, e.resumed, 0};
}

void GoalTracker::onExpired(SessionId session) {
    auto* found = findValue(m_sessions, session);
    if (found && found->established < m_established) hit(31);
}

void GoalTracker::onFired(const trace::WatchFired& e) {
    auto* found = findValue(m_sessions, e.session);
    if (!found || !found->resumed || found->connection != e.connection) return;
    hit(33);
    if (++found->replayed == 2) hit(34);
}

/// Marks the connection's pending writes as lost.
void GoalTracker::connectionLost(ConnectionId connection) {
    const auto pending = m_pending.find(connection);
    if (pending == m_pending.end()) return;
    m_lost.insert(pending->second.begin(), pending->second.end());
    m_pending.erase(pending);
}

}  // namespace qs::fuzz
