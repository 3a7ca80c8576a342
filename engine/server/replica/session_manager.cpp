#include "engine/server/replica/session_manager.h"

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/leader_processor.h"
#include "engine/server/replica/replication.h"
#include "engine/server/replica/write_path.h"

namespace qs::node {

using Stage = ClientConnection::Stage;

SessionManager::SessionManager(const ReplicaConfig& config, VirtualTime now) : m_tracker(config.zab.tickTime) {
    // A session id has 8 bits of server id, 40 bits of start time and 16 bits of counter (zookeeper-protocol.md 7.1).
    const auto startMs = static_cast<std::uint64_t>(config.clockOriginMs + now.ms());
    const auto id = (static_cast<std::uint64_t>(config.zab.self.value) << 56) | ((startMs << 24) >> 8);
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
    const zab::Revalidate packet{c.session, c.timeoutMs, std::nullopt};
    const bool leading = ctx.replication.peer().leading();
    const bool valid = leading && m_tracker.touch(c.session, c.timeoutMs, ctx.now);
    if (valid) onRevalidate(ctx.config.zab.self, packet, ctx);
    if (!leading) {
        m_revalidations.insert(c.session);
        ctx.replication.send(ctx.replication.peer().leader(), packet, ctx);
    }
    ctx.writePath.sendBarrier(c, ctx);
    if (leading) finishHandshake(ctx.connections.at(id), valid, true, ctx);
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
    if (!resumed) m_tracker.add(c.session, c.timeoutMs, ctx.config.zab.self, ctx.now);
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
    if (ctx.replication.peer().leading()) {
        m_tracker.add(session, timeoutMs, {}, ctx.now);
    } else {
        m_touched[session] = timeoutMs;
    }
    if (connection) finishHandshake(ctx.connections.at(connection), true, false, ctx);
}

void SessionManager::onSessionClosed(SessionId session, ConnectionId connection, StepContext& ctx) {
    m_tracker.remove(session);
    m_touched.erase(session);
    // A reconnecting client learns of the expiry from the response to its REVALIDATE.
    const ClientConnection* c = ctx.connections.find(connection);
    if (c && c->stage != Stage::Revalidating) ctx.connections.close(connection, makeText<Phrase::SessionEnded>(), ctx);
}

// --- Ownership -----------------------------------------------------------------------------------------------------

void SessionManager::onRevalidate(NodeId from, const zab::Revalidate& m, StepContext& ctx) {
    if (!ctx.leaderProcessor.mustQueueRequests()) return revalidate(from, m, ctx);
    m_tracker.touch(m.session, m.timeoutMs, ctx.now);
    ctx.leaderProcessor.enqueue(from, m, ctx);
}

void SessionManager::revalidate(NodeId from, const zab::Revalidate& m, StepContext& ctx) {
    if (m.isSessionValid) {
        // Only the response to the session's last REVALIDATE counts, whereas ZooKeeper accepts the first. If an earlier
        // response admitted the client, the client could send a write and then move to another server. The last
        // REVALIDATE would then take the session back, and the write queued behind that packet would be applied out of
        // order.
        m_revalidations.extract(m.session);
        if (m_revalidations.contains(m.session)) return;
        ClientConnection* c = ctx.connections.find(connectionOf(m.session));
        if (c && c->stage == Stage::Revalidating) finishHandshake(*c, *m.isSessionValid, true, ctx);
        return;
    }
    if (from == ctx.config.zab.self) return m_tracker.setOwner(m.session, from);  // resume() replies to the client
    ++ctx.statistics.revalidationCount;
    zab::Revalidate response = m;
    response.isSessionValid = m_tracker.touch(m.session, m.timeoutMs, ctx.now);
    if (*response.isSessionValid) m_tracker.setOwner(m.session, from);
    ctx.replication.send(from, response, ctx);
}

tree::ErrorCode SessionManager::checkSession(SessionId session, NodeId from, bool closes) {
    if (!m_tracker.isActive(session) && !QS_MUTANT(ClosedSessionWrites)) return tree::ErrorCode::SessionExpired;
    const NodeId owner = m_tracker.owner(session);
    if (owner && owner != from) return tree::ErrorCode::SessionMoved;
    m_tracker.setOwner(session, from);
    if (closes) m_tracker.setClosing(session);
    return tree::ErrorCode::Ok;
}

// --- Expiry --------------------------------------------------------------------------------------------------------

void SessionManager::touch(const ClientConnection& c, StepContext& ctx) {
    if (ctx.replication.peer().leading() || ctx.replication.isReadOnly()) {
        m_tracker.touch(c.session, c.timeoutMs, ctx.now);
    } else {
        m_touched[c.session] = c.timeoutMs;
    }
}

void SessionManager::onPing(NodeId from, const zab::Ping& ping, StepContext& ctx) {
    if (ctx.replication.peer().leading()) {
        for (const auto& touched : ping.touchedSessions)
            m_tracker.touch(touched.session, touched.timeoutMs, ctx.now);
        return;
    }
    zab::Ping response{ping.zxid, {}};
    for (const auto& [session, timeoutMs] : m_touched)
        response.touchedSessions.push_back({session, timeoutMs});
    m_touched.clear();
    ctx.replication.send(from, std::move(response), ctx);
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
    ctx.out.push_back(zab::CancelTimer{trace::TimerKind::SessionTick});
}

void SessionManager::stop() {
    m_tracker.clear();
    m_touched.clear();
    m_revalidations.clear();
}

void SessionManager::scheduleTick(StepContext& ctx) {
    ctx.out.push_back(zab::SetTimer{trace::TimerKind::SessionTick, m_tracker.scheduleNextTick(ctx.now)});
}

void SessionManager::onTick(StepContext& ctx) {
    if (!ctx.replication.isReadOnly() && !ctx.replication.peer().canPropose()) return;
    const std::vector<SessionId> expired = m_tracker.expireSessions(ctx.now);
    scheduleTick(ctx);
    if (!ctx.replication.isReadOnly()) return ctx.leaderProcessor.closeSessions(expired, ctx);
    for (const SessionId session : expired) {
        m_tracker.remove(session);
        ctx.connections.close(connectionOf(session), makeText<Phrase::LocalSessionExpired>(), ctx);
    }
}

void SessionManager::expire(SessionId session, StepContext& ctx) {
    if (ctx.replication.isReadOnly() || !m_tracker.isActive(session)) return;
    m_tracker.setClosing(session);
    ctx.leaderProcessor.closeSessions({session}, ctx);
}

}  // namespace qs::node
