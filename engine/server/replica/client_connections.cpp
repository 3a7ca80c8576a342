#include "engine/server/replica/client_connections.h"

#include <utility>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/access_control.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/read_path.h"
#include "engine/server/replica/replication.h"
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
    const bool isRejectedWrite = r.isForwarded && r.error != ErrorCode::Ok;
    if (isRejectedWrite && !std::holds_alternative<tree::MultiRequest>(r.frame.request)) return NoOperationName;
    return operationName(r.frame.opcode);
}

/// Updates the statistics for a reply of `size` bytes. As in ZooKeeper, an auth request is not counted as an operation.
void countReply(ClientConnection& c, const PendingRequest& r, std::size_t size, StepContext& ctx) {
    ServerStatistics& statistics = ctx.statistics;
    statistics.responseSizes.add(size);

    if (std::holds_alternative<codec::AuthRequest>(r.frame.request)) {
        if (r.error != ErrorCode::Ok) ++statistics.authenticationFailures;
        return;
    }

    statistics.responseBytes += size;
    statistics.countReply(c.statistics, operationNameOf(r), r.frame.xid, r.zxid, r.receivedAt, ctx.now, r.isWrite());
}

/// Applies an auth request on arrival, because later writes are forwarded with the connection's identities before the
/// auth reply is sent.
void authenticateIfRequested(ClientConnection& c, codec::Request& request, StepContext& ctx) {
    const auto* auth = std::get_if<codec::AuthRequest>(&request);
    if (!auth) return;

    // The failure must be reported in request order. ReadPath will reject a request whose scheme is empty.
    const bool isAccepted = ctx.accessControl.authenticate(c, *auth, ctx);
    if (!isAccepted) request = codec::AuthRequest{};
}

/// Answers a ping ahead of the requests that wait for their entries, so that the client waits for as long as its leader
/// does. The reply has no zxid.
void answerPing(ClientConnection& c, const codec::DecodedRequest& ping, StepContext& ctx) {
    ClientConnections::send(c, codec::encodeReply({ping.xid, Zxid{}, ErrorCode::Ok}, ping.opcode, {}), ctx);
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

    const bool needsHash = isTraced && error == ErrorCode::Ok;
    contentHash = needsHash ? codec::contentHash(frame.opcode, body) : 0;
}

void PendingRequest::hashEncodedReply() {
    if (error != ErrorCode::Ok) return;

    const auto body = codec::decodeReplyBody(std::string_view(reply).substr(codec::LengthPrefixBytes), frame.opcode);
    if (body) contentHash = codec::contentHash(frame.opcode, *body);
}

const ClientConnection* ClientConnections::find(ConnectionId id) const {
    return findValue(m_connections, id);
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

    // Every connection has its address as an identity, without authenticating (zookeeper-protocol.md 9.4).
    c.identities = {{"ip", opened.address}};
    const bool hasSocket = opened.port != 0;
    ctx.emitEvent(trace::ClientConnected{c.id, opened.isExternal}, Text(hasSocket ? c.address : opened.name));

    // The checkers must know that ACLs do not apply to this connection.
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
    const trace::ClientDisconnected disconnected{
        .connection = id,
        .session = session ? session : c->expiredSession,
        .reason = {},
        .unresumedSession = c->stage == Stage::Established ? SessionId{} : c->requestedSession,
        .silenceMs = static_cast<std::uint32_t>((ctx.now - c->lastReceivedAt).ms())};
    if (c->gate.isShut()) reason = c->gate.closeReason();

    m_outstanding -= c->queue.size();
    for (const PendingRequest& request : c->queue)
        m_outstandingBytes -= request.outstandingBytes;

    // The session outlives the connection, but its watches do not. The client restores them when it reconnects.
    ctx.sessions.detach(*c);
    ctx.readPath.onDisconnected(*c);
    ctx.watches.onDisconnected(id, ctx.budget);
    const std::size_t orphanedBytes = ctx.writePath.onDisconnected(*c, ctx);

    m_connections.erase(id);
    ctx.emitEvent(disconnected, std::move(reason));

    // This may send a sync, which is reentrant, so the connection must be gone by now.
    ctx.writePath.trackOrphanedWrites(session, orphanedBytes, ctx);
}

// --- Time slices ---------------------------------------------------------------------------------------------------

bool ClientConnections::mustYield(ClientConnection& c, const WorkBudget& budget) {
    if (c.hasYielded) return true;
    if (!budget.isExhausted()) return false;

    c.hasYielded = true;
    m_yielded.push_back(c.id);
    return true;
}

void ClientConnections::resume(ConnectionId id, StepContext& ctx) {
    ClientConnection* c = find(id);
    if (!c || c->isParked) return;

    c->hasYielded = false;
    processQueue(id, ctx);
    readFrames(id, ctx);
}

void ClientConnections::park(ClientConnection& c) {
    c.isParked = true;
    c.hasYielded = true;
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

    // The client is alive, but the driver holds back its requests. Its session must not expire because of that.
    if (bytes.empty()) {
        if (c->stage == Stage::Established) ctx.sessions.touch(*c, ctx);
        return;
    }

    c->frameReader.feed(bytes);

    // The first bytes of a connection need not be the length of a frame (zookeeper-protocol.md 2).
    if (c->stage == Stage::New) {
        if (startsTlsHandshake(c->frameReader.bufferedBytes())) return refuseTls(*c, ctx);

        const bool isAdminCommand =
            codec::isFourLetterWord(c->frameReader.bufferedBytes().substr(0, FourLetterWordBytes));
        if (isAdminCommand) return ctx.adminCommands.handle(*c, ctx);
    }
    readFrames(id, ctx);
}

void ClientConnections::refuseTls(const ClientConnection& c, StepContext& ctx) {
    const Text reason = makeText<Phrase::TlsUnsupported>();
    ctx.emitEvent(trace::Notice{}, makeText<Phrase::RefusingClient>(c.address, reason));
    close(c.id, reason, ctx);
}

void ClientConnections::readFrames(ConnectionId id, StepContext& ctx) {
    // Each frame can close the connection, so it is looked up again.
    while (ClientConnection* c = find(id)) {
        // A client may send requests right behind its connect request. They need a session (zookeeper-protocol.md 2.1).
        const bool awaitsSession = c->stage == Stage::Opening || c->stage == Stage::Revalidating;
        if (awaitsSession) return;
        if (mustYield(*c, ctx.budget)) return;
        if (c->gate.blocksRequests()) return;

        std::optional<std::string> payload = c->frameReader.next();
        if (c->frameReader.isBroken()) {
            const bool hasSession = c->stage == Stage::Established;
            return close(id, hasSession ? brokenFrameReason(c->frameReader) : makeText<Phrase::InvalidFrameLength>(),
                         ctx);
        }
        if (!payload) return;

        if (c->stage == Stage::Established && c->gate.hold(*payload, m_heldPattern)) return m_gated.push_back(id);
        if (ctx.writePath.mustDelay(*c, *payload, ctx.budget)) {
            ctx.writePath.delay(id, std::move(*payload));
            return park(*c);
        }

        const bool isWellFormed = onFrame(*c, *payload, ctx);
        if (!isWellFormed) return;
    }
}

void ClientConnections::admit(const AdmitRequest& admission, StepContext& ctx) {
    ClientConnection* c = find(admission.connection);
    if (!c) return;

    const std::optional<std::string> payload = c->gate.release(admission.lost);
    if (!payload) return;

    const bool isWellFormed = onFrame(*c, *payload, ctx);
    if (isWellFormed) readFrames(admission.connection, ctx);
}

bool ClientConnections::passesEvent(ClientConnection& c, std::string_view path) {
    if (c.gate.shutsAtEvent(path)) m_gated.push_back(c.id);
    return !c.gate.isShut();
}

bool ClientConnections::onFrame(ClientConnection& c, const std::string& payload, StepContext& ctx) {
    constexpr std::size_t RequestCost = 512;  // Work units per request, in addition to its size.
    ctx.budget.charge(RequestCost + payload.size());
    ctx.statistics.countReceived(c.statistics, codec::LengthPrefixBytes + payload.size());

    // The first frame is the connect request, which has no request header (zookeeper-protocol.md 2.1).
    if (c.stage == Stage::New) {
        ctx.sessions.onConnectRequest(c, payload, ctx);
        return true;
    }

    auto frame = codec::decodeRequest(payload);
    if (!frame) {
        close(c.id, frame.error().message(), ctx);
        return false;
    }

    enqueue(c, std::move(frame).value(), payload.size(), ctx);
    return true;
}

/// Appends a request to the connection's queue. A write or sync goes to the leader without waiting for the earlier
/// ones, so that a client can have many in flight. A read is served when it reaches the front of the queue.
void ClientConnections::enqueue(ClientConnection& c, codec::DecodedRequest&& frame, std::size_t frameSize,
                                StepContext& ctx) {
    const ConnectionId id = c.id;

    if (ctx.isBasic() && std::holds_alternative<codec::PingRequest>(frame.request)) return answerPing(c, frame, ctx);

    // Every request shows that the client is alive, not only a ping (Hunt 4.4).
    ctx.sessions.touch(c, ctx);

    std::optional<protocols::ForwardedOp> op = protocols::forwardedOp(frame);
    const bool isForwarded = op.has_value();
    const bool isTraced = c.tracing.tracesCall(ctx.config.traceLevel, frame, isForwarded);
    if (isTraced) {
        ctx.emitEvent(trace::ClientCall{id, c.session, frame.xid, frame.opcode, {}}, tracedPathOf(frame.request));
    }
    if (c.gate.isShut()) return m_gated.push_back(id);

    authenticateIfRequested(c, frame.request, ctx);
    c.queue.push_back(
        {.frame = std::move(frame), .receivedAt = ctx.now, .isForwarded = isForwarded, .isTraced = isTraced});
    ++m_outstanding;
    PendingRequest& request = c.queue.back();

    if (isForwarded) {
        if (ctx.replication.isReadOnly()) return WritePath::rejectLastRequest(c, ctx);

        const std::size_t cost = forwardingCost(*op, c.identities);
        ctx.budget.charge(cost);
        countOutstandingBytes(request, frameSize + cost);
        ctx.writePath.forwardLastRequest(c, std::move(*op), frameSize, ctx);
    } else {
        countOutstandingBytes(request, frameSize);

        // The cost of the waiting reads decides whether a later write is held back. See processQueue().
        const bool mustWait = c.queue.size() > 1;
        if (mustWait) request.estimatedWorkUnits = ReadPath::estimateWork(request.frame.request, ctx);
        c.queuedReadWork += request.estimatedWorkUnits;

        if (ctx.isBasic()) ctx.writePath.logLastRead(c, ctx);
    }
    processQueue(id, ctx);
}

void ClientConnections::countOutstandingBytes(PendingRequest& request, std::size_t bytes) {
    request.outstandingBytes = bytes;
    m_outstandingBytes += bytes;
}

// --- Replies -------------------------------------------------------------------------------------------------------

/// Enforces the FIFO client order (Hunt 2.3): a read sees the earlier writes of its connection, and not the later ones.
///
/// A read therefore cannot wait for a time slice while a later write is in flight, because that write could commit in
/// the meantime. For this reason, a write is held back until the reads before it are cheap.
void ClientConnections::processQueue(ConnectionId id, StepContext& ctx) {
    std::size_t readWork = 0;

    // Each request can close the connection, so it is looked up again.
    while (ClientConnection* c = find(id)) {
        if (c->queue.empty()) return;

        PendingRequest& first = c->queue.front();
        if (first.isHeld) return ctx.writePath.forwardHeldRequests(*c, ctx);
        if (first.awaitsLeader()) return;

        // A reply must not overtake a watch event (zookeeper-protocol.md 9.1). If the events need another time slice,
        // WatchManager calls this function again before the next transaction is applied.
        const bool areEventsSent = ctx.watches.sendEventsFor(id, EventSendMode::Sliced, ctx);
        if (!areEventsSent) return;

        if (first.isForwarded) {
            ctx.writePath.completeFirstRequest(*c, ctx);
        } else {
            const ReadResult result = serveFirstRead(*c, readWork, ctx);
            if (result == ReadResult::Stopped) return;
            if (result == ReadResult::PartlyDone) continue;
        }
        replyToFirstRequest(*c, ctx);
    }
}

/// Builds the reply to the connection's first request, which is a read. `readWork` is the work that the caller has
/// spent on the connection's reads, and is increased by that of this read.
ClientConnections::ReadResult ClientConnections::serveFirstRead(ClientConnection& c, std::size_t& readWork,
                                                                StepContext& ctx) {
    PendingRequest& first = c.queue.front();

    const bool canWait = c.writesInFlight == 0;
    if (canWait && mustYield(c, ctx.budget)) return ReadResult::Stopped;

    // The read was cheap when the write behind it was forwarded, but its znodes may have grown since then.
    if (!canWait && ReadPath::wouldStallOtherClients(first.frame.request, readWork, ctx)) {
        close(c.id, makeText<Phrase::ReadsBeforeWriteTooLarge>(), ctx);
        return ReadResult::Stopped;
    }

    const std::size_t workBefore = ctx.budget.usedWorkUnits();
    const bool areWatchesRestored = ctx.watches.restoreWatches(c, first, ctx);
    if (!areWatchesRestored) return ReadResult::PartlyDone;

    const bool isReplyBuilt = ctx.readPath.serveFirstRequest(c, ctx);
    if (!isReplyBuilt) return ReadResult::Stopped;

    readWork += ctx.budget.usedWorkUnits() - workBefore;
    return ReadResult::Done;
}

void ClientConnections::replyToFirstRequest(ClientConnection& c, StepContext& ctx) {
    const ConnectionId id = c.id;
    PendingRequest r = takeFirstRequest(c);
    if (c.gate.shutsAtResponse(r.frame.xid)) m_gated.push_back(id);
    if (c.gate.isShut()) return;

    const std::size_t size = r.sentReplyBytes + r.reply.size() - codec::LengthPrefixBytes;
    countReply(c, r, size, ctx);

    // The content of a reply that is sent in parts is no longer known.
    const bool isWhole = r.sentReplyBytes == 0;
    const bool isNeeded = c.tracing.tracesResponse(ctx.config.traceLevel, r.frame.xid, r.frame.opcode, r.error, size);
    const bool isTracedLate = isNeeded && !r.isTraced && (isWhole || oversizedBytesOf(size) != 0);
    if (isTracedLate && oversizedBytesOf(size) == 0) r.hashEncodedReply();
    send(c, std::move(r.reply), ctx);

    if (isTracedLate)
        ctx.emitEvent(trace::ClientCall{id, c.session, r.frame.xid, r.frame.opcode, {}}, tracedPathOf(r.frame.request));
    if (r.isTraced || isTracedLate) {
        ctx.emitEvent(trace::ClientReturn{.connection = id,
                                          .session = c.session,
                                          .xid = r.frame.xid,
                                          .opcode = r.frame.opcode,
                                          .error = r.error,
                                          .zxid = r.zxid,
                                          .content = r.contentHash,
                                          .oversizedBytes = oversizedBytesOf(size)});
    }

    closeIfReplyIsFinal(id, r, ctx);
}

PendingRequest ClientConnections::takeFirstRequest(ClientConnection& c) {
    PendingRequest first = std::move(c.queue.front());
    c.queue.pop_front();

    c.queuedReadWork -= first.estimatedWorkUnits;
    --m_outstanding;
    m_outstandingBytes -= first.outstandingBytes;
    return first;
}

/// Closes the connection if the request, whose reply has been sent, must be its last one.
void ClientConnections::closeIfReplyIsFinal(ConnectionId id, const PendingRequest& request, StepContext& ctx) {
    // ZooKeeper closes the connection in these two cases (zookeeper-protocol.md 9.4 and 2.3).
    const bool isAuth = std::holds_alternative<codec::AuthRequest>(request.frame.request);
    if (isAuth && request.error != ErrorCode::Ok) return close(id, makeText<Phrase::AuthenticationFailed>(), ctx);

    const bool isUnknown = request.error == ErrorCode::Unimplemented && !codec::isKnownOpcode(request.frame.opcode);
    if (isUnknown) return close(id, makeText<Phrase::UnknownOpcode>(), ctx);

    // Without a limit, one client could fill the server's memory with watches.
    if (ctx.watches.exceedsWatchMemoryLimit(id)) close(id, makeText<Phrase::TooManyWatches>(), ctx);
}

void ClientConnections::send(ClientConnection& c, std::string bytes, StepContext& ctx) {
    ctx.statistics.countSent(c.statistics);
    ctx.out.push_back(ClientSend{c.id, std::move(bytes), false});
}

}  // namespace qs::replica
