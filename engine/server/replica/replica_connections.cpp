#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::node {

void Replica::onClientBytes(ConnectionId id, const std::string& bytes, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end()) return;
    Connection& c = it->second;
    c.lastHeard = m_now;
    if (bytes.empty()) {
        if (c.stage == Stage::Up) touch(c);
        return;
    }
    c.frames.feed(bytes);
    if (c.stage == Stage::Fresh && codec::isFourLetterWord(c.frames.buffered().substr(0, 4))) return onWord(id, out);
    readFrames(id, out);
}

/// Handles the frames that have arrived. While the session is being established, the frames behind the connect request
/// wait.
void Replica::readFrames(ConnectionId id, Effects& out) {
    while (true) {
        const auto it = m_connections.find(id);
        if (it == m_connections.end()) return;
        Connection& c = it->second;
        if (c.stage == Stage::Opening || c.stage == Stage::Revalidating || turnIsOver(id)) return;
        std::optional<std::string> payload = c.frames.next();
        if (c.frames.broken()) {
            closeConnection(id, say<Phrase::ImpossibleFrame>(), out);
            return;
        }
        if (payload && awaitsRoom(c, *payload)) {
            m_waitingWrites.emplace_back(id, std::move(*payload));
            return leaveToChores(id);
        }
        if (!payload || !onFrame(id, *payload, out)) return;
    }
}

/// Whether the frame is a write that must wait until those under way are fewer. Decoded, a large one can take ten times
/// its length, so not every connection may add one to a crowd. Of the small ones only a connection's first one waits,
/// and only while closed connections have left a crowd: a client could add to that without end.
bool Replica::awaitsRoom(const Connection& c, std::string_view payload) const {
    const bool isFull = isLarge(payload.size()) ? !m_waitingWrites.empty() || !hasRoomForLarge()
                                                : !c.hasWritten && isCrowd(m_orphanBytes);
    if (!isFull || c.stage != Stage::Up) return false;
    codec::Reader header(payload);
    header.i32();  // the xid
    return codec::isWriteOpcode(header.i32());
}

void Replica::admitWrite(Effects& out) {
    const auto [id, payload] = std::move(m_waitingWrites.front());
    m_waitingWrites.pop_front();
    takeFromChores(id);
    onFrame(id, payload, out);
}

/// Ends the connection's turn, and gives it no more until takeFromChores().
void Replica::leaveToChores(ConnectionId id) {
    Connection& c = m_connections.at(id);
    c.awaitsChores = c.turnIsOver = true;
    m_turnsOver.push_back(id);
}

void Replica::takeFromChores(ConnectionId id) {
    m_connections.at(id).awaitsChores = false;
    m_turnsOver.push_back(id);
}

void Replica::takeTurn(ConnectionId id, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end() || it->second.awaitsChores) return;
    it->second.turnIsOver = false;
    pump(id, out);
    readFrames(id, out);
}

/// Whether the requests of the connection wait for its next turn. Its turn is over once this step has done enough work
/// for clients, whichever they were.
bool Replica::turnIsOver(ConnectionId id) {
    Connection& c = m_connections.at(id);
    if (!c.turnIsOver && m_worked >= m_config.turn) {
        c.turnIsOver = true;
        m_turnsOver.push_back(id);
    }
    return c.turnIsOver;
}

bool Replica::onFrame(ConnectionId id, const std::string& payload, Effects& out) {
    constexpr std::size_t Request = 512;  // work for any request: in this time, that many bytes could be sent
    m_worked += Request + payload.size();
    Connection& c = m_connections.at(id);
    countReceived(c, codec::LengthSize + payload.size());
    if (c.stage == Stage::Fresh) {
        onConnectRequest(id, payload, out);
        return true;
    }
    auto frame = codec::decodeRequest(payload);
    if (!frame) {
        closeConnection(id, frame.error().message(), out);
        return false;
    }
    enqueue(id, std::move(frame).value(), payload.size(), out);
    return true;
}

void Replica::onConnectRequest(ConnectionId id, const std::string& payload, Effects& out) {
    ++m_statistics.connectionRequests;
    const auto request = codec::decodeConnectRequest(payload);
    if (!request) {
        closeConnection(id, request.error().message(), out);
        return;
    }
    if (!takesClients() && !m_readOnly) {
        closeConnection(id, say<Phrase::NotServingYet>(), out);
        return;
    }
    if (request->lastZxidSeen > servedZxid() && !QS_MUTANT(StaleServerAccepts)) {
        closeConnection(id, say<Phrase::ClientHasSeenMore>(request->lastZxidSeen), out);
        return;
    }
    Connection& c = m_connections.at(id);
    c.hasReadOnlyByte = request->hasReadOnlyByte;
    c.timeoutMs = m_config.sessionTimeoutMs(request->timeoutMs);
    c.seen = request->lastZxidSeen;
    c.sessionAskedAt = m_now;
    if (request->session) ++m_statistics.connectionRevalidations;
    if (m_readOnly) {
        openLocalSession(id, *request, out);
    } else if (request->session) {
        resumeSession(id, *request, out);
    } else {
        openSession(id, out);
    }
}

SessionId Replica::nextSessionId() {
    return SessionId{QS_MUTANT(SessionIdReused) ? m_nextSession : m_nextSession++};
}

void Replica::openSession(ConnectionId id, Effects& out) {
    Connection& c = m_connections.at(id);
    c.stage = Stage::Opening;
    c.session = nextSessionId();
    m_bySession[c.session] = id;
    submit({c.session, 0, tree::WriteRequest{tree::CreateSessionRequest{c.timeoutMs}}, {}}, out);
}

void Replica::resumeSession(ConnectionId id, const codec::ConnectRequest& request, Effects& out) {
    Connection& c = m_connections.at(id);
    c.session = request.session;
    if (request.password != codec::sessionPassword(request.session, m_config.sessionSecret)) {
        finishHandshake(id, false, true, out);
        return;
    }
    // The earlier connection may itself still wait for the leader's answer.
    const ConnectionId earlier = connectionOf(c.session);
    if (earlier) closeConnection(earlier, say<Phrase::SessionCameBack>(), out);
    m_bySession[c.session] = id;
    c.stage = Stage::Revalidating;
    const bool leading = m_peer.leading();
    const bool valid = leading && m_sessions.touch(c.session, c.timeoutMs, m_now);
    if (valid) onPacket(m_config.zab.self, zab::Revalidate{c.session, c.timeoutMs, std::nullopt}, out);
    if (!leading) {
        m_revalidations.insert(c.session);
        sendPacket(m_peer.leader(), zab::Revalidate{c.session, c.timeoutMs, std::nullopt}, out);
    }
    c.follows = true;
    m_syncs.push_back({id, std::nullopt});
    submit({c.session, 0, zab::SyncRequest{}, {}}, out);
    if (leading) finishHandshake(id, valid, true, out);
}

void Replica::finishHandshake(ConnectionId id, bool valid, bool resumed, Effects& out) {
    Connection& c = m_connections.at(id);
    codec::ConnectResponse response;
    response.hasReadOnlyByte = c.hasReadOnlyByte;
    if (!valid) {
        if (connectionOf(c.session) == id) m_bySession.erase(c.session);
        c.session = {};
        sendTo(id, codec::encodeConnectResponse(response), out);
        closeConnection(id, say<Phrase::SessionExpired>(), out);
        return;
    }
    c.stage = Stage::Up;
    m_bySession[c.session] = id;
    response.timeoutMs = c.timeoutMs;
    response.session = c.session;
    response.password = codec::sessionPassword(c.session, m_config.sessionSecret);
    response.readOnly = m_readOnly;
    sendTo(id, codec::encodeConnectResponse(response), out);
    if (!resumed) count(c, "SESS", 0, servedZxid(), c.sessionAskedAt, true);
    emitEvent(out, trace::SessionOpened{id, c.session, c.timeoutMs, resumed, c.seen});
    readFrames(id, out);
}

bool Replica::awaitsLeader(ConnectionId connection) const {
    const auto it = m_connections.find(connection);
    if (it == m_connections.end() || it->second.queue.empty()) return false;
    const Waiting& head = it->second.queue.front();
    return head.forwarded && !head.done;
}

bool Replica::awaitsChores(ConnectionId connection) const {
    const auto it = m_connections.find(connection);
    return it != m_connections.end() && it->second.awaitsChores;
}

std::size_t Replica::unreadBytes(ConnectionId connection) const {
    const auto it = m_connections.find(connection);
    return it == m_connections.end() ? 0 : it->second.frames.bufferedSize();
}

VirtualTime Replica::longestSilence(ConnectionId connection) const {
    const auto it = m_connections.find(connection);
    const bool hasSession = it != m_connections.end() && it->second.session;
    return hasSession ? VirtualTime::ofMs(it->second.timeoutMs) : SessionlessTimeout;
}

ConnectionId Replica::connectionOf(SessionId session) const {
    const auto it = m_bySession.find(session);
    return session && it != m_bySession.end() ? it->second : ConnectionId{};
}

void Replica::closeConnection(ConnectionId id, Text why, Effects& out) {
    if (!m_connections.contains(id)) return;
    out.push_back(ClientClose{id});
    dropConnection(id, std::move(why), out);
}

/// Forgets a connection, but does not end its session.
void Replica::dropConnection(ConnectionId id, Text why, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end()) return;
    const SessionId session = it->second.session;
    if (connectionOf(session) == id) m_bySession.erase(session);
    if (it->second.underWay > 0) m_queued.dropWrites(m_config.zab.self, session);  // no limit counts them any more
    m_outstanding -= it->second.queue.size();
    std::size_t orphaned = 0;
    for (const Waiting& each : it->second.queue) {
        if (each.isWrite() && !each.isHeld && !each.done) orphaned += each.bytes;
        m_outstandingBytes -= each.bytes;
        m_largeBytes -= each.largeBytes();
    }
    if (it->second.awaitsChores) {
        m_longReaders.remove(id);
        m_waitingWrites.remove_if([id](const auto& each) { return each.first == id; });
    }
    if (m_longRead && m_longRead->connection == id) m_longRead.reset();
    m_connections.erase(it);
    if (m_dueEvents) m_dueEvents->shares.erase(id);
    m_watches.remove(id);
    m_worked += m_watches.sweep(workLeft());
    emitEvent(out, trace::ClientDisconnected{id, session, {}}, std::move(why));
    awaitOrphans(session, orphaned, out);
}

/// Counts the writes that a closed connection has left under way, until a sync behind them is answered. Few bytes
/// are not worth that: the connection itself has cost as much.
void Replica::awaitOrphans(SessionId session, std::size_t bytes, Effects& out) {
    if (bytes <= m_config.turn / 64 || !serving()) return;
    m_orphanBytes += bytes;
    m_syncs.push_back({{}, std::nullopt, 0, bytes});
    submit({session, 0, zab::SyncRequest{}, {}}, out);
}

}  // namespace qs::node
