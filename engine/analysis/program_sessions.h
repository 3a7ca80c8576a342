// The sessions of the program under test: which it has, whether each is connected, and if not, why not. Scenario steps,
// the audit of a run and the history of a fault test all read this account, so they cannot disagree.
//
// A session belongs to the program if a `name` command has given its first connection one of the program's names.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include <set>
#include "engine/trace/record/tables.h"

namespace qs::trace {
class SegmentTables;
}

namespace qs::analysis {

/// The state of the latest connection of a session.
enum class ConnectionState : std::uint8_t {
    Open,
    Abandoned,  ///< The client has closed it without a reason that the trace shows, so the client has probably exited.
    Dropped,    ///< A command has closed it, or the client has given it up because a fault had cut it.
    Broken,     ///< The server has closed it, or has died.
};

struct ProgramSession {
    /// A `reset client` command that the server has not carried out yet.
    enum class PendingReset : std::uint8_t { None, AfterMoreBytes, Immediate };

    std::string client;  ///< The name that commands use, such as "program#2".
    VirtualTime timeout = {};
    ConnectionState state = ConnectionState::Open;
    NodeId server = {};  ///< None unless the state is Open.
    ConnectionId connection = {};
    PendingReset pendingReset = PendingReset::None;
    bool isSuperseded = false;  ///< A newer session has taken over the name.
    bool isClosing = false;     ///< The client has asked to close the session.
    bool hasEnded = false;      ///< The session was closed or has expired. Its connection can last a moment longer.
    std::set<std::pair<std::string, tree::WatchKind>> watches = {};  ///< Those of the connection, with their paths.

    bool isWatching(const std::string& path, tree::WatcherType type) const;
    /// A reset counts at once, because a busy server may report it much later.
    bool isConnected() const { return state == ConnectionState::Open && pendingReset != PendingReset::Immediate; }
    bool isAbandoned() const { return state == ConnectionState::Abandoned; }
};

struct SessionChange {
    enum class Kind : std::uint8_t {
        Opened,
        Resumed,       ///< The client has reconnected after the end of its connection.
        Moved,         ///< The client has reconnected before its previous server reported the end of the connection.
        Disconnected,  ///< ProgramSession::state has the reason.
        Ended,
    };
    Kind kind = Kind::Opened;
    SessionId id;
    ProgramSession session;  ///< The state after the change.
};

class ProgramSessions {
public:
    /// An `expire` command for the program.
    struct Expiry {
        std::uint64_t commandSeq = 0;
        SessionId session;  ///< Null until the leader has acted on the command.
    };

    /// Call one of these for each record, in order. Returns what the record has changed, which is usually nothing.
    std::vector<SessionChange> observe(const trace::Record& record, const trace::Tables& tables);
    std::vector<SessionChange> observe(const trace::Record& record, const trace::SegmentTables& tables);
    /// A session ends when the first server applies its closeSession transaction. Call this to end it at the commit.
    void endSession(SessionId id);

    /// Returns true once the program has tried to open a session, or a command has addressed it.
    bool hasAppeared() const { return m_hasAppeared; }
    /// Returns the sessions that have not ended.
    const std::map<SessionId, ProgramSession>& openSessions() const { return m_open; }
    /// Returns an open session or one of the last 1,000 that have ended, or null if the program has no such session.
    const ProgramSession* find(SessionId id) const;
    bool isAnyConnected() const;
    /// Returns the number of open sessions that have a watch of this type on the path.
    std::size_t countWatchers(const std::string& path, tree::WatcherType type) const;
    /// Returns true if the session belongs to the program, and its client is away although no fault keeps it away. The
    /// client may have crashed.
    bool isDeserted(SessionId id) const;
    /// Returns the servers from which a fault has cut the client off.
    NodeSet unreachableServers(const std::string& client) const;
    /// Returns the expiries by client name. Each is listed until that client opens a new session.
    const std::map<std::string, Expiry>& expiries() const { return m_expiries; }

private:
    using Changes = std::vector<SessionChange>;

    template <class AnyTables>
    Changes observeWith(const trace::Record& record, const AnyTables& tables);
    void onCommand(std::uint64_t seq, const command::Command& command);
    Changes onOpened(NodeId server, const trace::SessionOpened& opened);
    Changes onDisconnected(const trace::ClientDisconnected& gone, Phrase reason);
    Changes onServerKilled(NodeId server);
    Changes onApplied(const tree::Txn& txn);
    /// Removes the session's watches on the path whose kinds satisfy `ends`.
    template <class Predicate>
    void removeWatches(SessionId id, const std::string& path, Predicate ends);
    ProgramSession* findMutable(SessionId id);

    bool m_hasAppeared = false;
    std::map<ConnectionId, std::string> m_connecting;  ///< The named connections that have no session yet.
    std::map<SessionId, ProgramSession> m_open;
    /// A server still has the znodes and the connection of these sessions until it has applied their end.
    std::map<SessionId, ProgramSession> m_ended;
    std::deque<SessionId> m_endOrder;  ///< The keys of m_ended, oldest first.
    std::map<std::string, NodeSet> m_unreachableServers;
    std::map<std::string, Expiry> m_expiries;
};

}  // namespace qs::analysis
