#include "engine/server/replica/session_manager.h"

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/replication.h"
#include "engine/server/replica/write_path.h"

namespace qs::replica {

using Stage = ClientConnection::Stage;

SessionManager::SessionManager(const ReplicaConfig& config, VirtualTime now) : m_tracker(config.peer.tickTime) {
    // A session id has 8 bits of server id, 40 bits of start time and 16 bits of counter (zookeeper-protocol.md 7.1).
    const auto startMs = static_cast<std::uint64_t>(config.clockOriginMs + now.ms());
    const auto id = (static_cast<std::uint64_t>(config.peer.self.value) << 56) | ((startMs << 24) >> 8);
    m_nextId = static_cast<std::int64_t>(id);
}

SessionId SessionManager::nextId() {
    return SessionId{QS_MUTANT(SessionIdReused) ? m_nextId : m_nextId++};
}

ConnectionId SessionManager::connectionOf(SessionId session) const {
    const auto it = m_connections.find(session);
    return session && it != m_connections.end() ? it->second : ConnectionId{};
}

void SessionManager::detach(const ClientConnection& c) {
    if (connectionOf(c.session) == c.id) m_connections.erase(c.session);
}

// --- Handshake -----------------------------------------------------------------------------------------------------

void SessionManager::onConnectRequest(ClientConnection& c, const std::string& payload, StepContext& ctx) {
    ++ctx.statistics.connectionRequests;
    const auto request = codec::decodeConnectRequest(payload);
    if (!request) return ctx.connections.close(c.id, request.error().message(), ctx);
    if (!ctx.replication.acceptsClients(ctx.config) && !ctx.replication.isReadOnly())
        return ctx.connections.close(c.id, makeText<Phrase::NotServingYet>(), ctx);
    if (request->lastZxidSeen > ctx.replication.servedZxid() && !QS_MUTANT(StaleServerAccepts))
        return ctx.connections.close(c.id, makeText<Phrase::ClientIsAhead>(request->lastZxidSeen), ctx);
    c.hasReadOnlyField = request->hasReadOnlyByte;
    c.timeoutMs = ctx.config.negotiateSessionTimeoutMs(request->timeoutMs);
    c.lastZxidSeen = request->lastZxidSeen;
    c.handshakeTime = ctx.now;
    if (request->session) ++ctx.statistics.connectionRevalidations;
    if (ctx.replication.isReadOnly()) return openLocal(c, *request, ctx);
    if (request->session) return resume(c, *request, ctx);
    c.stage = Stage::Opening;
    c.session = nextId();
    m_connections[c.session] = c.id;
    ctx.replication.submit({c.session, 0, tree::WriteRequest{tree::CreateSessionRequest{c.timeoutMs}}, {}}, ctx);
}

void SessionManager::resume(ClientConnection& c, const codec::ConnectRequest& request, StepContext& ctx) {
    const ConnectionId id = c.id;
    c.session = request.session;
    if (request.password != codec::sessionPassword(c.session, ctx.config.sessionSecret))
        return finishHandshake(c, false, true, ctx);
    // Close any previous connection of this session, even one that is still waiting for revalidation.
    if (const ConnectionId previous = connectionOf(c.session))
        ctx.connections.close(previous, makeText<Phrase::SessionReconnected>(), ctx);
    m_connections[c.session] = id;
    c.stage = Stage::Revalidating;
    requestResumption(c, ctx);
}

void SessionManager::requestResumption(ClientConnection& c, StepContext& ctx) {
    m_resumptions.insert(c.session);
    ctx.replication.resumeSession(c, ctx);
}

/// Only the result of the session's last resumption counts, whereas ZooKeeper accepts the first. If an earlier result
/// admitted the client, the client could send a write and then move to another server. The last resumption would then
/// take the session back, and the write queued behind it would be applied out of order.
ClientConnection* SessionManager::endResumption(SessionId session, StepContext& ctx) {
    m_resumptions.extract(session);
    if (m_resumptions.contains(session)) return nullptr;

    ClientConnection* c = ctx.connections.find(connectionOf(session));
    return c && c->stage == Stage::Revalidating ? c : nullptr;
}

void SessionManager::onResumed(SessionId session, bool isValid, StepContext& ctx) {
    if (ClientConnection* c = endResumption(session, ctx)) finishHandshake(*c, isValid, true, ctx);
}

/// Either the client has moved on, or this server had not executed the client's previous resumption yet. An open
/// connection does not rule out the first case, because a partition can delay its close. However, a client waits for
/// its session timeout divided by the number of servers, so it has not given up within half of that time.
void SessionManager::onResumptionOutdated(SessionId session, StepContext& ctx) {
    ClientConnection* c = endResumption(session, ctx);
    if (!c) return;

    const std::int64_t attemptMs = c->timeoutMs / ctx.config.peer.membership.allMembers().size();
    const bool isClientWaiting = ctx.now - c->handshakeTime < VirtualTime::ofMs(attemptMs / 2);
    if (isClientWaiting) return requestResumption(*c, ctx);

    ctx.connections.close(c->id, makeText<Phrase::SessionMoved>(), ctx);
}

/// Opens or resumes a local session. A global session cannot be resumed in read-only mode, because only a leader knows
/// whether it is alive.
void SessionManager::openLocal(ClientConnection& c, const codec::ConnectRequest& request, StepContext& ctx) {
    if (!request.hasReadOnlyByte || !request.readOnly)
        return ctx.connections.close(c.id, makeText<Phrase::ClientRejectsReadOnly>(), ctx);
    const bool resumed = static_cast<bool>(request.session);
    if (resumed) {
        const bool known = m_tracker.touch(request.session, c.timeoutMs, ctx.now);
        if (!known || request.password != codec::sessionPassword(request.session, ctx.config.sessionSecret))
            return ctx.connections.close(c.id, makeText<Phrase::NoLeaderToValidateSession>(), ctx);
        if (const ConnectionId previous = connectionOf(request.session))
            ctx.connections.close(previous, makeText<Phrase::SessionReconnected>(), ctx);
    }
    c.session = resumed ? request.session : nextId();
    if (!resumed) m_tracker.add(c.session, c.timeoutMs, ctx.config.peer.self, ctx.now);
    finishHandshake(c, true, resumed, ctx);
}

void SessionManager::finishHandshake(ClientConnection& c, bool valid, bool resumed, StepContext& ctx) {
    codec::ConnectResponse response;
    response.hasReadOnlyByte = c.hasReadOnlyField;
    if (!valid) {
        detach(c);
        c.session = {};
        ClientConnections::send(c, codec::encodeConnectResponse(response), ctx);
        return ctx.connections.close(c.id, makeText<Phrase::SessionExpired>(), ctx);
    }
    c.stage = Stage::Established;
    m_connections[c.session] = c.id;
    response.timeoutMs = c.timeoutMs;
    response.session = c.session;
    response.password = codec::sessionPassword(c.session, ctx.config.sessionSecret);
    response.readOnly = ctx.replication.isReadOnly();
    ClientConnections::send(c, codec::encodeConnectResponse(response), ctx);
    if (!resumed)
        ctx.statistics.countReply(c.statistics, "SESS", 0, ctx.replication.servedZxid(), c.handshakeTime, ctx.now,
                                  true);
    ctx.emitEvent(trace::SessionOpened{c.id, c.session, c.timeoutMs, resumed, c.lastZxidSeen});
    ctx.connections.readFrames(c.id, ctx);
}

void SessionManager::onSessionCreated(SessionId session, std::int32_t timeoutMs, ConnectionId connection,
                                      StepContext& ctx) {
    if (ctx.replication.isLeader()) {
        m_tracker.add(session, timeoutMs, {}, ctx.now);
    } else {
        m_touched[session] = timeoutMs;
    }
    if (connection) finishHandshake(ctx.connections.at(connection), true, false, ctx);
}

void SessionManager::onSessionClosed(SessionId session, ConnectionId connection, StepContext& ctx) {
    m_tracker.remove(session);
    m_touched.erase(session);
    // A reconnecting client learns of the expiry from onResumed().
    const ClientConnection* c = ctx.connections.find(connection);
    if (c && c->stage != Stage::Revalidating) ctx.connections.close(connection, makeText<Phrase::SessionEnded>(), ctx);
}

// --- Expiry --------------------------------------------------------------------------------------------------------

void SessionManager::touch(const ClientConnection& c, StepContext& ctx) {
    if (ctx.replication.isLeader() || ctx.replication.isReadOnly()) {
        m_tracker.touch(c.session, c.timeoutMs, ctx.now);
    } else {
        m_touched[c.session] = c.timeoutMs;
    }
}

std::vector<protocols::SessionTouch> SessionManager::takeTouched() {
    std::vector<protocols::SessionTouch> out;
    for (const auto& [session, timeoutMs] : std::exchange(m_touched, {}))
        out.push_back({session, timeoutMs});
    return out;
}

void SessionManager::touch(const std::vector<protocols::SessionTouch>& touched, VirtualTime now) {
    for (const protocols::SessionTouch& each : touched)
        m_tracker.touch(each.session, each.timeoutMs, now);
}

void SessionManager::startLeading(StepContext& ctx) {
    startTracking(ctx);
    ctx.replication.tree().sessions().forEach(
        [&](SessionId session, const tree::SessionInfo& info) { m_tracker.add(session, info.timeoutMs, {}, ctx.now); });
}

void SessionManager::startTracking(StepContext& ctx) {
    m_tracker.clear();
    scheduleTick(ctx);
}

void SessionManager::stopTracking(StepContext& ctx) {
    m_tracker.clear();
    ctx.out.push_back(protocols::CancelTimer{trace::TimerKind::SessionTick});
}

void SessionManager::stop() {
    m_tracker.clear();
    m_touched.clear();
    m_resumptions.clear();
}

void SessionManager::scheduleTick(StepContext& ctx) {
    ctx.out.push_back(protocols::SetTimer{trace::TimerKind::SessionTick, m_tracker.scheduleNextTick(ctx.now)});
}

void SessionManager::onTick(StepContext& ctx) {
    if (!ctx.replication.isReadOnly() && !ctx.replication.canPropose()) return;
    const std::vector<SessionId> expired = m_tracker.expireSessions(ctx.now);
    scheduleTick(ctx);
    if (!ctx.replication.isReadOnly()) return ctx.replication.closeSessions(expired, ctx);
    for (const SessionId session : expired) {
        m_tracker.remove(session);
        ctx.connections.close(connectionOf(session), makeText<Phrase::LocalSessionExpired>(), ctx);
    }
}

void SessionManager::expire(SessionId session, StepContext& ctx) {
    if (ctx.replication.isReadOnly() || !m_tracker.isActive(session)) return;
    m_tracker.setClosing(session);
    ctx.replication.closeSessions({session}, ctx);
}

}  // namespace qs::replica
