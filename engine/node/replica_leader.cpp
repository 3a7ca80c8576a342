#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/codec/txn_record.h"
#include "engine/node/replica.h"

namespace qs::node {

namespace {

/// The transaction to propose in place of one that is too long for the learners. The end of a session cannot be
/// refused; without a list of its ephemerals, each replica finds them by itself.
tree::TxnBody insteadOf(const tree::TxnBody& tooLong) {
    if (std::holds_alternative<tree::CloseSessionTxn>(tooLong)) return tree::CloseSessionTxn{};
    return tree::ErrorTxn{tree::ErrorCode::MarshallingError};
}

/// Number of parts or ACL entries that the validation of the write goes through.
std::size_t lengthOf(const tree::WriteRequest& write) {
    const auto of = [](const auto& r) -> std::size_t {
        if constexpr (requires { r.parts; }) return r.parts.size();
        if constexpr (requires { r.acl; }) return r.acl.size();
        return 1;
    };
    return std::visit(of, write);
}

}  // namespace

SessionId Replica::Queued::session() const {
    return std::visit([](const auto& each) { return each.session; }, packet);
}

bool Replica::Queued::isSync() const {
    return std::holds_alternative<zab::Request>(packet) && !write();
}

const tree::WriteRequest* Replica::Queued::write() const {
    const auto* request = std::get_if<zab::Request>(&packet);
    return request ? std::get_if<tree::WriteRequest>(&request->op) : nullptr;
}

/// A short packet goes before the long writes of other sessions, so that it waits for one of them at most. The packets
/// of a session keep their order, and so do the syncs of a server, whose answers name nothing.
void Replica::queue(NodeId from, std::variant<zab::Request, zab::Revalidate> packet) {
    constexpr std::size_t MostOvertaken = 4096;
    const auto* leader = m_peer.asLeader();
    if (!leader) return;
    Queued next{from, leader->connectionOf(from), std::move(packet)};
    const auto isLongWrite = [&](const Queued& q) { return q.write() && lengthOf(*q.write()) > changesInTurn(); };
    auto place = m_queued.end();
    for (auto it = place; it != m_queued.begin() && !isLongWrite(next);) {
        --it;
        if (it->session() == next.session() || (it->from == from && it->isSync() && next.isSync())) break;
        if (!isLongWrite(*it)) continue;
        if (++it->overtaken > MostOvertaken) break;
        place = it;
    }
    m_queued.insert(place, std::move(next));
}

/// Drops the queued writes of a client of the leader whose connection has ended: no limit counts them any more. The end
/// of its session still takes place.
void Replica::forgetQueuedWrites(SessionId session) {
    std::erase_if(m_queued, [&](const Queued& each) {
        const bool isOwn = each.from == m_config.zab.self && each.session() == session;
        return isOwn && each.write() && !std::holds_alternative<tree::CloseSessionRequest>(*each.write());
    });
}

/// Goes on with the packets that have waited for a long write. To their senders this is a delay of the link.
void Replica::takeQueued(Effects& out) {
    while (!m_queued.empty() && !isInLongWrite() && workLeft() > 0) {
        Queued next = std::move(m_queued.front());
        m_queued.pop_front();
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
        if (leader->outstanding() == 0) {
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
    if (lengthOf(write) <= changesInTurn()) return propose(request.session, request.cxid, prepare(request, write), out);
    m_longWrite = Validating{std::move(request)};
}

void Replica::goOnWithLongWrite(Effects& out) {
    if (!m_peer.proposes()) {
        m_longWrite = {};
    } else if (auto* validating = std::get_if<Validating>(&m_longWrite)) {
        const zab::Request& request = validating->request;
        const auto& write = std::get<tree::WriteRequest>(request.op);
        const auto* multi = std::get_if<tree::MultiRequest>(&write);
        if (multi && !validating->multi) validating->multi.emplace(m_speculative);
        std::optional<tree::TxnBody> body =
            multi ? validating->multi->goOn({request.session, request.who}, *multi, m_config.rules, changesInTurn())
                  : prepare(request, write);
        if (!body) return;
        const SessionId session = request.session;
        const std::int32_t cxid = request.cxid;
        m_longWrite = {};
        propose(session, cxid, std::move(*body), out);
    } else if (std::get<Speculating>(m_longWrite).application.goOn(changesInTurn())) {
        Speculating done = std::get<Speculating>(std::exchange(m_longWrite, {}));
        broadcast(done.txn, done.size, std::move(done.application).finish(m_speculative), out);
    }
}

tree::TxnBody Replica::prepare(const zab::Request& request, const tree::WriteRequest& write) const {
    const auto* reconfig = std::get_if<tree::ReconfigRequest>(&write);
    if (reconfig && m_config.zab.reconfigEnabled) return prepareReconfig(request.who, *reconfig);
    return tree::prepare(m_speculative, {request.session, request.who}, write, m_config.rules);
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
        m_longWrite = Speculating{{m_speculative, made}, size, made};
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
    while (!m_expired.empty() && !isInLongWrite() && workLeft() > 0) {
        const SessionId session = m_expired.front();
        m_expired.pop_front();
        if (!m_peer.proposes()) continue;
        ++m_statistics.staleSessionsExpired;
        emitEvent(out, trace::SessionExpired{session});
        propose(session, 0, tree::prepare(m_speculative, {session, {}}, tree::CloseSessionRequest{}), out);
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
    if (!m_scan || isInLongWrite()) return;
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
