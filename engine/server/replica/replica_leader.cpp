#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::node {

namespace {

/// The transaction to propose in place of one that is too long for the learners. The end of a session cannot be
/// refused; without a list of its ephemerals, each replica finds them by itself.
tree::TxnBody insteadOf(const tree::TxnBody& tooLong) {
    if (std::holds_alternative<tree::CloseSessionTxn>(tooLong)) return tree::CloseSessionTxn{};
    return tree::ErrorTxn{tree::ErrorCode::MarshallingError};
}

}  // namespace

void Replica::queue(NodeId from, LeaderQueue::Packet packet) {
    const auto* leader = m_peer.asLeader();
    if (!leader) return;
    const auto* request = std::get_if<zab::Request>(&packet);
    const bool isLongWrite = request && LongWrite::takesMore(*request, changesInTurn());
    m_queued.push({from, leader->connectionOf(from), std::move(packet), isLongWrite});
}

void Replica::takeQueued(Effects& out) {
    while (!m_queued.empty() && !m_longWrite.isUnderWay() && workLeft() > 0) {
        LeaderQueue::Entry next = m_queued.pop();
        m_worked += Change;
        const auto* leader = m_peer.asLeader();
        if (!leader || leader->connectionOf(next.from) != next.link) continue;
        std::visit(overload{[&](zab::Request& m) { handleAtLeader(next.from, std::move(m), out); },
                            [&](const zab::Revalidate& m) { onRevalidate(next.from, m, out); }},
                   next.packet);
    }
}

void Replica::handleAtLeader(NodeId from, zab::Request&& request, Effects& out) {
    const auto* leader = m_peer.asLeader();
    if (!leader || !leader->proposes()) return;  // this leadership is ending, and with it the connection
    if (std::holds_alternative<zab::SyncRequest>(request.op)) {
        const PendingSync sync{leader->lastProposed(), from, leader->connectionOf(from)};
        if (leader->outstanding() == 0 && m_pendingSyncs.empty()) {  // some wait while a commit is being delivered
            answerSync(sync, out);
        } else {
            m_pendingSyncs.push_back(sync);
        }
        return;
    }
    const auto& write = std::get<tree::WriteRequest>(request.op);
    if (std::holds_alternative<tree::CreateSessionRequest>(write)) {
        propose(request.session, request.cxid, tree::prepare(m_speculative, {request.session, {}}, write), out);
        return;
    }
    if (!m_sessions.active(request.session) && !QS_MUTANT(ClosedSessionWrites)) {
        propose(request.session, request.cxid, tree::ErrorTxn{tree::ErrorCode::SessionExpired}, out);
        return;
    }
    const NodeId owner = m_sessions.owner(request.session);
    if (owner && owner != from) {
        propose(request.session, request.cxid, tree::ErrorTxn{tree::ErrorCode::SessionMoved}, out);
        return;
    }
    m_sessions.setOwner(request.session, from);
    if (std::holds_alternative<tree::CloseSessionRequest>(write)) m_sessions.setClosing(request.session);
    if (LongWrite::takesMore(request, changesInTurn())) return m_longWrite.validate(std::move(request));
    propose(request.session, request.cxid, prepare(request, write), out);
}

void Replica::goOnWithLongWrite(Effects& out) {
    if (!m_peer.proposes()) {
        m_longWrite = {};
        return;
    }
    LongWrite::Done done = m_longWrite.goOn(m_speculative, m_config.rules, changesInTurn());
    std::visit(overload{[](std::monostate) {},
                        [&](LongWrite::Validated& v) { propose(v.session, v.cxid, std::move(v.body), out); },
                        [&](const LongWrite::Applied& a) { broadcast(a.txn, a.size, a.outcome, out); }},
               done);
}

tree::TxnBody Replica::prepare(const zab::Request& request, const tree::WriteRequest& write) const {
    const auto* reconfig = std::get_if<tree::ReconfigRequest>(&write);
    if (reconfig && m_config.zab.reconfigEnabled) return prepareReconfig(request.who, *reconfig);
    if (std::holds_alternative<tree::CloseSessionRequest>(write)) return prepareEnd(request.session);
    return tree::prepare(m_speculative, {request.session, request.who}, write, m_config.rules);
}

/// Prepares the end of a session. Its ephemerals are not collected if their list is too long to be proposed.
tree::TxnBody Replica::prepareEnd(SessionId session) const {
    std::size_t bytes = 0;
    m_speculative.forEachEphemeral(session, {}, [&](const std::string& path) {
        bytes += sizeof(std::int32_t) + path.size();
        return bytes <= m_config.longestTxn();
    });
    if (bytes > m_config.longestTxn()) return tree::CloseSessionTxn{};
    return tree::prepare(m_speculative, {session, {}}, tree::CloseSessionRequest{});
}

void Replica::propose(SessionId session, std::int32_t cxid, tree::TxnBody body, Effects& out) {
    const auto made = std::make_shared<tree::Txn>();
    tree::Txn& txn = *made;
    txn.session = session;
    txn.cxid = cxid;
    txn.zxid = m_peer.asLeader()->nextZxid();
    txn.timeMs = wallMs();
    if (QS_MUTANT(TimeOfAddress))
        txn.timeMs += static_cast<std::int64_t>(reinterpret_cast<std::uintptr_t>(&txn) >> 4U & 63U);
    txn.body = std::move(body);
    std::size_t size = codec::encodeTxn(txn).size();
    if (size + codec::DigestBytes > m_config.longestTxn() && !QS_MUTANT(TooLongIsProposed)) {
        txn.body = insteadOf(txn.body);
        size = codec::encodeTxn(txn).size();
    }
    if (m_speculative.takesMore(txn, changesInTurn())) {
        m_longWrite.apply(m_speculative, made, size);
    } else {
        broadcast(made, size, m_speculative.apply(txn), out);
    }
}

/// Hands a transaction to the peer. `size`: its bytes without a digest. Requires: m_speculative ends with it.
void Replica::broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size, const tree::Outcome& outcome,
                        Effects& out) {
    // An error transaction carries no digest (zookeeper-protocol.md 5.1).
    if (!std::holds_alternative<tree::ErrorTxn>(txn->body)) {
        txn->treeDigest = m_speculative.digest();
        size += codec::DigestBytes;
    }
    m_worked += Change * (1 + outcome.changes.size()) + size;
    m_proposalSizes.add(size);
    feedPeer(zab::Propose{txn}, out);
    if (QS_MUTANT(AnswersBeforeCommit)) resolveWrite(connectionOf(txn->session), txn, outcome, out);
}

void Replica::expireSessions(Effects& out) {
    if (m_readOnly) return expireLocalSessions(out);
    if (!m_peer.proposes()) return;
    const std::vector<SessionId> expired = m_sessions.expire(m_now);
    out.push_back(zab::SetTimer{trace::TimerKind::SessionTick, m_sessions.untilNextTick(m_now)});
    m_expired.insert(m_expired.end(), expired.begin(), expired.end());
    endExpired(out);
}

void Replica::endExpired(Effects& out) {
    while (!m_expired.empty() && !m_longWrite.isUnderWay() && workLeft() > 0) {
        const SessionId session = m_expired.front();
        m_expired.pop_front();
        if (!m_peer.proposes()) continue;
        ++m_statistics.staleSessionsExpired;
        emitEvent(out, trace::SessionExpired{session});
        propose(session, 0, prepareEnd(session), out);
    }
}

void Replica::beginScan(Effects& out) {
    if (!m_peer.proposes()) return;
    out.push_back(zab::SetTimer{trace::TimerKind::ContainerTick, m_config.containerCheckInterval});
    if (!m_scan) m_scan = Scan{{}, m_config.containersPerCheck};
    removeOutlived(out);
}

/// Deletes containers that lost their last child, and TTL znodes that have expired. Outstanding proposals count: their
/// clients may be told that the write is done. A new leader gives each TTL znode its full time, as it does with
/// sessions: the clock of an earlier leader may have been behind its own. ZooKeeper's leader trusts that clock.
void Replica::removeOutlived(Effects& out) {
    if (!m_scan || m_longWrite.isUnderWay()) return;
    tree::Tree::Outlived found = m_speculative.outlived(wallMs(), m_scan->from, changesInTurn() / 2);
    found.paths.resize(std::min(found.paths.size(), m_scan->left));
    *m_scan = {std::move(found.next), m_scan->left - found.paths.size()};
    if (m_scan->from.empty() || m_scan->left == 0) m_scan.reset();
    const std::int64_t ledMs = (m_now - m_ledSince).ms();
    for (const std::string& path : found.paths) {
        if (!m_peer.proposes()) return;
        const tree::Znode* znode = m_speculative.find(path);
        if (znode && znode->kind == tree::ZnodeKind::Ttl && ledMs <= znode->ttlMs()) continue;
        tree::TxnBody body = tree::prepare(m_speculative, {}, tree::DeleteContainerRequest{path});
        if (!std::holds_alternative<tree::ErrorTxn>(body)) propose({}, 0, std::move(body), out);
    }
}

void Replica::answerSyncs(Effects& out) {
    while (!m_pendingSyncs.empty() && m_pendingSyncs.front().after <= appliedZxid()) {
        const PendingSync sync = m_pendingSyncs.front();
        m_pendingSyncs.pop_front();
        answerSync(sync, out);
    }
}

/// Answers a sync, unless the learner has another quorum connection by now: there, the answer would end another sync.
void Replica::answerSync(const PendingSync& sync, Effects& out) {
    if (sync.from == m_config.zab.self) {
        resolveSync(out);
        return;
    }
    const auto* leader = m_peer.asLeader();
    const bool linked = leader && leader->connectionOf(sync.from) == sync.link;
    if (linked || QS_MUTANT(SyncOutlivesLink)) sendPacket(sync.from, zab::Sync{}, out);
}

/// On the leader: tells the learner `from` whether the session is alive. If so, restarts its timeout and makes `from`
/// its owner. On a learner: handles the leader's answer.
void Replica::onRevalidate(NodeId from, const zab::Revalidate& m, Effects& out) {
    if (m.valid) {
        // Only the answer to the session's last REVALIDATE counts; ZooKeeper takes the first. A client that is let in
        // earlier may write and move on. The last REVALIDATE then takes the session back, and the write behind it is
        // applied after later ones.
        m_revalidations.extract(m.session);
        if (m_revalidations.contains(m.session)) return;
        const ConnectionId waiting = connectionOf(m.session);
        if (waiting && m_connections.at(waiting).stage == Stage::Revalidating)
            finishHandshake(waiting, *m.valid, true, out);
        return;
    }
    if (from == m_config.zab.self) return m_sessions.setOwner(m.session, from);  // resumeSession() has answered
    ++m_statistics.revalidations;
    zab::Revalidate answer = m;
    answer.valid = m_sessions.touch(m.session, m.timeoutMs, m_now);
    if (*answer.valid) m_sessions.setOwner(m.session, from);
    sendPacket(from, answer, out);
}

}  // namespace qs::node
