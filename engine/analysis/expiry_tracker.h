// Tracks expired sessions and when each client learned of the expiry. A client learns of it only when a server rejects
// its reconnect attempt.
#pragma once

#include <map>
#include <vector>

#include "engine/analysis/client_fault_history.h"
#include "engine/analysis/request_tracker.h"

namespace qs::analysis {

/// What a client knows about the expiry of its session.
struct ExpiryNotice {
    enum class Kind {
        None,     ///< The client has not been notified.
        Unknown,  ///< The trace does not show the expiry, or the client has not reconnected within ReconnectTimeout.
        Notified,
        NewSession,  ///< The client restarted, or opened a new session without trying to resume the old one.
    };
    Kind kind = Kind::None;
    /// When the client was notified or opened a new session, or never() if neither is known to have happened.
    VirtualTime noticeTime = VirtualTime::never();
};

class ExpiryTracker final : public Projection {
public:
    /// How long to wait for the client of an expired session to reconnect. The wait is long because an application can
    /// keep running well after its session expires.
    static constexpr VirtualTime ReconnectTimeout = VirtualTime::ofMs(600'000);

    /// Requires: `clients`, `requests` and `faults` must apply each trace record before this object does.
    ExpiryTracker(const ClientIndex& clients, const RequestTracker& requests, const ClientFaultHistory& faults,
                  const trace::Tables& tables)
        : m_clients(&clients), m_requests(&requests), m_faults(&faults), m_tables(&tables) {}

    void apply(const trace::Record& r) override;
    /// Matches each client's new session to the expired session that it replaces, once the client's name is known.
    /// Stops waiting for clients that have not reconnected within ReconnectTimeout.
    void advance(VirtualTime now);
    /// Returns whether and when the client had learned, as of time `t`, that `session` expired.
    ExpiryNotice noticeFor(SessionId session, VirtualTime t) const;
    /// Returns when the client of an expired session appears to have exited, or never() if it appears to be running. A
    /// client is assumed to have exited if it closed a later session, or if it disconnected and did not reconnect even
    /// though no fault prevented it.
    VirtualTime exitTime(SessionId session) const;

private:
    /// A session expiry or a new session.
    struct Event {
        std::uint64_t seq = 0;
        VirtualTime at;
        SessionId session;
    };

    void onExpired(const trace::Record& record, SessionId session);
    void onClientExited(SessionId session, VirtualTime at);
    void onNewSession(const Event& opened);
    void recordNotice(SessionId session, ExpiryNotice notice);

    const ClientIndex* m_clients;
    const RequestTracker* m_requests;
    const ClientFaultHistory* m_faults;
    const trace::Tables* m_tables;
    std::vector<Event> m_unnotifiedExpiries;  ///< Expiries whose clients have not been notified, oldest first.
    std::vector<Event> m_unnamedSessions;     ///< New sessions whose client name is not known yet.
    std::vector<Event> m_running;             ///< Expiries whose clients are still running.
    std::map<SessionId, ExpiryNotice> m_notices;
    std::map<SessionId, VirtualTime> m_exitTimes;
};

}  // namespace qs::analysis
