// Indexes the connections, sessions, watches and pending requests of all clients. Connections and watches store their
// start and end times, so they can be queried at any point in time. The trace contains no client pings, so the index
// does not know when a session was last renewed.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/analysis/commit_tracker.h"
#include "engine/analysis/pending_requests.h"
#include "engine/analysis/projection.h"
#include "engine/trace/record/tables.h"

namespace qs::analysis {

/// The lifetime of a watch. The server keeps data watches and child watches in separate tables (tree::WatchTable). Each
/// table has its own end time, because a new watch on the same path can replace a persistent watch in only one of them.
struct WatchSpan {
    tree::WatchKind kind{};
    trace::TextRef path;
    std::uint64_t setSeq = 0;   ///< Sequence number of the WatchSet record.
    trace::TxnRef lastApplied;  ///< The server's last applied transaction when the watch was set.
    VirtualTime startTime;
    VirtualTime endTime = VirtualTime::never();
    bool isSetAt(VirtualTime t) const { return startTime <= t && t < endTime; }
};

/// The lifetime of a client's connection to a node.
struct ConnectionSpan {
    ConnectionId id;
    NodeId node;
    bool isExternal = false;
    SessionId session = {};  ///< Null until the handshake completes.
    VirtualTime openedAt;
    VirtualTime closedAt = VirtualTime::never();
    std::vector<WatchSpan> watches = {};
    bool isClosedByClient = false;
    /// Whether the session expired after this connection attached to it. The connection may still be open.
    bool hasSessionExpired = false;
    bool isOpenAt(VirtualTime t) const { return openedAt <= t && t < closedAt; }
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
    bool isBuiltIn = false;
    int pendingWriteCount = 0;         ///< The number of writes pending when a built-in client lost its connection.
    std::uint64_t expiryCauseSeq = 0;  ///< The record that caused the expiry, or 0 if it is unknown.
};

class ClientIndex final : public Projection {
public:
    /// Whether the index keeps history. With Discard, it ignores watches and does not retain closed connections or
    /// expiry times.
    enum class HistoryPolicy { Keep, Discard };

    explicit ClientIndex(const trace::Tables& tables, HistoryPolicy history = HistoryPolicy::Keep)
        : m_tables(&tables), m_keepsHistory(history == HistoryPolicy::Keep) {}

    void apply(const trace::Record& record) override;
    void restore(const trace::Checkpoint& checkpoint) override;

    // The following accessors return the state after the last applied record.

    const CommitTracker& commits() const { return m_commits; }
    const std::set<ConnectionId>& openConnections() const { return m_open; }
    /// Returns the session's state, or nullptr if no node has served the session or its closeSession transaction is
    /// committed.
    const SessionState* session(SessionId id) const;
    const PendingRequests& pendingRequests() const { return m_pending; }
    /// Returns the last transaction that the node has applied, or TxnRef 0 if there is none.
    trace::TxnRef lastApplied(NodeId node) const;

    // The following accessors query the history that is in memory.

    /// Returns the connection with this ID, or nullptr.
    const ConnectionSpan* connection(ConnectionId id) const;
    /// Returns the session's newest connection that is open at `t`. If none is open, returns the newest closed
    /// connection, or nullptr if there is none. Open connections take priority because an abandoned attempt can create
    /// a newer connection that closes immediately.
    const ConnectionSpan* connectionOf(SessionId session, VirtualTime t) const;
    /// Returns the last time up to `t` at which one of the session's connections closed, or 0 if none has.
    VirtualTime lastDisconnectTime(SessionId session, VirtualTime t) const;
    /// Finds the watches of this kind that the session set on `path` up to time `t`. Returns the server's last applied
    /// transaction at the time each was set, newest first. Only recent connections and watches are examined.
    std::vector<trace::TxnRef> lastAppliedAtReads(SessionId session, const std::string& path, tree::WatchKind kind,
                                                  VirtualTime t) const;
    /// Returns when the session's expiry was committed, or never() if it has not expired.
    VirtualTime expiredAt(SessionId session) const;
    /// Returns all expired sessions with their expiry times.
    const std::map<SessionId, VirtualTime>& expiredSessions() const { return m_expired; }
    /// Returns all watch events, oldest first.
    const std::vector<WatchEvent>& watchEvents() const { return m_fired; }

private:
    void close(ConnectionSpan& span, VirtualTime at);
    void onSession(const trace::Record& record);
    void onConnected(const trace::Record& record, const trace::ClientConnected& connected);
    void onOpened(const trace::Record& record, const trace::SessionOpened& opened);
    void onExpired(SessionId session, VirtualTime at);
    void onWatch(const trace::Record& record);
    void onWatchSet(const trace::Record& record, const trace::WatchSet& set);
    template <class Predicate>
    void endWatches(ConnectionId connection, trace::TextRef path, VirtualTime at, Predicate ends);

    const trace::Tables* m_tables;
    bool m_keepsHistory;
    CommitTracker m_commits;
    std::map<ConnectionId, ConnectionSpan> m_connections;
    std::map<SessionId, std::vector<ConnectionId>> m_bySession;
    std::map<SessionId, VirtualTime> m_expired;
    std::set<ConnectionId> m_open;
    std::map<SessionId, SessionState> m_sessions;
    PendingRequests m_pending;
    std::map<NodeId, trace::TxnRef> m_applied;
    std::vector<WatchEvent> m_fired;
    /// The active watches by connection and path, as indices into ConnectionSpan::watches. A path has at most four
    /// watches. The key is the path string, because a long trace may use several TextRefs for one path.
    std::map<ConnectionId, std::multimap<std::string, std::size_t>> m_activeWatches;
};

}  // namespace qs::analysis
