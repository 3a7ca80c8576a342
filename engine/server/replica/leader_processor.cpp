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

/// The session and cxid of a transaction that no client has requested.
constexpr SessionId NoSession{};
constexpr std::int32_t NoCxid = 0;

/// Checks that the session may write through server `from` (zookeeper-protocol.md 7.2). Returns SessionExpired,
/// SessionMoved or Ok.
tree::ErrorCode checkSession(const SessionTracker& tracker, SessionId session, NodeId from) {
    // A write behind the session's closeSession could create an ephemeral znode that nobody would ever delete.
    bool isActive = tracker.isActive(session);
    if (QS_MUTANT(ClosedSessionWrites)) isActive = true;
    if (!isActive) return tree::ErrorCode::SessionExpired;

    // A late write from the client's previous server could be applied after its newer writes, which would violate the
    // FIFO client order (Hunt 2.3).
    const NodeId owner = tracker.owner(session);
    const bool hasMoved = owner && owner != from;
    if (hasMoved) return tree::ErrorCode::SessionMoved;

    return tree::ErrorCode::Ok;
}

/// The mutant TimeOfAddress.
std::int64_t noiseFromAddress(const void* address) {
    return static_cast<std::int64_t>(reinterpret_cast<std::uintptr_t>(address) >> 4U & 63U);
}

}  // namespace

/// At the start of an epoch, nothing is outstanding, so the speculative tree equals the committed one.
void LeaderProcessor::start(ZabContext& ctx) {
    m_startedAt = ctx.now;
    m_speculative = ctx.zab.tree();
    m_sinceCompaction = 0;

    ctx.statistics.proposalSizes = {};
    ctx.out.push_back(zab::SetTimer{trace::TimerKind::ContainerTick, ctx.config.containerCheckInterval});
}

void LeaderProcessor::stop() {
    *this = {};
}

// --- Requests ------------------------------------------------------------------------------------------------------

void LeaderProcessor::onRequest(NodeId from, zab::Request&& request, ZabContext& ctx) {
    if (mustQueueRequests()) return enqueue(from, std::move(request), ctx);
    process(from, std::move(request), ctx);
}

void LeaderProcessor::onRevalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx) {
    if (!mustQueueRequests()) return revalidate(from, m, ctx);

    // The client is alive, so its session must not expire while the packet waits in the queue.
    ctx.sessions.tracker().touch(m.session, m.timeoutMs, ctx.now);
    enqueue(from, m, ctx);
}

/// Reports whether the session is alive. If so, restarts its timeout and makes `from` its owner. Writes through any
/// other server fail from then on (zookeeper-protocol.md 9.9).
void LeaderProcessor::revalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx) {
    SessionTracker& tracker = ctx.sessions.tracker();

    // For the leader's own clients, ZabReplication::resumeSessionOnLeader() does the rest.
    if (from == ctx.config.peer.self) return tracker.setOwner(m.session, from);

    ++ctx.statistics.revalidationCount;
    const bool isAlive = tracker.touch(m.session, m.timeoutMs, ctx.now);
    if (isAlive) tracker.setOwner(m.session, from);
    ctx.zab.send(from, zab::Revalidate{m.session, m.timeoutMs, isAlive}, ctx);
}

/// Queues a packet until the long write before it is proposed.
void LeaderProcessor::enqueue(NodeId from, LeaderRequestQueue::Packet packet, ZabContext& ctx) {
    const zab::Leader* leader = ctx.zab.peer().asLeader();
    if (!leader) return;

    const auto* request = std::get_if<zab::Request>(&packet);
    const bool isLong = request && LongWrite::exceedsChangeLimit(*request, ctx.budget.changesPerSlice());
    m_queue.push(
        {.from = from, .connection = leader->connectionIdOf(from), .packet = std::move(packet), .isLongWrite = isLong});
}

void LeaderProcessor::process(NodeId from, zab::Request&& request, ZabContext& ctx) {
    // This server may be stepping down, which will close the client's connection.
    const zab::Leader* leader = ctx.zab.peer().asLeader();
    if (!leader || !leader->canPropose()) return;

    // A sync creates no transaction (zookeeper-protocol.md 3.7).
    if (std::holds_alternative<zab::SyncRequest>(request.op)) return m_pendingSyncs.add(from, *leader, ctx);
    processWrite(from, std::move(request), ctx);
}

/// Proposes one transaction for the write. A rejected write becomes an error transaction, so that its result reaches
/// the client in order with the other results (zookeeper-protocol.md 9.2).
void LeaderProcessor::processWrite(NodeId from, zab::Request&& request, ZabContext& ctx) {
    const SessionId session = request.session;
    const auto& write = std::get<tree::WriteRequest>(request.op);

    // The session of a createSession does not exist yet, so there is nothing to check.
    if (std::holds_alternative<tree::CreateSessionRequest>(write))
        return propose(session, request.cxid, tree::prepareTxn(m_speculative, {session, {}}, write), ctx);

    SessionTracker& tracker = ctx.sessions.tracker();
    const tree::ErrorCode error = checkSession(tracker, session, from);
    if (error != tree::ErrorCode::Ok) return propose(session, request.cxid, tree::ErrorTxn{error}, ctx);

    // A session that is new, or new to this leader, gets its owner from its first write.
    tracker.setOwner(session, from);
    if (std::holds_alternative<tree::CloseSessionRequest>(write)) tracker.setClosing(session);

    const bool isLong = LongWrite::exceedsChangeLimit(request, ctx.budget.changesPerSlice());
    if (isLong) return m_longWrite.startValidating(std::move(request));
    propose(session, request.cxid, prepare(request, write, ctx), ctx);
}

/// Validates a write against the speculative tree. Returns the resulting changes, or an ErrorTxn.
tree::TxnBody LeaderProcessor::prepare(const zab::Request& request, const tree::WriteRequest& write,
                                       const ZabContext& ctx) const {
    if (const auto* reconfig = std::get_if<tree::ReconfigRequest>(&write)) {
        // If clients may not reconfigure the ensemble, tree::prepareTxn() rejects the request below.
        const bool isAllowed = ctx.config.peer.reconfigEnabled && ctx.config.acceptsClientReconfig;
        if (isAllowed) return prepareReconfig(*reconfig, request.identities, m_speculative, ctx.zab.peer(), ctx.config);
    }
    if (std::holds_alternative<tree::CloseSessionRequest>(write))
        return prepareClose(request.session, ctx.config.maxTxnBytes());

    return tree::prepareTxn(m_speculative, {request.session, request.identities}, write, ctx.config.validationOptions);
}

/// Builds a closeSession transaction, which lists the ephemeral znodes that it deletes.
tree::TxnBody LeaderProcessor::prepareClose(SessionId session, std::size_t maxTxnBytes) const {
    std::size_t listBytes = 0;
    m_speculative.forEachEphemeral(session, {}, [&](const std::string& path) {
        listBytes += sizeof(std::int32_t) + path.size();  // A string is encoded as its length and its bytes.
        return listBytes <= maxTxnBytes;
    });

    // A list that is too long to propose is omitted. Each replica then finds the session's ephemeral znodes itself.
    if (listBytes > maxTxnBytes) return tree::CloseSessionTxn{};
    return tree::prepareTxn(m_speculative, {session, {}}, tree::CloseSessionRequest{});
}

/// Proposes the configuration that the driver asks for, or does nothing if that is not possible yet.
void LeaderProcessor::reconfigure(const Reconfigure& change, ZabContext& ctx) {
    const zab::Peer& peer = ctx.zab.peer();
    if (!peer.canPropose() || !peer.core().canReconfigure()) return;
    if (hasLongWrite()) return;

    tree::ReconfigRequest request;
    request.newMembers = tree::Data(change.members);
    request.fromVersion = static_cast<std::int64_t>(change.fromVersion);
    const tree::Identities superuser{{std::string(tree::SuperuserScheme), {}}};
    tree::TxnBody body = prepareReconfig(request, superuser, m_speculative, peer, ctx.config);

    // No client waits for an error transaction. The driver repeats its input instead.
    const auto* txn = std::get_if<tree::ReconfigTxn>(&body);
    if (!txn) return;

    // A member that has not caught up yet would count as a failed server from the start.
    const NodeSet newMembers = zab::parseEnsemble(*txn->configText)->membership.allMembers();
    const NodeSet joining = newMembers.without(peer.core().membership().allMembers());
    const NodeSet lagging = joining.without(peer.asLeader()->syncedLearners());
    if (!lagging.empty()) return;

    propose(NoSession, NoCxid, std::move(body), ctx);
}

// --- Proposals -----------------------------------------------------------------------------------------------------

/// Makes `body` the next transaction, applies it to the speculative tree and broadcasts it.
void LeaderProcessor::propose(SessionId session, std::int32_t cxid, tree::TxnBody body, ZabContext& ctx) {
    const auto txn = std::make_shared<tree::Txn>();
    txn->session = session;
    txn->cxid = cxid;
    txn->zxid = ctx.zab.peer().asLeader()->nextZxid();
    txn->body = std::move(body);

    // Only the leader reads its clock. If each server used its own, their znodes would get different timestamps.
    txn->timeMs = ctx.wallMs();
    if (QS_MUTANT(TimeOfAddress)) txn->timeMs += noiseFromAddress(txn.get());

    // Learners disconnect from every leader that sends an oversized transaction (zookeeper-protocol.md 9.22).
    std::size_t size = encodedSize(*txn);
    bool isOversized = size + codec::DigestBytes > ctx.config.maxTxnBytes();
    if (QS_MUTANT(TooLongIsProposed)) isOversized = false;
    if (isOversized) {
        shrinkOversized(*txn);
        size = encodedSize(*txn);
    }

    // continueLongWrite() broadcasts a long transaction after its last time slice.
    const bool isLong = m_speculative.exceedsBudget(*txn, ctx.budget.changesPerSlice());
    if (isLong) return m_longWrite.startApplying(m_speculative, txn, size);

    const tree::ApplyOutcome outcome = m_speculative.apply(*txn);
    broadcast(txn, size, outcome, ctx);
}

/// Returns the size of the transaction in bytes, excluding the digest.
std::size_t LeaderProcessor::encodedSize(const tree::Txn& txn) {
    m_encoded.clear();
    codec::writeTxn(m_encoded, txn);
    return m_encoded.bytes().size();
}

/// Turns an oversized transaction into an error. A closeSession must not fail, so it only loses its list of ephemeral
/// znodes.
void LeaderProcessor::shrinkOversized(tree::Txn& txn) {
    if (std::holds_alternative<tree::CloseSessionTxn>(txn.body)) {
        txn.body = tree::CloseSessionTxn{};
    } else {
        txn.body = tree::ErrorTxn{tree::ErrorCode::MarshallingError};
    }
    m_encoded.take();  // Frees the oversized buffer.
}

/// Passes the transaction to the ZAB peer for broadcast. The transaction must be the last one applied to m_speculative.
/// `size` is its size in bytes, excluding the digest.
void LeaderProcessor::broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size,
                                const tree::ApplyOutcome& outcome, ZabContext& ctx) {
    // The digest lets each server detect that its tree differs from the leader's. An error transaction carries none
    // (zookeeper-protocol.md 5.1).
    if (!std::holds_alternative<tree::ErrorTxn>(txn->body)) {
        txn->treeDigest = m_speculative.digest();
        size += codec::DigestBytes;
    }

    const std::size_t changeCount = 1 + outcome.changes.size();  // The transaction itself counts as one change.
    ctx.budget.charge(WorkBudget::ChangeCost * changeCount + size);
    ctx.statistics.proposalSizes.add(size);

    // The client gets its response only after the commit, because a proposal can still be lost with its leader.
    ctx.zab.feed(zab::Propose{txn}, ctx);
    if (QS_MUTANT(AnswersBeforeCommit))
        ctx.writePath.onCommitted(ctx.sessions.connectionOf(txn->session), txn, outcome, ctx);
}

void LeaderProcessor::onDelivered(ZabContext& ctx) {
    m_pendingSyncs.answerDelivered(ctx);
    if (ctx.zab.isLeader()) compactSpeculativeTree(ctx.zab);
}

/// Applying a transaction to both the speculative and the committed tree stores its znodes twice. This function
/// occasionally rebuilds the speculative tree so that the two trees share memory again.
void LeaderProcessor::compactSpeculativeTree(const ZabReplication& replication) {
    constexpr std::size_t MinTxnsBetweenRebuilds = 64;
    ++m_sinceCompaction;
    if (m_sinceCompaction < MinTxnsBetweenRebuilds) return;

    // A rebuild applies all outstanding proposals again. That must remain a small part of the leader's work.
    constexpr std::size_t MinTxnsPerReappliedTxn = 16;
    const zab::Core& core = replication.peer().core();
    if (m_sinceCompaction / MinTxnsPerReappliedTxn < core.unappliedCount()) return;

    // treeWithLogApplied() would apply a long transaction without time slicing.
    if (replication.hasUnappliedLongTxn()) return;

    m_sinceCompaction = 0;
    m_speculative = core.treeWithLogApplied();
}

// --- Deferred work -------------------------------------------------------------------------------------------------

void LeaderProcessor::runDeferredWork(ZabContext& ctx) {
    // Any other proposal would change the speculative tree on which the long write depends.
    if (hasLongWrite()) return continueLongWrite(ctx);

    continueScan(ctx);
    drainExpired(ctx);
    drainQueue(ctx);
}

/// Runs one time slice of the long write, and passes the write on if that completes a stage.
void LeaderProcessor::continueLongWrite(ZabContext& ctx) {
    // This server is stepping down, which will close the client's connection.
    if (!ctx.zab.peer().canPropose()) {
        m_longWrite = {};
        return;
    }

    LongWrite::SliceResult result =
        m_longWrite.advance(m_speculative, ctx.config.validationOptions, ctx.budget.changesPerSlice());
    const overload passOn{
        [](LongWrite::Unfinished) {},
        [&](LongWrite::ValidatedWrite& write) { propose(write.session, write.cxid, std::move(write.body), ctx); },
        [&](const LongWrite::AppliedWrite& write) { broadcast(write.txn, write.size, write.outcome, ctx); },
    };
    std::visit(passOn, result);
}

/// Handles the packets that have waited for a long write.
void LeaderProcessor::drainQueue(ZabContext& ctx) {
    while (!m_queue.empty() && canContinueSlice(ctx.budget)) {
        LeaderRequestQueue::Entry next = m_queue.pop();
        ctx.budget.charge(WorkBudget::ChangeCost);

        // A learner that has reconnected no longer expects a result, and would take it for that of another request.
        const zab::Leader* leader = ctx.zab.peer().asLeader();
        const bool isSameConnection = leader && leader->connectionIdOf(next.from) == next.connection;
        if (!isSameConnection) continue;

        const overload handle{
            [&](zab::Request& m) { process(next.from, std::move(m), ctx); },
            [&](const zab::Revalidate& m) { revalidate(next.from, m, ctx); },
        };
        std::visit(handle, next.packet);
    }
}

/// An expiry is a transaction, so that all servers delete the session's ephemeral znodes at the same zxid
/// (zookeeper-protocol.md 7.2).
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

/// Proposes closeSession for as many expired sessions as the time slice allows.
void LeaderProcessor::drainExpired(ZabContext& ctx) {
    while (!m_expired.empty() && canContinueSlice(ctx.budget)) {
        const SessionId session = m_expired.front();
        m_expired.pop_front();

        // If this server is stepping down, the next leader will expire the session.
        if (!ctx.zab.peer().canPropose()) continue;
        propose(session, NoCxid, prepareClose(session, ctx.config.maxTxnBytes()), ctx);
    }
}

void LeaderProcessor::onContainerTick(ZabContext& ctx) {
    if (!ctx.zab.peer().canPropose()) return;
    ctx.out.push_back(zab::SetTimer{trace::TimerKind::ContainerTick, ctx.config.containerCheckInterval});

    if (!m_scan) m_scan.emplace(ctx.config.maxContainersPerCheck);
    continueScan(ctx);
}

/// Proposes the deletion of the expired containers and TTL znodes that one time slice of the scan finds.
void LeaderProcessor::continueScan(ZabContext& ctx) {
    if (!m_scan || hasLongWrite()) return;

    // The committed tree would not show that an outstanding proposal adds a child or renews a TTL.
    constexpr std::size_t ChangesPerDeletion = 2;  // See broadcast().
    const std::size_t maxCandidates = ctx.budget.changesPerSlice() / ChangesPerDeletion;
    const std::vector<std::string> expired = m_scan->advance(m_speculative, ctx.wallMs(), maxCandidates);
    if (m_scan->isDone()) m_scan.reset();

    const VirtualTime leadingFor = ctx.now - m_startedAt;
    for (const std::string& path : expired) {
        // Each proposal can make this server step down.
        if (!ctx.zab.peer().canPropose()) return;

        const tree::Znode* znode = m_speculative.find(path);
        if (znode && isProtectedByNewLeader(*znode, leadingFor)) continue;

        tree::TxnBody body = tree::prepareTxn(m_speculative, {}, tree::DeleteContainerRequest{path});
        if (std::holds_alternative<tree::ErrorTxn>(body)) continue;
        propose(NoSession, NoCxid, std::move(body), ctx);
    }
}

}  // namespace qs::replica
