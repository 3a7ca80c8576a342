// The leader's view of global sessions: when each expires, which server owns it, and which are being closed. A server
// in read-only mode tracks its local sessions in the same way.
// Source: ZooKeeper 3.8.6 SessionTrackerImpl, ExpiryQueue; zookeeper-protocol.md 7.2. Expiry times are rounded up to
// the next multiple of tickTime, and expireSessions() runs once per tick, so a session can outlive its timeout by up to
// a tick.
#pragma once

#include <map>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::replica {

class SessionTracker {
public:
    explicit SessionTracker(VirtualTime tick) : m_tick(tick) {}

    void clear() { m_sessions.clear(); }
    /// Starts tracking a session with its full timeout. The session is either new or taken over by a new leader.
    void add(SessionId session, std::int32_t timeoutMs, NodeId owner, VirtualTime now);
    void remove(SessionId session) { m_sessions.erase(session); }
    /// Restarts the timeout of a session. Returns false if the session is unknown or being closed.
    bool touch(SessionId session, std::int32_t timeoutMs, VirtualTime now);
    bool isActive(SessionId session) const;
    /// Returns the server that owns the session's connection. The result is unset if the owner is not known yet.
    NodeId owner(SessionId session) const;
    void setOwner(SessionId session, NodeId owner);
    void setClosing(SessionId session);
    /// Marks timed-out sessions as closing and returns them in ID order. If this call is late, all timeouts are
    /// extended first, because the server was stalled and may have missed heartbeats.
    std::vector<SessionId> expireSessions(VirtualTime now);
    std::size_t size() const { return m_sessions.size(); }
    /// Calls f(session, expiresAt) for every session, in ID order.
    template <class F>
    void forEach(F&& f) const {
        for (const auto& [session, entry] : m_sessions)
            f(session, entry.expiresAt);
    }
    /// Returns the expiry bucket for a timeout that ends at `t`: the next multiple of a tick after `t`.
    VirtualTime expiryBucket(VirtualTime t) const {
        const std::int64_t completeTicks = t.us / m_tick.us;
        return VirtualTime{(completeTicks + 1) * m_tick.us};
    }
    /// Schedules expireSessions() for the next tick boundary and returns the time until then.
    VirtualTime scheduleNextTick(VirtualTime now) {
        m_due = expiryBucket(now);
        return m_due - now;
    }

private:
    struct Entry {
        std::int32_t timeoutMs = 0;
        VirtualTime expiresAt;
        NodeId owner;
        bool isClosing = false;  ///< The session has expired or is being closed, but that is not committed yet.
    };

    void extendAll(VirtualTime late);

    VirtualTime m_tick;
    VirtualTime m_due;  ///< time at which the next expireSessions() call is due
    std::map<SessionId, Entry> m_sessions;
};

}  // namespace qs::replica
