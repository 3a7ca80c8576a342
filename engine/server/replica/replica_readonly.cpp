// Read-only mode: a server that finds no leader answers reads from everything it has logged, committed or not. Source:
// ZooKeeper 3.8.6 ReadOnlyZooKeeperServer, ReadOnlyRequestProcessor; zookeeper-protocol.md 9.15. Departs: clients
// can open a local session, which 3.8.6 refuses without localSessionsEnabled.
#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/server/replica/replica.h"

namespace qs::node {

using tree::ErrorCode;

namespace {

constexpr VirtualTime ReadOnlyAfter = VirtualTime::ofMs(2000);

}  // namespace

/// Notices when the peer starts or stops looking for a leader. Must be called after every step of the peer, before its
/// effects are handled.
void Replica::noteRole(Effects& out) {
    if (!m_config.readOnlyMode) return;
    const bool looking = m_peer.role() == trace::Role::Looking;
    if (looking == m_looking) return;
    m_looking = looking;
    if (looking) {
        out.push_back(zab::SetTimer{trace::TimerKind::ReadOnlyWait, std::max(ReadOnlyAfter, m_config.zab.tick)});
    } else {
        out.push_back(zab::CancelTimer{trace::TimerKind::ReadOnlyWait});
        endReadOnly(out);
    }
}

void Replica::beginReadOnly(Effects& out) {
    if (!m_looking || m_readOnly) return;
    m_readOnly = true;
    m_view = View{m_peer.core().treeOfLog(), m_peer.core().history().lastZxid()};
    m_sessions.clear();
    emitEvent(out, trace::ReadOnlyChanged{true, m_view->zxid});
    out.push_back(zab::SetTimer{trace::TimerKind::SessionTick, m_sessions.untilNextTick(m_now)});
}

/// Ends read-only mode because a leader was found. Connections, watches and local sessions end with it: clients may
/// have read data that was never committed.
void Replica::endReadOnly(Effects& out) {
    if (!m_readOnly) return;
    while (!m_connections.empty())
        closeConnection(m_connections.begin()->first, say<Phrase::NoLongerReadOnly>(), out);
    out.push_back(zab::CancelTimer{trace::TimerKind::SessionTick});
    emitEvent(out, trace::ReadOnlyChanged{false, m_view->zxid});
    m_readOnly = false;
    m_view.reset();
    m_sessions.clear();
}

/// Opens or resumes a local session. A session of the ensemble cannot be resumed here, because only a leader knows
/// whether it is alive.
void Replica::openLocalSession(ConnectionId id, const codec::ConnectRequest& request, Effects& out) {
    if (!request.hasReadOnlyByte || !request.readOnly) {
        closeConnection(id, say<Phrase::ClientWantsNoReadOnly>(), out);
        return;
    }
    Connection& c = m_connections.at(id);
    const bool resumed = static_cast<bool>(request.session);
    if (resumed) {
        const bool known = m_sessions.touch(request.session, c.timeoutMs, m_now);
        if (!known || request.password != codec::sessionPassword(request.session, m_config.sessionSecret)) {
            closeConnection(id, say<Phrase::NoLeaderToAskAboutSession>(), out);
            return;
        }
        const ConnectionId earlier = connectionOf(request.session);
        if (earlier) closeConnection(earlier, say<Phrase::SessionCameBack>(), out);
    }
    c.session = resumed ? request.session : nextSessionId();
    if (!resumed) m_sessions.add(c.session, c.timeoutMs, m_config.zab.self, m_now);
    finishHandshake(id, true, resumed, out);
}

void Replica::expireLocalSessions(Effects& out) {
    const std::vector<SessionId> expired = m_sessions.expire(m_now);
    out.push_back(zab::SetTimer{trace::TimerKind::SessionTick, m_sessions.untilNextTick(m_now)});
    for (const SessionId session : expired) {
        m_sessions.remove(session);
        closeConnection(connectionOf(session), say<Phrase::LocalSessionExpired>(), out);
    }
}

/// Answers a write or a sync, which need a leader, with an error. Only closeSession succeeds: it ends the local
/// session.
void Replica::refuseWrite(ConnectionId id, codec::ClientFrame frame, Effects& out) {
    Connection& c = m_connections.at(id);
    const bool closes = std::holds_alternative<tree::CloseSessionRequest>(frame.request);
    Waiting w;
    w.since = m_now;
    w.forwarded = true;
    w.done = true;
    w.error = closes ? ErrorCode::Ok : ErrorCode::NotReadOnly;
    w.zxid = servedZxid();
    w.reply = codec::encodeReply({frame.xid, w.zxid, w.error}, frame.opcode, {});
    w.frame = std::move(frame);
    const SessionId session = c.session;
    c.queue.push_back(std::move(w));
    if (c.queue.back().isWrite()) ++c.underWay;
    ++m_outstanding;
    pump(id, out);
    if (!closes) return;
    m_sessions.remove(session);
    closeConnection(id, say<Phrase::SessionEnded>(), out);
}

}  // namespace qs::node
