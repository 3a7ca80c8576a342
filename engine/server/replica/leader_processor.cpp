#include "engine/server/replica/leader_processor.h"

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/server/replica/reconfig.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/write_path.h"
#include "engine/server/replica/zab_replication.h"
#include "engine/zookeeper/codec/txn_record.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::replica {

namespace {

/// Checks the session of a write forwarded by server `from`. Returns SessionExpired, SessionMoved or Ok. On success,
/// `from` becomes the session's owner. If `closes` is true, the session then accepts no further writes.
tree::ErrorCode checkSession(SessionTracker& tracker, SessionId session, NodeId from, bool closes) {
    if (!tracker.isActive(session) && !QS_MUTANT(ClosedSessionWrites)) return tree::ErrorCode::SessionExpired;
    const NodeId owner = tracker.owner(session);
    if (owner && owner != from) return tree::ErrorCode::SessionMoved;
    tracker.setOwner(session, from);
    if (closes) tracker.setClosing(session);
    return tree::ErrorCode::Ok;
}

}  // namespace

void LeaderProcessor::start(ZabContext& ctx) {
    m_startedAt = ctx.now;
    m_speculative = ctx.zab.tree();
    m_sinceCompaction = 0;
    ctx.statistics.proposalSizes = {};
    ctx.out.push_back(zab::SetTimer{trace::TimerKind::ContainerTick, ctx.config.containerCheckInterval});
}

/// Applying a transaction to both the speculative and the committed tree stores its znodes twice. This function
/// occasionally rebuilds the speculative tree so that the two trees share memory again.
void LeaderProcessor::compactSpeculativeTree(const ZabReplication& replication) {
    // Minimum number of transactions between rebuilds of the speculative tree.
    constexpr std::size_t MinInterval = 64;
    const zab::Core& core = replication.peer().core();
    if (++m_sinceCompaction < MinInterval || m_sinceCompaction / 16 < core.unappliedCount()) return;
    // treeWithLogApplied() would apply the long transaction without time slicing.
    if (replication.hasUnappliedLongTxn()) return;
    m_sinceCompaction = 0;
    m_speculative = core.treeWithLogApplied();
}

// --- Requests ------------------------------------------------------------------------------------------------------

void LeaderProcessor::onRequest(NodeId from, zab::Request&& request, ZabContext& ctx) {
    mustQueueRequests() ? enqueue(from, std::move(request), ctx) : process(from, std::move(request), ctx);
}

void LeaderProcessor::onRevalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx) {
    if (!mustQueueRequests()) return revalidate(from, m, ctx);
    ctx.sessions.tracker().touch(m.session, m.timeoutMs, ctx.now);
    enqueue(from, m, ctx);
}

/// Reports whether the session is alive. If so, restarts its timeout and makes `from` its owner.
void LeaderProcessor::revalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx) {
    SessionTracker& tracker = ctx.sessions.tracker();
    // For the leader's own clients, ZabReplication::resumeSession() replies.
    if (from == ctx.config.peer.self) return tracker.setOwner(m.session, from);
    ++ctx.statistics.revalidationCount;
    const bool isValid = tracker.touch(m.session, m.timeoutMs, ctx.now);
    if (isValid) tracker.setOwner(m.session, from);
    ctx.zab.send(from, zab::Revalidate{m.session, m.timeoutMs, isValid}, ctx);
}

void LeaderProcessor::enqueue(NodeId from, LeaderRequestQueue::Packet packet, ZabContext& ctx) {
    const zab::Leader* leader = ctx.zab.peer().asLeader();
    if (!leader) return;
    const auto* request = std::get_if<zab::Request>(&packet);
    const bool isLong = request && LongWrite::exceedsChangeLimit(*request, ctx.budget.changesPerSlice());
    m_queue.push({from, leader->connectionIdOf(from), std::move(packet), isLong});
}

void LeaderProcessor::process(NodeId from, zab::Request&& request, ZabContext& ctx) {
    const zab::Leader* leader = ctx.zab.peer().asLeader();
    // This server is stepping down, which will close the client's connection.
    if (!leader || !leader->canPropose()) return;
    if (std::holds_alternative<zab::SyncRequest>(request.op)) {
        const PendingSync sync{leader->lastProposedZxid(), from, leader->connectionIdOf(from)};
        // While a commit is being delivered, earlier syncs can still be pending even though no proposal is outstanding.
        // A new sync must not overtake them.
        if (leader->outstandingCount() == 0 && m_pendingSyncs.empty()) return completeSync(sync, ctx);
        return m_pendingSyncs.push_back(sync);
    }
    const SessionId session = request.session;
    const auto& write = std::get<tree::WriteRequest>(request.op);
    if (std::holds_alternative<tree::CreateSessionRequest>(write))
        return propose(session, request.cxid, tree::prepareTxn(m_speculative, {session, {}}, write), ctx);
    const auto error =
        checkSession(ctx.sessions.tracker(), session, from, std::holds_alternative<tree::CloseSessionRequest>(write));
    if (error != tree::ErrorCode::Ok) return propose(session, request.cxid, tree::ErrorTxn{error}, ctx);
    if (LongWrite::exceedsChangeLimit(request, ctx.budget.changesPerSlice()))
        return m_longWrite.startValidating(std::move(request));
    propose(session, request.cxid, prepare(request, write, ctx), ctx);
}

tree::TxnBody LeaderProcessor::prepare(const zab::Request& request, const tree::WriteRequest& write,
                                       const ZabContext& ctx) const {
    const auto* reconfig = std::get_if<tree::ReconfigRequest>(&write);
    if (reconfig && ctx.config.peer.reconfigEnabled && ctx.config.acceptsClientReconfig)
        return prepareReconfig(*reconfig, request.identities, m_speculative, ctx.zab.peer(), ctx.config);
    if (std::holds_alternative<tree::CloseSessionRequest>(write))
        return prepareClose(request.session, ctx.config.maxTxnBytes());
    return tree::prepareTxn(m_speculative, {request.session, request.identities}, write, ctx.config.validationOptions);
}

void LeaderProcessor::reconfigure(const Reconfigure& change, ZabContext& ctx) {
    const zab::Peer& peer = ctx.zab.peer();
    if (!peer.canPropose() || !peer.core().canReconfigure() || hasLongWrite()) return;
    tree::ReconfigRequest request;
    request.newMembers = tree::Data(change.members);
    request.fromVersion = static_cast<std::int64_t>(change.fromVersion);
    const tree::Identities superuser{{std::string(tree::SuperuserScheme), {}}};
    tree::TxnBody body = prepareReconfig(request, superuser, m_speculative, peer, ctx.config);
    const auto* txn = std::get_if<tree::ReconfigTxn>(&body);
    if (!txn) return;
    const NodeSet members = zab::parseEnsemble(*txn->configText)->membership.allMembers();
    const NodeSet joining = members.without(peer.core().membership().allMembers());
    if (joining.without(peer.asLeader()->syncedLearners()).empty()) propose({}, 0, std::move(body), ctx);
}

/// Builds a closeSession transaction. If the list of ephemeral znodes is too long to propose, it is omitted, and each
/// replica finds the session's ephemeral znodes itself.
tree::TxnBody LeaderProcessor::prepareClose(SessionId session, std::size_t maxTxnBytes) const {
    std::size_t bytes = 0;
    m_speculative.forEachEphemeral(session, {}, [&](const std::string& path) {
        bytes += sizeof(std::int32_t) + path.size();
        return bytes <= maxTxnBytes;
    });
    if (bytes > maxTxnBytes) return tree::CloseSessionTxn{};
    return tree::prepareTxn(m_speculative, {session, {}}, tree::CloseSessionRequest{});
}

void LeaderProcessor::propose(SessionId session, std::int32_t cxid, tree::TxnBody body, ZabContext& ctx) {
    const auto txn = std::make_shared<tree::Txn>();
    txn->session = session;
    txn->cxid = cxid;
    txn->zxid = ctx.zab.peer().asLeader()->nextZxid();
    txn->timeMs = ctx.wallMs();
    if (QS_MUTANT(TimeOfAddress))
        txn->timeMs += static_cast<std::int64_t>(reinterpret_cast<std::uintptr_t>(txn.get()) >> 4U & 63U);
    txn->body = std::move(body);
    const auto encodedSize = [&] {
        m_encoded.clear();
        codec::writeTxn(m_encoded, *txn);
        return m_encoded.bytes().size();
    };
    std::size_t size = encodedSize();
    if (size + codec::DigestBytes > ctx.config.maxTxnBytes() && !QS_MUTANT(TooLongIsProposed)) {
        // Learners reject oversized transactions. A closeSession must not fail, so if it is too large, its list of
        // ephemeral znodes is omitted.
        const bool closes = std::holds_alternative<tree::CloseSessionTxn>(txn->body);
        txn->body = closes ? tree::TxnBody(tree::CloseSessionTxn{}) : tree::ErrorTxn{tree::ErrorCode::MarshallingError};
        m_encoded.take();  // Frees the oversized buffer.
        size = encodedSize();
    }
    if (m_speculative.exceedsBudget(*txn, ctx.budget.changesPerSlice()))
        return m_longWrite.startApplying(m_speculative, txn, size);
    broadcast(txn, size, m_speculative.apply(*txn), ctx);
}

/// Passes the transaction to the ZAB peer for broadcast. The transaction must be the last one applied to m_speculative.
/// `size` is its size in bytes, excluding the digest.
void LeaderProcessor::broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size,
                                const tree::ApplyOutcome& outcome, ZabContext& ctx) {
    // An error transaction carries no digest (zookeeper-protocol.md 5.1).
    if (!std::holds_alternative<tree::ErrorTxn>(txn->body)) {
        txn->treeDigest = m_speculative.digest();
        size += codec::DigestBytes;
    }
    ctx.budget.charge(WorkBudget::ChangeCost * (1 + outcome.changes.size()) + size);
    ctx.statistics.proposalSizes.add(size);
    ctx.zab.feed(zab::Propose{txn}, ctx);
    if (QS_MUTANT(AnswersBeforeCommit))
        ctx.writePath.onCommitted(ctx.sessions.connectionOf(txn->session), txn, outcome, ctx);
}

void LeaderProcessor::onDelivered(ZabContext& ctx) {
    while (!m_pendingSyncs.empty() && m_pendingSyncs.front().after <= ctx.zab.appliedZxid()) {
        const PendingSync sync = m_pendingSyncs.front();
        m_pendingSyncs.pop_front();
        completeSync(sync, ctx);
    }
    if (ctx.zab.isLeader()) compactSpeculativeTree(ctx.zab);
}

/// Replies to a sync. The reply is dropped if the learner has reconnected, because it would complete a different sync
/// on the new connection.
void LeaderProcessor::completeSync(const PendingSync& sync, ZabContext& ctx) {
    if (sync.from == ctx.config.peer.self) return ctx.writePath.onSyncReply(ctx);
    const zab::Leader* leader = ctx.zab.peer().asLeader();
    const bool linked = leader && leader->connectionIdOf(sync.from) == sync.link;
    if (linked || QS_MUTANT(SyncOutlivesLink)) ctx.zab.send(sync.from, zab::Sync{}, ctx);
}

// --- Deferred work -------------------------------------------------------------------------------------------------

void LeaderProcessor::runDeferredWork(ZabContext& ctx) {
    if (hasLongWrite()) return continueLongWrite(ctx);
    continueScan(ctx);
    drainExpired(ctx);
    drainQueue(ctx);
}

void LeaderProcessor::continueLongWrite(ZabContext& ctx) {
    if (!ctx.zab.peer().canPropose()) {
        m_longWrite = {};
        return;
    }
    LongWrite::SliceResult done =
        m_longWrite.advance(m_speculative, ctx.config.validationOptions, ctx.budget.changesPerSlice());
    std::visit(overload{[](std::monostate) {},
                        [&](LongWrite::ValidatedWrite& v) { propose(v.session, v.cxid, std::move(v.body), ctx); },
                        [&](const LongWrite::AppliedWrite& a) { broadcast(a.txn, a.size, a.outcome, ctx); }},
               done);
}

void LeaderProcessor::drainQueue(ZabContext& ctx) {
    while (!m_queue.empty() && !hasLongWrite() && !ctx.budget.isExhausted()) {
        LeaderRequestQueue::Entry next = m_queue.pop();
        ctx.budget.charge(WorkBudget::ChangeCost);
        const zab::Leader* leader = ctx.zab.peer().asLeader();
        if (!leader || leader->connectionIdOf(next.from) != next.connection) continue;
        std::visit(overload{[&](zab::Request& m) { process(next.from, std::move(m), ctx); },
                            [&](const zab::Revalidate& m) { revalidate(next.from, m, ctx); }},
                   next.packet);
    }
}

void LeaderProcessor::closeSessions(const std::vector<SessionId>& expired, ZabContext& ctx) {
    if (!ctx.zab.peer().canPropose()) return;

    // The trace shows when the decision was made, even if the proposal has to wait for a later time slice. (S-20)
    for (const SessionId session : expired) {
        ++ctx.statistics.staleSessionsExpired;
        ctx.emitEvent(trace::SessionExpired{session});
        m_expired.push_back(session);
    }
    drainExpired(ctx);
}

void LeaderProcessor::drainExpired(ZabContext& ctx) {
    while (!m_expired.empty() && !hasLongWrite() && !ctx.budget.isExhausted()) {
        const SessionId session = m_expired.front();
        m_expired.pop_front();
        if (!ctx.zab.peer().canPropose()) continue;
        propose(session, 0, prepareClose(session, ctx.config.maxTxnBytes()), ctx);
    }
}

void LeaderProcessor::onContainerTick(ZabContext& ctx) {
    if (!ctx.zab.peer().canPropose()) return;
    ctx.out.push_back(zab::SetTimer{trace::TimerKind::ContainerTick, ctx.config.containerCheckInterval});
    if (!m_scan) m_scan = Scan{{}, ctx.config.maxContainersPerCheck};
    continueScan(ctx);
}

/// Deletes containers that have lost their last child, and expired TTL znodes. Scans the speculative tree, because
/// outstanding proposals may still commit. Unlike in ZooKeeper, a new leader gives each TTL znode its full TTL, because
/// the previous leader's clock may have been behind.
void LeaderProcessor::continueScan(ZabContext& ctx) {
    if (!m_scan || hasLongWrite()) return;
    auto found = m_speculative.findExpired(ctx.wallMs(), m_scan->nextPath, ctx.budget.changesPerSlice() / 2);
    found.paths.resize(std::min(found.paths.size(), m_scan->deletionsLeft));
    *m_scan = {std::move(found.resumePath), m_scan->deletionsLeft - found.paths.size()};
    if (m_scan->nextPath.empty() || m_scan->deletionsLeft == 0) m_scan.reset();
    const std::int64_t uptimeMs = (ctx.now - m_startedAt).ms();
    for (const std::string& path : found.paths) {
        if (!ctx.zab.peer().canPropose()) return;
        const tree::Znode* znode = m_speculative.find(path);
        if (znode && znode->kind == tree::ZnodeKind::Ttl && uptimeMs <= znode->ttlMs()) continue;
        tree::TxnBody body = tree::prepareTxn(m_speculative, {}, tree::DeleteContainerRequest{path});
        if (!std::holds_alternative<tree::ErrorTxn>(body)) propose({}, 0, std::move(body), ctx);
    }
}

void LeaderProcessor::stop() {
    *this = {};
}

}  // namespace qs::replica
