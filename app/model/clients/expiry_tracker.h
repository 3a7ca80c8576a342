// Tracks expired sessions and when each client learned of the expiry. A server cannot notify the client; it can only
// reject the session when the client reconnects. The record of that rejection has no session ID, so the tracker infers
// the session. Either only one client could have reconnected, or the client is identified by the new session that it
// opens next.
#pragma once

#include <map>
#include <vector>

#include "app/model/clients/request_tracker.h"
#include "app/model/history/trace_index.h"

namespace qs::app {

/// What a client knows about the expiry of its session.
struct ExpiryNotice {
    enum class Kind {
        None,     ///< The client has not been notified.
        Unknown,  ///< A server has notified some client, but the trace does not show which one.
        Notified,
        NewSession,  ///< The client restarted, or opened a new session without trying to resume the old one.
    };
    Kind kind = Kind::None;
    VirtualTime at = VirtualTime::never();  ///< The time of a Notified or NewSession notice, otherwise never().
};

class ExpiryTracker final : public Projection {
public:
    /// How long to wait for a client to reconnect. An application can keep running long after its session expires.
    static constexpr VirtualTime ReconnectTimeout = VirtualTime::ofMs(600'000);

    /// Requires: `index` and `requests` receive each record before this projection.
    ExpiryTracker(const TraceIndex& index, const RequestTracker& requests) : m_index(index), m_requests(requests) {}

    void apply(const trace::Record& r) override;
    /// Matches newly named sessions to the expired sessions they replace, and stops waiting for overdue clients.
    void advance(VirtualTime now);
    /// Returns what the client of an expired session knows at time `t`.
    ExpiryNotice noticeFor(SessionId session, VirtualTime t) const;
    /// Returns when the client of an expired session appears to have exited, or never() if it appears to be running. A
    /// client is assumed to have exited if it closed a later session, or if it disconnected and did not reconnect even
    /// though no fault prevented it.
    VirtualTime exitTime(SessionId session) const;
    /// Returns the session that record `seq` rejected as expired, or a null ID if the session is unknown.
    SessionId rejectedSession(std::uint64_t seq) const;
    /// Returns the number of clients that have an expiry notice.
    std::size_t noticeCount() const { return m_notices.size(); }

private:
    /// A session expiry, a rejected reconnect, or a new session.
    struct Event {
        std::uint64_t seq = 0;
        VirtualTime at;
        SessionId session;  ///< Null for a rejection whose session is unknown.
        bool external = false;
    };

    void onExpired(const trace::Record& record, SessionId session);
    void onClientExited(SessionId session, VirtualTime at);
    void onRejected(Event rejection);
    void onNewSession(const Event& opened);
    void recordNotice(SessionId session, ExpiryNotice notice);

    const TraceIndex& m_index;
    const RequestTracker& m_requests;
    std::vector<Event> m_unnotifiedExpiries;  ///< Expiries whose clients have not been notified, oldest first.
    std::vector<Event> m_rejections;          ///< Oldest first.
    std::vector<Event> m_unnamedSessions;     ///< New sessions whose client name is not known yet.
    std::vector<Event> m_running;             ///< Expiries whose clients are still running.
    std::map<SessionId, ExpiryNotice> m_notices;
    std::map<SessionId, VirtualTime> m_exitTimes;
};

}  // namespace qs::app
