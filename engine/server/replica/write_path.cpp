#include "engine/server/replica/write_path.h"

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/read_path.h"
#include "engine/server/replica/replication.h"
#include "engine/server/replica/session_manager.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::replica {

using tree::ErrorCode;

namespace {

/// Returns the results of a multi in request order. If one part failed, all are reported as errors.
std::vector<codec::ReplyBody::Part> resultsOf(const tree::MultiRequest& request, const tree::TxnPtr& txn,
                                              const tree::ApplyOutcome& outcome) {
    const auto* multi = std::get_if<tree::MultiTxn>(&txn->body);
    const bool failed = multi && multi->hasFailed();
    std::vector<codec::ReplyBody::Part> out(std::min(outcome.partOutcomes.size(), request.parts.size()));
    for (std::size_t i = 0; i < out.size(); ++i) {
        out[i].opcode = codec::resultOpcodeOf(request.parts[i]);
        out[i].error = outcome.partOutcomes[i].code;
        out[i].failed = failed;
        out[i].body.path = outcome.partOutcomes[i].path;
        out[i].body.stat = outcome.partOutcomes[i].stat;
    }
    return out;
}

bool isSequential(const tree::CreateRequest& request) {
    using enum tree::CreateMode;
    const auto mode = static_cast<tree::CreateMode>(request.flags);
    return mode == PersistentSequential || mode == EphemeralSequential || mode == PersistentSequentialTtl;
}

/// Returns false if `change`, which is a transaction body or an operation of a multi, differs from `request` in its
/// type or path. An error names neither, so it can result from any request.
template <typename Change, typename Request>
bool canResultFrom(const Change& change, const Request& request) {
    using namespace tree;
    const auto matches =
        overload{[](const CreateTxn& t, const CreateRequest& r) {
                     return isSequential(r) ? t.path.starts_with(r.path) : t.path == r.path;
                 },
                 [](const DeleteTxn& t, const DeleteRequest& r) { return t.path == r.path; },
                 [](const SetDataTxn& t, const SetDataRequest& r) { return t.path == r.path; },
                 [](const SetAclTxn& t, const SetAclRequest& r) { return t.path == r.path; },
                 [](const CheckTxn& t, const CheckRequest& r) { return t.path == r.path; },
                 [](const MultiTxn& t, const MultiRequest& r) {
                     return std::ranges::equal(t.parts, r.parts, canResultFrom<TxnPart, MultiRequest::Part>);
                 },
                 [](const CloseSessionTxn&, const CloseSessionRequest&) { return true; },
                 [](const ReconfigTxn&, const ReconfigRequest&) { return true; },
                 []<typename T>(const T&, const auto&) { return std::is_same_v<T, ErrorTxn>; }};
    return std::visit(matches, change, request);
}

std::size_t largeBytesOf(const PendingRequest& request) {
    return request.isLargeWrite && !request.isHeld ? request.outstandingBytes : 0;
}

}  // namespace

std::size_t forwardingCost(const protocols::ForwardedOp& op, const tree::Identities& identities) {
    const auto* write = std::get_if<tree::WriteRequest>(&op);
    std::size_t bytes = write ? tree::estimateExtraCost(*write, identities) : 0;
    for (const tree::Identity& each : identities)
        bytes += each.id.size();
    return bytes;
}

// --- Admission -----------------------------------------------------------------------------------------------------

/// A large write can grow tenfold when decoded, so large writes wait while too many writes are in flight. A small write
/// waits only if it is the first on its connection and closed connections have left too many writes in flight.
/// Otherwise, a client that keeps reconnecting could accumulate any number of in-flight writes.
bool WritePath::mustDelay(const ClientConnection& c, std::string_view payload, const WorkBudget& budget) const {
    const bool congested = budget.isLargeFrame(payload.size())
                               ? !m_delayed.empty() || isFull(budget)
                               : !c.hasWritten && budget.exceedsBacklogLimit(m_orphanedBytes);
    if (!congested || c.stage != ClientConnection::Stage::Established) return false;
    codec::JuteReader header(payload);
    header.readInt32();  // the xid
    return codec::isWriteOpcode(header.readInt32());
}

void WritePath::admitNextDelayedWrite(StepContext& ctx) {
    const auto [id, payload] = std::move(m_delayed.front());
    m_delayed.pop_front();
    ClientConnection& c = ctx.connections.at(id);
    ctx.connections.unpark(c);
    ctx.connections.onFrame(c, payload, ctx);
}

void WritePath::countInFlight(ClientConnection& c, const PendingRequest& request) {
    if (request.isWrite()) ++c.writesInFlight;
    m_largeBytes += largeBytesOf(request);
}

std::size_t WritePath::onDisconnected(const ClientConnection& c, StepContext& ctx) {
    // Drop the closed connection's queued writes. Otherwise they would escape the per-connection limits.
    if (c.writesInFlight > 0) ctx.replication.dropQueuedWrites(c.session);
    if (c.isParked) m_delayed.remove_if([&c](const auto& each) { return each.first == c.id; });
    std::size_t orphanedBytes = 0;
    for (const PendingRequest& request : c.queue) {
        if (request.isWrite() && !request.isHeld && !request.isDone) orphanedBytes += request.outstandingBytes;
        m_largeBytes -= largeBytesOf(request);
    }
    return orphanedBytes;
}

void WritePath::trackOrphanedWrites(SessionId session, std::size_t bytes, StepContext& ctx) {
    // If the closed connection left only small writes in flight, do not track them with a sync. They cost no more than
    // the connection itself did.
    if (bytes <= ctx.budget.sliceWorkUnits() / 64 || !ctx.replication.isServing()) return;
    m_orphanedBytes += bytes;
    sendSync(session, {{}, std::nullopt, 0, bytes}, ctx);
}

void WritePath::stop() {
    m_syncs.clear();
    m_orphanedBytes = 0;
}

// --- Forwarding ----------------------------------------------------------------------------------------------------

void WritePath::forwardLastRequest(ClientConnection& c, protocols::ForwardedOp&& op, std::size_t frameSize,
                                   StepContext& ctx) {
    PendingRequest& last = c.queue.back();
    c.hasWritten = c.hasWritten || last.isWrite();
    last.isLargeWrite = last.isWrite() && ctx.budget.isLargeFrame(frameSize);
    last.isHeld = !c.heldRequests.empty() || ctx.budget.exceedsReadWorkLimit(c.queuedReadWork);
    protocols::Request request{c.session, last.frame.xid, std::move(op), c.identities};
    if (last.isHeld) return c.heldRequests.push_back(std::move(request));
    countInFlight(c, last);
    forward(c.id, std::move(request), ctx);
}

void WritePath::forwardHeldRequests(ClientConnection& c, StepContext& ctx) {
    const ConnectionId id = c.id;
    std::list<protocols::Request>
        released;  // A separate list, because forwarding can reenter and change the connection.
    std::size_t work = 0;
    for (auto it = c.queue.begin(); it != c.queue.end() && !ctx.budget.exceedsReadWorkLimit(work); ++it) {
        // Estimate the cost of each read again, because its znodes may have grown since it was queued.
        const std::size_t estimate = it->isForwarded ? 0 : ReadPath::estimateWork(it->frame.request, ctx);
        c.queuedReadWork = c.queuedReadWork - std::exchange(it->estimatedWorkUnits, estimate) + estimate;
        work += estimate;
        if (!std::exchange(it->isHeld, false)) continue;
        released.splice(released.end(), c.heldRequests, c.heldRequests.begin());
        countInFlight(c, *it);
    }
    for (protocols::Request& request : released)
        if (ctx.connections.find(id)) forward(id, std::move(request), ctx);
}

void WritePath::forward(ConnectionId id, protocols::Request&& request, StepContext& ctx) {
    if (std::holds_alternative<protocols::SyncRequest>(request.op)) m_syncs.push_back({id, request.cxid});
    ctx.replication.submit(std::move(request), ctx);
}

void WritePath::sendSync(SessionId session, const OutstandingSync& sync, StepContext& ctx) {
    m_syncs.push_back(sync);
    ctx.replication.submit({session, 0, protocols::SyncRequest{}, {}}, ctx);
}

void WritePath::sendBarrier(ClientConnection& c, StepContext& ctx) {
    c.awaitsSyncBarrier = true;
    sendSync(c.session, {c.id, std::nullopt}, ctx);
}

void WritePath::rejectLastRequest(ClientConnection& c, StepContext& ctx) {
    const ConnectionId id = c.id;
    const SessionId session = c.session;
    PendingRequest& last = c.queue.back();
    const bool closes = std::holds_alternative<tree::CloseSessionRequest>(last.frame.request);
    last.isDone = true;
    last.error = closes ? ErrorCode::Ok : ErrorCode::NotReadOnly;
    last.zxid = ctx.replication.servedZxid();
    last.reply = codec::encodeReply({last.frame.xid, last.zxid, last.error}, last.frame.opcode, {});
    if (last.isWrite()) ++c.writesInFlight;
    ctx.connections.processQueue(id, ctx);
    if (!closes) return;
    ctx.sessions.removeLocalSession(session);
    ctx.connections.close(id, makeText<Phrase::SessionEnded>(), ctx);
}

// --- Results -------------------------------------------------------------------------------------------------------

void WritePath::onCommitted(ConnectionId id, const tree::TxnPtr& txn, const tree::ApplyOutcome& outcome,
                            StepContext& ctx) {
    ClientConnection* c = ctx.connections.find(id);
    if (!c || (c->awaitsSyncBarrier && !QS_MUTANT(AnswersByXid))) return;
    const auto write = std::ranges::find_if(c->queue, [](const PendingRequest& r) { return r.isWrite() && !r.isDone; });
    if (write == c->queue.end() || write->frame.xid != txn->cxid) return;
    // A client that restarts its xids can have the same xid in flight through another server.
    const bool isOtherWrite = !canResultFrom(txn->body, write->frame.request) && !QS_MUTANT(AnswersByXid);
    if (isOtherWrite || outcome.code == ErrorCode::SessionMoved) return probe(*c, *write, ctx);
    if (c->dropsNextResponse && outcome.code == ErrorCode::Ok &&
        !std::holds_alternative<tree::CloseSessionTxn>(txn->body))
        return ctx.connections.close(id, makeText<Phrase::ResponseDropped>(), ctx);
    codec::ReplyBody body;
    body.path = outcome.path;
    body.stat = outcome.stat;
    if (const auto* reconfig = std::get_if<tree::ReconfigTxn>(&txn->body)) body.data = reconfig->configText;
    if (const auto* multi = std::get_if<tree::MultiRequest>(&write->frame.request))
        body.parts = resultsOf(*multi, txn, outcome);
    write->isDone = true;
    const Zxid zxid = QS_MUTANT(AnswersEarlierZxid) ? Zxid{txn->zxid.value - 1} : txn->zxid;
    write->setReply({write->frame.xid, zxid, outcome.code}, body);
    ctx.connections.processQueue(id, ctx);
}

/// Handles a doubtful outcome of `write`, such as SessionMoved. Either the session has moved away from this server, or
/// the outcome belongs to a late write from its previous server. A sync distinguishes the two cases. In the second
/// case, the real outcome of `write` is delivered before the sync returns.
void WritePath::probe(const ClientConnection& c, PendingRequest& write, StepContext& ctx) {
    write.probeId = ++m_lastProbe;
    sendSync(c.session, {c.id, std::nullopt, write.probeId}, ctx);
}

void WritePath::onSyncReply(StepContext& ctx) {
    if (m_syncs.empty()) return;
    const OutstandingSync sync = m_syncs.front();
    m_syncs.pop_front();
    m_orphanedBytes -= sync.orphanedBytes;
    ClientConnection* c = ctx.connections.find(sync.connection);
    if (!c) return;
    if (sync.probe != 0) {
        if (std::ranges::any_of(c->queue,
                                [&](const PendingRequest& r) { return r.probeId == sync.probe && !r.isDone; }))
            ctx.connections.close(c->id, makeText<Phrase::SessionMoved>(), ctx);
    } else if (!sync.xid) {
        c->awaitsSyncBarrier = false;
    } else {
        const auto request = std::ranges::find_if(c->queue, [&](const PendingRequest& r) {
            return r.awaitsLeader() && !r.isWrite() && r.frame.xid == *sync.xid;
        });
        if (request != c->queue.end()) request->isDone = true;
        ctx.connections.processQueue(c->id, ctx);
    }
}

void WritePath::completeFirstRequest(ClientConnection& c, StepContext& ctx) {
    PendingRequest& first = c.queue.front();
    if (first.isWrite()) --c.writesInFlight;
    m_largeBytes -= largeBytesOf(first);
    if (!first.reply.empty()) return;
    // Build the reply to a sync only when it is sent. An earlier read may have been delayed, and the zxids in a
    // connection's replies must not decrease.
    codec::ReplyBody body;
    body.path = std::get<codec::SyncRequest>(first.frame.request).path;
    first.setReply({first.frame.xid, ctx.replication.servedZxid(), ErrorCode::Ok}, body);
}

}  // namespace qs::replica
