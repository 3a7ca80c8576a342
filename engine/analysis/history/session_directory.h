// Knows the open sessions: the process that owns each, where it is connected, and how it ends.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "engine/analysis/history/recording_cursor.h"
#include "engine/trace/record/event_type_set.h"

namespace qs::analysis {

/// The identity of a client. Servers know only its address. The rest comes from the `name` and `client` commands in the
/// trace.
struct ClientProcess {
    std::string name;            ///< The session's name in commands, or empty if it has none.
    std::string program = {};    ///< What the process runs, such as "worker.py". Empty if that is unknown.
    std::int64_t processId = 0;  ///< 0 for a built-in client, and if the process is unknown.
    std::string address = {};    ///< The IP address of an external client of real servers, or empty.

    /// Returns a text that is the same for all sessions of a process, or else of an address. It is empty if the client
    /// is unknown.
    std::string key() const;
    /// Returns the identity of the whole process, which has no name of a session if its program is known.
    ClientProcess process() const;
    bool operator==(const ClientProcess&) const = default;
};

/// A connection on which a server has served a session.
struct SessionConnection {
    ConnectionId id;
    NodeId server;
    VirtualTime openedAt;
    VirtualTime closedAt = VirtualTime::never();
    Text closeReason = {};     ///< Empty while the connection is open, and if the server has died.
    VirtualTime silence = {};  ///< For how long the server had received nothing when the connection closed.

    bool isOpen() const { return closedAt.isNever(); }
};

enum class SessionEnd : std::uint8_t { None, Closed, Expired };

struct TracedSession {
    static constexpr std::size_t MaxConnections = 16;

    SessionId id;
    ClientProcess client = {};
    VirtualTime timeout = {};           ///< 0 if it is unknown.
    VirtualTime requestedTimeout = {};  ///< What the client has asked for, or 0 if that is unknown.
    /// When the session was created, or never() if that precedes the records that have been applied.
    VirtualTime openedAt = VirtualTime::never();
    std::vector<SessionConnection> connections = {};  ///< The latest MaxConnections, oldest first.
    std::uint64_t requestCount = 0;                   ///< The number of recorded requests.

    SessionEnd end = SessionEnd::None;
    VirtualTime endedAt = VirtualTime::never();
    Zxid closeZxid = {};               ///< The closeSession transaction.
    std::uint64_t ephemeralCount = 0;  ///< The number of znodes that were deleted with the session.
    std::string firstEphemeral = {};   ///< The path of one of them.

    /// Returns null if the session has no open connection.
    const SessionConnection* openConnection() const;
};

class SessionDirectory final : public RecordConsumer {
public:
    struct Connection {
        NodeId server;
        VirtualTime openedAt;
        SessionId session = {};
        ClientProcess client = {};  ///< What was known before the handshake was complete.
    };

    /// Returns the events that apply() needs.
    static trace::EventTypeSet eventTypes();
    void restore(const trace::Checkpoint& checkpoint, TableView tables) override;
    void apply(const trace::Record& record, TableView tables) override;

    const std::map<SessionId, TracedSession>& openSessions() const { return m_open; }
    /// Returns the sessions that the previous run has left open, and that this run has not mentioned since. They may
    /// have been deleted with the cluster's data.
    const std::map<SessionId, TracedSession>& inheritedSessions() const { return m_inherited; }
    /// Returns an open session or one that has just ended, or else null.
    const TracedSession* find(SessionId id) const;
    /// Returns the owner of a session that find() returns, or else an unknown process.
    const ClientProcess& ownerOf(SessionId id) const;

    /// Returns the transaction that the last record has applied before any other server, or null.
    const tree::Txn* newTxn() const { return m_newTxn; }
    /// Returns the session that the last record has ended, or null.
    const TracedSession* endedSession() const { return m_hasEndedSession ? &m_ended.back() : nullptr; }
    /// Returns the connection that the last ClientDisconnected record has closed.
    const Connection& closedConnection() const { return m_closed; }
    /// Returns the highest zxid that any server has applied.
    Zxid lastZxid() const { return m_lastZxid; }
    /// Returns the error of a recent response. The header of a failed multi says Ok, so its transaction is consulted.
    tree::ErrorCode errorOfResponse(const trace::ClientReturn& response) const;

private:
    void onCommand(const trace::Record& record, const command::Command& command);
    void onOpened(const trace::Record& record, const trace::SessionOpened& opened);
    void onCall(const trace::Record& record, const trace::ClientCall& call);
    void onApplied(const trace::Record& record, const tree::Txn& txn);
    void close(ConnectionId id, VirtualTime at, const Text& reason, VirtualTime silence);
    TracedSession& sessionWithId(SessionId id);

    std::map<ConnectionId, Connection> m_connections;  ///< The open ones.
    Connection m_closed;
    std::map<SessionId, TracedSession> m_open;
    std::map<SessionId, TracedSession> m_inherited;
    /// The sessions that have ended last, because the response to a closeSession request follows the end.
    std::deque<TracedSession> m_ended;
    /// The built-in client of each recent `client` command, by the command's record.
    std::map<std::uint64_t, std::string> m_requesters;
    Zxid m_lastZxid;
    const tree::Txn* m_newTxn = nullptr;
    bool m_hasEndedSession = false;
    std::map<Zxid, tree::ErrorCode> m_failedWrites;  ///< The most recent ones.
};

}  // namespace qs::analysis
