// Ledger of all sessions, their connections and their watches over the whole run, folded from the trace records. Each
// connection and each watch has its beginning and its end, so the ledger can tell which existed at any moment. The
// trace holds no pings of clients, so the ledger does not know when a session was last renewed.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/model/store/applied_txns.h"
#include "engine/trace/record/batch.h"

namespace qs::app {

/// A watch in the two tables of its server (tree::WatchTable). Another watch on the same path may replace a persistent
/// one in one table only.
struct WatchSpan {
    tree::WatchKind kind{};
    trace::TextRef path;
    std::uint64_t set = 0;  ///< seq of the WatchSet record
    trace::TxnRef seen;     ///< last transaction that the server had applied by then
    VirtualTime from;
    VirtualTime dataTo;   ///< end of its time in the data table; `from`: it was never there; never(): it is still there
    VirtualTime childTo;  ///< the same for the child table
    /// The tables that have the watch at `t`; nullopt: none.
    std::optional<tree::WatcherType> at(VirtualTime t) const;
};

struct ConnectionSpan {
    NodeId node;
    bool outside = false;
    SessionId session;  ///< session of the connection; none: the handshake has not ended yet
    VirtualTime from;
    VirtualTime to = VirtualTime::never();
    std::vector<WatchSpan> watches;
    ConnectionId id;
    bool isLeft = false;  ///< the client has closed it, and not the node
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

class SessionLedger {
public:
    /// `tables`: those of the whole run, up to the end of the batch.
    void observe(const trace::Batch& batch, const trace::Tables& tables);

    /// The connection with that id; null: there is none.
    const ConnectionSpan* connection(ConnectionId id) const;
    /// The newest connection of the session that is open at `t`; if none is, the newest that has closed. Null: there
    /// was none. An attempt that its client gave up long ago may open late, and close while an older connection goes
    /// on.
    const ConnectionSpan* connectionOf(SessionId session, VirtualTime t) const;
    /// The time up to `t` at which a connection of the session closed last; 0: none has closed.
    VirtualTime closedLast(SessionId session, VirtualTime t) const;
    /// For each watch of that kind that the session has set on `path` up to `t`, the last transaction that the server
    /// had applied, newest first. Looks at the newest connections and watches alone.
    std::vector<trace::TxnRef> readings(SessionId session, const std::string& path, tree::WatchKind kind, VirtualTime t,
                                        const trace::Tables& tables) const;
    /// The time at which a leader first found the session silent for longer than its timeout; never(): none has so far.
    VirtualTime expiredAt(SessionId session) const;
    /// All sessions that have expired so far, with their expiredAt().
    const std::map<SessionId, VirtualTime>& expired() const { return m_expired; }
    /// All events of watches that have fired, in order.
    const std::vector<WatchEvent>& fired() const { return m_fired; }

private:
    void close(ConnectionSpan& span, VirtualTime at);
    void onNode(const trace::Record& record);
    void onSession(const trace::Record& record, const trace::Tables& tables);
    void onWatch(const trace::Record& record, const trace::Tables& tables);

    std::map<ConnectionId, ConnectionSpan> m_connections;
    std::map<SessionId, std::vector<ConnectionId>> m_bySession;
    std::map<SessionId, VirtualTime> m_expired;
    AppliedTxns m_applied;
    std::vector<WatchEvent> m_fired;
};

}  // namespace qs::app
