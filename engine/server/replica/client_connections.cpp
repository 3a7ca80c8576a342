#include "engine/server/replica/client_connections.h"

#include <utility>

#include "engine/base/phrases.h"
#include "engine/server/replica/access_control.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/read_path.h"
#include "engine/server/replica/replication.h"
#include "engine/server/replica/request_tracing.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/watch_manager.h"
#include "engine/server/replica/write_path.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::replica {

using tree::ErrorCode;
using Stage = ClientConnection::Stage;

namespace {

/// Returns the operation name for the statistics. A rejected write other than a multi has no name, because ZooKeeper
/// 3.8 converts the write to an error before recording its name.
const char* operationNameOf(const PendingRequest& r) {
    const bool rejected = r.isForwarded && r.error != ErrorCode::Ok;
    return rejected && !std::holds_alternative<tree::MultiRequest>(r.frame.request) ? NoOperationName
                                                                                    : operationName(r.frame.opcode);
}

/// A TLS connection starts with a handshake record (22) of major version 3. As a length prefix, that exceeds 350 MB.
bool startsTlsHandshake(std::string_view bytes) {
    return bytes.starts_with("\x16\x03");
}

}  // namespace

void PendingRequest::setReply(const codec::ReplyHeader& header, const codec::ReplyBody& body) {
    error = header.error;
    zxid = header.zxid;
    reply = codec::encodeReply(header, frame.opcode, body);
    contentHash = isTraced && error == ErrorCode::Ok ? codec::contentHash(frame.opcode, body) : 0;
}

const ClientConnection* ClientConnections::find(ConnectionId id) const {
    const auto it = m_connections.find(id);
    return it == m_connections.end() ? nullptr : &it->second;
}

ClientConnection* ClientConnections::find(ConnectionId id) {
    return const_cast<ClientConnection*>(std::as_const(*this).find(id));
}

void ClientConnections::resetStatistics() {
    for (auto& [id, c] : m_connections)
        c.statistics = {};
}

void ClientConnections::open(const ClientOpened& opened, StepContext& ctx) {
    ClientConnection& c = m_connections[opened.connection];
    c.id = opened.connection;
    c.address = opened.address;
    c.port = opened.port;
    c.frameReader = codec::FrameReader(ctx.config.maxFrameBytes);
    c.openedAtMs = ctx.wallMs();
    c.lastReceivedAt = ctx.now;
    c.identities = {{"ip", opened.address}};
    ctx.emitEvent(trace::ClientConnected{c.id, opened.isExternal});
    if (ctx.config.validationOptions.skipAcl) ctx.emitEvent(trace::Authenticated{c.id, {}, tree::superuserHash()});
}

void ClientConnections::close(ConnectionId id, Text reason, StepContext& ctx) {
    if (!m_connections.contains(id)) return;
    ctx.out.push_back(ClientClose{id});
    remove(id, std::move(reason), ctx);
}

void ClientConnections::closeAll(const Text& reason, StepContext& ctx) {
    while (!m_connections.empty())
        close(m_connections.begin()->first, reason, ctx);
}

void ClientConnections::remove(ConnectionId id, Text reason, StepContext& ctx) {
    const ClientConnection* c = find(id);
    if (!c) return;
    const SessionId session = c->session;
    if (c->gate.isShut()) reason = c->gate.closeReason();
    m_outstanding -= c->queue.size();
    for (const PendingRequest& request : c->queue)
        m_outstandingBytes -= request.outstandingBytes;
    ctx.sessions.detach(*c);
    ctx.readPath.onDisconnected(*c);
    ctx.watches.onDisconnected(id, ctx.budget);
    const std::size_t orphanedBytes = ctx.writePath.onDisconnected(*c, ctx);
    m_connections.erase(id);
    ctx.emitEvent(trace::ClientDisconnected{id, session, {}}, std::move(reason));
    ctx.writePath.trackOrphanedWrites(session, orphanedBytes, ctx);
}

// --- Time slices ---------------------------------------------------------------------------------------------------

bool ClientConnections::mustYield(ClientConnection& c, const WorkBudget& budget) {
    if (!c.hasYielded && budget.isExhausted()) {
        c.hasYielded = true;
        m_yielded.push_back(c.id);
    }
    return c.hasYielded;
}

void ClientConnections::resume(ConnectionId id, StepContext& ctx) {
    ClientConnection* c = find(id);
    if (!c || c->isParked) return;
    c->hasYielded = false;
    processQueue(id, ctx);
    readFrames(id, ctx);
}

void ClientConnections::park(ClientConnection& c) {
    c.isParked = c.hasYielded = true;
    m_yielded.push_back(c.id);
}

void ClientConnections::unpark(ClientConnection& c) {
    c.isParked = false;
    m_yielded.push_back(c.id);
}

// --- Requests ------------------------------------------------------------------------------------------------------

void ClientConnections::receive(ConnectionId id, const std::string& bytes, StepContext& ctx) {
    ClientConnection* c = find(id);
    if (!c) return;
    c->lastReceivedAt = ctx.now;
    if (bytes.empty()) {
        if (c->stage == Stage::Established) ctx.sessions.touch(*c, ctx);
        return;
    }
    c->frameReader.feed(bytes);
    if (c->stage == Stage::New && startsTlsHandshake(c->frameReader.bufferedBytes())) {
        const Text reason("this server does not support TLS");
        ctx.emitEvent(trace::Notice{}, Text("refusing client " + c->address + ": " + reason.english));
        return close(id, reason, ctx);
    }
    if (c->stage == Stage::New && codec::isFourLetterWord(c->frameReader.bufferedBytes().substr(0, 4)))
        return ctx.adminCommands.handle(*c, ctx);
    readFrames(id, ctx);
}

void ClientConnections::readFrames(ConnectionId id, StepContext& ctx) {
    while (ClientConnection* c = find(id)) {
        if (c->stage == Stage::Opening || c->stage == Stage::Revalidating || mustYield(*c, ctx.budget)) return;
        if (c->gate.blocksRequests()) return;
        std::optional<std::string> payload = c->frameReader.next();
        if (c->frameReader.isBroken()) return close(id, makeText<Phrase::InvalidFrameLength>(), ctx);
        if (!payload) return;
        if (c->stage == Stage::Established && c->gate.hold(*payload, m_heldPattern)) return m_gated.push_back(id);
        if (ctx.writePath.mustDelay(*c, *payload, ctx.budget)) {
            ctx.writePath.delay(id, std::move(*payload));
            return park(*c);
        }
        if (!onFrame(*c, *payload, ctx)) return;
    }
}

void ClientConnections::admit(const AdmitRequest& admission, StepContext& ctx) {
    ClientConnection* c = find(admission.connection);
    const std::optional<std::string> payload = c ? c->gate.release(admission.lost) : std::nullopt;
    if (payload && onFrame(*c, *payload, ctx)) readFrames(admission.connection, ctx);
}

bool ClientConnections::passesEvent(ClientConnection& c, std::string_view path) {
    if (c.gate.shutsAtEvent(path)) m_gated.push_back(c.id);
    return !c.gate.isShut();
}

bool ClientConnections::onFrame(ClientConnection& c, const std::string& payload, StepContext& ctx) {
    constexpr std::size_t RequestCost = 512;
    ctx.budget.charge(RequestCost + payload.size());
    ctx.statistics.countReceived(c.statistics, codec::LengthPrefixBytes + payload.size());
    if (c.stage == Stage::New) {
        ctx.sessions.onConnectRequest(c, payload, ctx);
    } else if (auto frame = codec::decodeRequest(payload)) {
        enqueue(c, std::move(frame).value(), payload.size(), ctx);
    } else {
        close(c.id, frame.error().message(), ctx);
        return false;
    }
    return true;
}

void ClientConnections::enqueue(ClientConnection& c, codec::DecodedRequest&& frame, std::size_t frameSize,
                                StepContext& ctx) {
    const ConnectionId id = c.id;
    ctx.sessions.touch(c, ctx);
    auto op = protocols::forwardedOp(frame);
    const bool isTraced = shouldTrace(ctx.config.traceLevel, frame.request, op.has_value());
    if (isTraced) {
        ctx.emitEvent(trace::ClientCall{id, c.session, frame.xid, frame.opcode, {}}, tracedPathOf(frame.request));
    }
    if (c.gate.isShut()) return m_gated.push_back(id);
    // An auth request takes effect on arrival, because later writes are forwarded before the auth reply is sent. If
    // authentication fails, the request's scheme is cleared so that ReadPath later rejects it.
    const auto* auth = std::get_if<codec::AuthRequest>(&frame.request);
    if (auth && !ctx.accessControl.authenticate(c, *auth, ctx)) frame.request = codec::AuthRequest{};
    c.queue.push_back({std::move(frame), ctx.now, op.has_value(), isTraced});
    ++m_outstanding;
    if (op && ctx.replication.isReadOnly()) return WritePath::rejectLastRequest(c, ctx);
    PendingRequest& request = c.queue.back();
    const std::size_t cost = op ? forwardingCost(*op, c.identities) : 0;
    ctx.budget.charge(cost);
    request.outstandingBytes = frameSize + cost;
    m_outstandingBytes += request.outstandingBytes;
    if (op) {
        ctx.writePath.forwardLastRequest(c, std::move(*op), frameSize, ctx);
    } else if (c.queue.size() > 1) {
        request.estimatedWorkUnits = ReadPath::estimateWork(request.frame.request, ctx);
        c.queuedReadWork += request.estimatedWorkUnits;
    }
    processQueue(id, ctx);
}

/// A read waits for earlier writes and syncs, and for its connection's next time slice. A read must not see a later
/// write from the same connection, so it cannot wait for a time slice while such a write is in flight. A write is
/// therefore forwarded only when the reads before it are cheap. If the znodes then grow so much that those reads would
/// stall other clients, the connection is closed.
///
/// Every reply also waits for the connection's pending watch events. After sending those events, WatchManager calls
/// this function again, before the next transaction is applied.
void ClientConnections::processQueue(ConnectionId id, StepContext& ctx) {
    std::size_t readWork = 0;
    while (ClientConnection* c = find(id)) {
        if (c->queue.empty()) return;
        PendingRequest& head = c->queue.front();
        if (head.isHeld) return ctx.writePath.forwardHeldRequests(*c, ctx);
        if (head.awaitsLeader() || !ctx.watches.sendEventsFor(id, EventSendMode::Sliced, ctx)) return;
        if (head.isForwarded) {
            ctx.writePath.completeFirstRequest(*c, ctx);
        } else {
            if (c->writesInFlight == 0 && mustYield(*c, ctx.budget)) return;
            if (c->writesInFlight > 0 && ReadPath::wouldStallOtherClients(head.frame.request, readWork, ctx))
                return close(id, makeText<Phrase::ReadsBeforeWriteTooLarge>(), ctx);
            const std::size_t before = ctx.budget.usedWorkUnits();
            if (!ctx.watches.restoreWatches(*c, head, ctx)) continue;
            if (!ctx.readPath.serveFirstRequest(*c, ctx)) return;
            readWork += ctx.budget.usedWorkUnits() - before;
        }
        replyToFirstRequest(*c, ctx);
    }
}

void ClientConnections::replyToFirstRequest(ClientConnection& c, StepContext& ctx) {
    const ConnectionId id = c.id;
    PendingRequest r = std::move(c.queue.front());
    c.queue.pop_front();
    c.queuedReadWork -= r.estimatedWorkUnits;
    --m_outstanding;
    m_outstandingBytes -= r.outstandingBytes;
    if (c.gate.shutsAtResponse(r.frame.xid)) m_gated.push_back(id);
    if (c.gate.isShut()) return;
    const std::size_t size = r.sentReplyBytes + r.reply.size() - codec::LengthPrefixBytes;
    ctx.statistics.responseSizes.add(size);
    send(c, std::move(r.reply), ctx);
    if (r.isTraced)
        ctx.emitEvent(trace::ClientReturn{id, c.session, r.frame.xid, r.frame.opcode, r.error, r.zxid, r.contentHash});
    if (!std::holds_alternative<codec::AuthRequest>(r.frame.request)) {
        ctx.statistics.responseBytes += size;
        ctx.statistics.countReply(c.statistics, operationNameOf(r), r.frame.xid, r.zxid, r.receivedAt, ctx.now,
                                  r.isWrite());
    } else if (r.error != ErrorCode::Ok) {
        ++ctx.statistics.authenticationFailures;
        close(id, makeText<Phrase::AuthenticationFailed>(), ctx);
    }
    if (r.error == ErrorCode::Unimplemented && !codec::isKnownOpcode(r.frame.opcode))
        close(id, makeText<Phrase::UnknownOpcode>(), ctx);
    if (ctx.watches.exceedsWatchMemoryLimit(id)) close(id, makeText<Phrase::TooManyWatches>(), ctx);
}

void ClientConnections::send(ClientConnection& c, std::string bytes, StepContext& ctx) {
    ctx.statistics.countSent(c.statistics);
    ctx.out.push_back(ClientSend{c.id, std::move(bytes), false});
}

}  // namespace qs::replica
