// Ledger of the sessions that expired, and of the moment at which each client learned of it. A server cannot send that
// news: it answers "expired" when the client connects again. The record of this refusal names no session, so the ledger
// deduces it: from the only client that can have asked, or from the new session that the client opens next.
#pragma once

#include <map>
#include <vector>

#include "app/model/clients/request_tracker.h"
#include "app/model/history/trace_index.h"

namespace qs::app {

/// The news that a client has of the end of its session.
struct ExpiryNotice {
    enum class Kind {
        None,     ///< no server has told it
        Unknown,  ///< a server has told some client since, and the trace does not show which one
        Notified,
        NewSession,  ///< the client has opened a new session without asking for the old one, or was started anew
    };
    Kind kind = Kind::None;
    VirtualTime at = VirtualTime::never();  ///< time of Told or Back; never() for the others
};

class ExpiryTracker final : public Projection {
public:
    /// Time for which a client is expected to come back. A program may work on for long.
    static constexpr VirtualTime ReconnectTimeout = VirtualTime::ofMs(600'000);

    /// Requires: `index` and `requests` receive each record before this projection.
    ExpiryTracker(const TraceIndex& index, const RequestTracker& requests) : m_index(index), m_requests(requests) {}

    void apply(const trace::Record& r) override;
    /// Matches new sessions whose names have arrived to their expired ones, and stops waiting for overdue clients.
    void advance(VirtualTime now);
    /// The news that the client of the expired session has at `t`.
    ExpiryNotice noticeFor(SessionId session, VirtualTime t) const;
    /// The time at which the program of the expired session seems to have ended: it closed a later session, or it
    /// closed its connection and did not come back, though no fault kept it away. never(): there is no such sign.
    VirtualTime exitTime(SessionId session) const;
    /// The session that the record `seq` refused as expired; none: not known.
    SessionId rejectedSession(std::uint64_t seq) const;
    /// Number of clients that have their news.
    std::size_t noticeCount() const { return m_notices.size(); }

private:
    /// The moment at which a session expired, was refused or was opened.
    struct Event {
        std::uint64_t seq = 0;
        VirtualTime at;
        SessionId session;  ///< none: a refusal whose session is not known
        bool external = false;
    };

    void onExpired(const trace::Record& record, SessionId session);
    void onClientExited(SessionId session, VirtualTime at);
    void onRejected(Event rejection);
    void onNewSession(const Event& opened);
    void recordNotice(SessionId session, ExpiryNotice notice);

    const TraceIndex& m_index;
    const RequestTracker& m_requests;
    std::vector<Event> m_unnotified;  ///< expiries whose clients have no news, in order
    std::vector<Event> m_rejections;  ///< in order
    std::vector<Event> m_unnamed;     ///< new sessions that wait for their names
    std::vector<Event> m_running;     ///< expiries whose programs have not ended
    std::map<SessionId, ExpiryNotice> m_notices;
    std::map<SessionId, VirtualTime> m_exitTimes;  ///< see exitTime()
};

}  // namespace qs::app
