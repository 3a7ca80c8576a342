// The connections, sessions, watches and pending requests of all clients. Connections and watches keep their start and
// end times, so they can be queried for any moment. The trace contains no client pings, so the index does not know when
// a session was last renewed.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/model/store/projection.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

/// A watch in the two tables of its server (tree::WatchTable). Another watch on the same path may replace a persistent
/// one in one table only.
struct WatchSpan {
    tree::WatchKind kind{};
    trace::TextRef path;
    std::uint64_t set = 0;      ///< seq of the WatchSet record
    trace::TxnRef lastApplied;  ///< last transaction that the server had applied by then
    VirtualTime from;
    VirtualTime dataTo;   ///< end of its time in the data table; `from`: it was never there; never(): it is still there
    VirtualTime childTo;  ///< the same for the child table
    /// The tables that have the watch at `t`; nullopt: none.
    std::optional<tree::WatcherType> at(VirtualTime t) const;
};

struct ConnectionSpan {
    NodeId node;
    bool external = false;
    SessionId session;  ///< session of the connection; none: the handshake has not ended yet
    VirtualTime from;
    VirtualTime to = VirtualTime::never();
    std::vector<WatchSpan> watches;
    ConnectionId id;
    bool isClosedByClient = false;  ///< the client has closed it, and not the node
    /// The session expired after this connection had joined it. The node may not have closed the connection yet.
    bool hasExpired = false;
    bool at(VirtualTime t) const { return from <= t && t < to; }
};

struct WatchEvent {
    std::uint64_t seq = 0;
    VirtualTime at;
    NodeId node;
    SessionId session;
    tree::WatchEventType type{};
    trace::TextRef path;
};

/// The state of a session since it was last opened or resumed.
struct SessionState {
    NodeId node;
    bool isBuiltIn = false;     ///< The client belongs to this program.
    int pendingWrites = 0;      ///< The number of writes that were pending when an own client lost its connection.
    bool expired = false;       ///< A leader has expired the session.
    std::uint64_t endedBy = 0;  ///< The record that caused the expiry, or 0 if it is unknown.
};

/// Identifies a request by its connection and xid.
using RequestKey = std::pair<ConnectionId, std::int32_t>;

/// A request that a node has received and not answered.
struct PendingRequest {
    NodeId node;
    VirtualTime receivedAt;
    bool isWrite = false;  ///< The request changes znodes. Closing a session does not count.
};

class ClientIndex final : public Projection {
public:
    /// With Discard, the index ignores watches and forgets closed connections and expiry times.
    enum class History { Keep, Discard };

    explicit ClientIndex(const trace::Tables& tables, History history = History::Keep)
        : m_tables(tables), m_keepsHistory(history == History::Keep) {}

    void apply(const trace::Record& record) override;

    // The state after the last applied record.

    const std::set<ConnectionId>& openConnections() const { return m_open; }
    /// Returns null if no node has served the session, or if its closing transaction is committed.
    const SessionState* session(SessionId id) const;
    const std::map<RequestKey, PendingRequest>& pending() const { return m_pending; }
    int pendingWritesOf(ConnectionId connection) const;
    int pendingWritesAt(NodeId node) const;
    /// Returns the requests that were pending until the last record closed their connection or killed their node.
    const std::vector<RequestKey>& aborted() const { return m_aborted; }
    /// Returns the last transaction that the node has applied, or TxnRef 0 if there is none.
    trace::TxnRef applied(NodeId node) const;

    // The history of the run.

    /// The connection with that id; null: there is none.
    const ConnectionSpan* connection(ConnectionId id) const;
    /// The newest connection of the session that is open at `t`; if none is, the newest that has closed. Null: there
    /// was none. An attempt that its client gave up long ago may open late, and close while an older connection goes
    /// on.
    const ConnectionSpan* connectionOf(SessionId session, VirtualTime t) const;
    /// The time up to `t` at which a connection of the session closed last; 0: none has closed.
    VirtualTime lastDisconnectTime(SessionId session, VirtualTime t) const;
    /// For each watch of that kind that the session has set on `path` up to `t`, the last transaction that the server
    /// had applied, newest first. Looks at the newest connections and watches alone.
    std::vector<trace::TxnRef> readPoints(SessionId session, const std::string& path, tree::WatchKind kind,
                                          VirtualTime t) const;
    /// The time at which a leader first found the session silent for longer than its timeout; never(): none has so far.
    VirtualTime expiredAt(SessionId session) const;
    /// All sessions that have expired so far, with their expiredAt().
    const std::map<SessionId, VirtualTime>& expired() const { return m_expired; }
    /// All events of watches that have fired, in order.
    const std::vector<WatchEvent>& fired() const { return m_fired; }

private:
    void close(ConnectionSpan& span, VirtualTime at);
    void onRequest(const trace::Record& record);
    void onSession(const trace::Record& record);
    void onWatch(const trace::Record& record);

    const trace::Tables& m_tables;
    const bool m_keepsHistory;
    std::map<ConnectionId, ConnectionSpan> m_connections;
    std::map<SessionId, std::vector<ConnectionId>> m_bySession;
    std::map<SessionId, VirtualTime> m_expired;
    std::set<ConnectionId> m_open;
    std::map<SessionId, SessionState> m_sessions;
    std::map<RequestKey, PendingRequest> m_pending;
    std::vector<RequestKey> m_aborted;
    std::map<NodeId, trace::TxnRef> m_applied;
    std::vector<WatchEvent> m_fired;
    /// The active watches by connection and path, as indices into ConnectionSpan::watches. A path has at most two. The
    /// key is the text, because a long trace may refer to one path by several TextRefs.
    std::map<ConnectionId, std::multimap<std::string, std::size_t>> m_activeWatches;
};

}  // namespace qs::app
