#include "engine/server/replica/session_tracker.h"

#include <algorithm>

namespace qs::replica {

void SessionTracker::add(SessionId session, std::int32_t timeoutMs, NodeId owner, VirtualTime now) {
    m_sessions[session] = {timeoutMs, expiryBucket(now + VirtualTime::ofMs(timeoutMs)), owner, false};
}

bool SessionTracker::touch(SessionId session, std::int32_t timeoutMs, VirtualTime now) {
    const auto it = m_sessions.find(session);
    if (it == m_sessions.end() || it->second.closing) return false;
    it->second.timeoutMs = timeoutMs;
    it->second.expiresAt = std::max(it->second.expiresAt, expiryBucket(now + VirtualTime::ofMs(timeoutMs)));
    return true;
}

bool SessionTracker::isActive(SessionId session) const {
    const auto it = m_sessions.find(session);
    return it != m_sessions.end() && !it->second.closing;
}

NodeId SessionTracker::owner(SessionId session) const {
    const auto it = m_sessions.find(session);
    return it == m_sessions.end() ? NodeId{} : it->second.owner;
}

void SessionTracker::setOwner(SessionId session, NodeId owner) {
    const auto it = m_sessions.find(session);
    if (it != m_sessions.end()) it->second.owner = owner;
}

void SessionTracker::setClosing(SessionId session) {
    const auto it = m_sessions.find(session);
    if (it != m_sessions.end()) it->second.closing = true;
}

/// Extends all session timeouts after a server stall of duration `late`. Adds one to two more ticks, so that the
/// learners can report their active sessions.
void SessionTracker::extendAll(VirtualTime late) {
    for (auto& [session, entry] : m_sessions)
        entry.expiresAt.us += (late.us / m_tick.us + 2) * m_tick.us;
}

std::vector<SessionId> SessionTracker::expireSessions(VirtualTime now) {
    std::vector<SessionId> out;
    if (2 * (now - m_due).us > m_tick.us) extendAll(now - m_due);
    for (auto& [session, entry] : m_sessions) {
        if (entry.closing || entry.expiresAt > now) continue;
        entry.closing = true;
        out.push_back(session);
    }
    return out;
}

}  // namespace qs::replica
