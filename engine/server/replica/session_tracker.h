// The leader's view of global sessions: when each expires, which server owns it, and which are being closed. A server
// in read-only mode tracks its local sessions in the same way.
// Source: ZooKeeper 3.8.6 SessionTrackerImpl, ExpiryQueue; zookeeper-protocol.md 7.2. Expiry times are rounded up to
// the next multiple of tickTime, and expire() is called at each of these, so a session can outlive its timeout by up to
// a tick.
#pragma once

#include <map>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::node {

class SessionTracker {
public:
    explicit SessionTracker(VirtualTime tick) : m_tick(tick) {}

    void clear() { m_sessions.clear(); }
    /// Begins to track a session: a new one, or one that a new leader takes over with its full timeout.
    void add(SessionId session, std::int32_t timeoutMs, NodeId owner, VirtualTime now);
    void remove(SessionId session) { m_sessions.erase(session); }
    /// Restarts the timeout of a session. Returns false if the session is unknown or being closed.
    bool touch(SessionId session, std::int32_t timeoutMs, VirtualTime now);
    bool active(SessionId session) const;
    /// The server that holds the session's connection; no node: not known yet.
    NodeId owner(SessionId session) const;
    void setOwner(SessionId session, NodeId owner);
    void setClosing(SessionId session);
    /// Marks the sessions whose timeout has passed as closing, and returns them in order of their ids. A server that
    /// was held up until `now` has not heard yet which sessions lived on meanwhile, so a late call first prolongs them
    /// all.
    std::vector<SessionId> expire(VirtualTime now);
    std::size_t size() const { return m_sessions.size(); }
    /// Calls f(session, expiresAt) for every session, in order of their ids.
    template <class F>
    void forEach(F&& f) const {
        for (const auto& [session, entry] : m_sessions)
            f(session, entry.expiresAt);
    }
    /// The time from which expire() counts a timeout that ends at `t` as passed: the next multiple of a tick after `t`.
    VirtualTime bucket(VirtualTime t) const { return VirtualTime{(t.us / m_tick.us + 1) * m_tick.us}; }
    /// Makes expire() due at the next multiple of a tick, and returns the time until then.
    VirtualTime untilNextTick(VirtualTime now) {
        m_due = bucket(now);
        return m_due - now;
    }

private:
    struct Entry {
        std::int32_t timeoutMs = 0;
        VirtualTime expiresAt;
        NodeId owner;
        bool closing = false;
    };

    void extendAll(VirtualTime late);

    VirtualTime m_tick;
    VirtualTime m_due;  ///< time at which expire() is due
    std::map<SessionId, Entry> m_sessions;
};

}  // namespace qs::node
