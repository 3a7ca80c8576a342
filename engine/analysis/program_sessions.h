// Follows the sessions of the program under test, so that steps do not mistake the remains of a session for a working
// program.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/trace/record/tables.h"

namespace qs::analysis {

class ProgramSessions {
public:
    /// An `expire` command for the program.
    struct Expiry {
        std::uint64_t commandSeq = 0;
        SessionId session;  ///< Null until the leader has acted on the command.
    };

    void observe(const trace::Record& record, const trace::Tables& tables);
    /// Call this when the transaction that closes a session has been committed.
    void onSessionEnded(SessionId session);

    bool hasConnected() const { return m_hasConnected; }
    /// Returns the client's name, or an empty string if this is not an open session of the program.
    std::string nameOf(SessionId session) const;
    /// Returns true if the session belongs to the program, and its client is away although no fault keeps it away. The
    /// client may have crashed.
    bool isDeserted(SessionId session) const;
    /// Returns the expiries by client name. Each is listed until that client opens a new session.
    const std::map<std::string, Expiry>& expiries() const { return m_expiries; }

private:
    struct Session {
        std::string client;
        NodeId server = {};  ///< None while the client is disconnected.
        ConnectionId connection = {};
    };

    void onCommand(std::uint64_t seq, const std::string& text);

    bool m_hasConnected = false;
    std::map<ConnectionId, std::string> m_connecting;  ///< The named connections that have no session yet.
    std::map<SessionId, Session> m_sessions;
    /// The latest sessions that have ended. A server still has their znodes until it has applied the commit.
    std::vector<SessionId> m_ended;
    std::set<std::string> m_isolatedClients;
    std::map<std::string, Expiry> m_expiries;
};

}  // namespace qs::analysis
