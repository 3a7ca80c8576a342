#include "engine/server/replica/session_tracker.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::replica {

void SessionTracker::add(SessionId session, std::int32_t timeoutMs, NodeId owner, VirtualTime now) {
    const VirtualTime expiresAt = expiryBucket(now + VirtualTime::ofMs(timeoutMs));
    m_sessions[session] = {.timeoutMs = timeoutMs, .expiresAt = expiresAt, .owner = owner};
}

bool SessionTracker::touch(SessionId session, std::int32_t timeoutMs, VirtualTime now) {
    auto* found = findValue(m_sessions, session);
    if (!found) return false;

    // An expiry is final, because its closeSession may already be proposed (zookeeper-protocol.md 7.2).
    Entry& entry = *found;
    if (entry.isClosing) return false;

    // A touch never brings the expiry forward. That would undo an extension by extendAll().
    entry.timeoutMs = timeoutMs;
    entry.expiresAt = std::max(entry.expiresAt, expiryBucket(now + VirtualTime::ofMs(timeoutMs)));
    return true;
}

bool SessionTracker::isActive(SessionId session) const {
    auto* found = findValue(m_sessions, session);
    return found && !found->isClosing;
}

NodeId SessionTracker::owner(SessionId session) const {
    auto* found = findValue(m_sessions, session);
    return found ? found->owner : NodeId{};
}

void SessionTracker::setOwner(SessionId session, NodeId owner) {
    auto* found = findValue(m_sessions, session);
    if (found) found->owner = owner;
}

void SessionTracker::setClosing(SessionId session) {
    auto* found = findValue(m_sessions, session);
    if (found) found->isClosing = true;
}

/// Extends all session timeouts after a server stall of duration `late`. Adds one to two more ticks, so that the
/// learners can report their active sessions.
void SessionTracker::extendAll(VirtualTime late) {
    constexpr std::int64_t ExtraTicks = 2;
    const std::int64_t missedTicks = late.us / m_tick.us;  // Rounds down.
    for (auto& [session, entry] : m_sessions)
        entry.expiresAt.us += (missedTicks + ExtraTicks) * m_tick.us;
}

std::vector<SessionId> SessionTracker::expireSessions(VirtualTime now) {
    // If this server has stalled for more than half a tick, a client's silence may be this server's own fault.
    const VirtualTime late = now - m_due;
    const bool hasStalled = 2 * late.us > m_tick.us;
    if (hasStalled) extendAll(late);

    std::vector<SessionId> expired;
    for (auto& [session, entry] : m_sessions) {
        const bool hasTimedOut = entry.expiresAt <= now;
        if (!hasTimedOut || entry.isClosing) continue;

        entry.isClosing = true;
        expired.push_back(session);
    }
    return expired;
}

}  // namespace qs::replica
