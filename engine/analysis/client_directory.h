// The account of clients: their processes, sessions, connections, watches and pending requests. The trace has no pings
// of clients, so the directory does not know when a session was last renewed.
#pragma once

#include <deque>

#include "engine/analysis/commit_tracker.h"
#include "engine/analysis/pending_requests.h"
#include "engine/analysis/traced_session.h"
#include "engine/base/containers.h"
#include "engine/trace/command/command.h"

namespace qs::analysis {

/// How much an account remembers.
enum class Retention : std::uint8_t {
    Present,  ///< What exists, and the latest things that have ended. A trace can have any length.
    History,  ///< Everything, so that any moment can be queried.
};

struct WatchEvent {
    std::uint64_t seq = 0;
    VirtualTime at;
    NodeId node;
    SessionId session;
    tree::WatchEventType type{};
    trace::TextRef path;
};

class ClientDirectory {
public:
    using Sessions = std::map<SessionId, TracedSession>;

    explicit ClientDirectory(Retention retention = Retention::Present) : m_retention(retention) {}
    ClientDirectory(ClientDirectory&&) noexcept = default;
    ClientDirectory& operator=(ClientDirectory&&) noexcept = default;

    void apply(const trace::Record& record, TableView tables);
    /// Applies the records that the checkpoint retains, and then calls finishRestore().
    void restore(const trace::Checkpoint& checkpoint, TableView tables);
    void finishRestore(const trace::Checkpoint& checkpoint, TableView tables);

    // --- What the last record has changed ---

    /// Returns the transactions that no earlier record has shown to be committed, oldest first.
    const std::vector<trace::TxnRef>& newTxns() const { return m_newTxns; }
    const std::vector<const TracedSession*>& justEnded() const { return m_justEnded; }
    const std::vector<ConnectionSpan>& justClosed() const { return m_justClosed; }

    // --- Sessions ---

    const Sessions& openSessions() const { return m_open; }
    const Sessions& endedSessions() const { return m_ended; }
    /// Returns the sessions that the previous run has left open, and that this run has not mentioned since. They may
    /// have been deleted with the cluster's data.
    const Sessions& inheritedSessions() const { return m_inherited; }
    /// Returns an open or ended session, or null.
    const TracedSession* find(SessionId id) const;
    /// Returns what find() does, or else an empty session of an unknown client.
    const TracedSession& session(SessionId id) const;
    const ClientProcess& ownerOf(SessionId id) const { return session(id).client; }
    /// Returns the session that commands address by this name, or did last, or a null ID.
    SessionId newestSessionOf(const std::string& name) const { return valueOr(m_newestByName, name); }
    /// Returns when the session's expiry was committed, or never().
    VirtualTime expiredAt(SessionId id) const;
    /// Returns true if nothing has named the external session, so that its name is "client" and a number.
    bool hasDefaultName(SessionId id) const { return ownerOf(id).name.empty() && !session(id).uniqueName.empty(); }
    /// Returns the current name of the client that was called `client` at record `seq`. Views show only current names.
    std::string currentName(std::string client, std::uint64_t seq) const;
    /// The inverse of currentName().
    std::string nameAt(std::string client, std::uint64_t seq) const;

    // --- Connections, watches and requests ---

    /// Returns null if the connection is unknown. With Retention::Present, so is a closed one.
    const ConnectionSpan* connection(ConnectionId id) const;
    const ConnectionSpan* connectionOf(SessionId id, VirtualTime t) const { return session(id).connectionAt(t); }
    /// Returns the number of watches on all open connections.
    std::size_t watchCount() const { return m_watchCount; }
    /// Returns the watch events, oldest first. Empty with Retention::Present.
    const std::vector<WatchEvent>& watchEvents() const { return m_fired; }
    const PendingRequests& pendingRequests() const { return m_pending; }
    /// Returns the error of a recent response. The header of a failed multi says Ok, so its transaction is consulted.
    tree::ErrorCode errorOfResponse(const trace::ClientReturn& response) const;

    // --- Transactions ---

    const CommitTracker& commits() const { return m_commits; }
    /// Returns the highest zxid that is committed.
    Zxid lastZxid() const { return m_lastZxid; }
    /// Returns the last transaction that the node has applied, or TxnRef 0 if there is none.
    trace::TxnRef lastApplied(NodeId node) const { return m_applied[node.toByte()]; }

private:
    /// A `name` command that has replaced the name of an external client.
    struct Rename {
        std::uint64_t seq = 0;
        std::string oldName;
        std::string newName;
    };

    bool keepsHistory() const { return m_retention == Retention::History; }
    TracedSession* findMutable(SessionId id);
    /// Adds the session unless it is known.
    TracedSession& sessionWithId(SessionId id);

    void trackCommits(const trace::Record& record, TableView tables);
    void onCommitted(VirtualTime at, const tree::Txn& txn);
    void forgetOldestSessions();
    void trackClients(const trace::Record& record, TableView tables);
    ConnectionSpan& open(const trace::Record& record, ConnectionId id, bool isExternal);
    void onOpened(const trace::Record& record, const trace::SessionOpened& opened);
    void onCall(const trace::ClientCall& call);
    void onDisconnected(const trace::Record& record, const trace::ClientDisconnected& gone, const Text& reason);
    void close(ConnectionId id, VirtualTime at, const Text& reason, VirtualTime silence);
    void onNamed(const trace::Record& record, const command::NameClient& named);
    void takeName(TracedSession& session, VirtualTime at);
    void onWatchSet(const trace::Record& record, const trace::WatchSet& set, const std::string& path);
    /// Ends the connection's watches on `path` whose kind satisfies `ends`.
    void endWatches(ConnectionId id, const std::string& path, VirtualTime at, auto ends);

    Retention m_retention;
    // A session moves between these maps as a node, and a connection between the lists, so pointers stay valid.
    Sessions m_inherited;
    Sessions m_open;
    Sessions m_ended;
    std::deque<SessionId> m_endOrder;      ///< The keys of m_ended, oldest first. Empty with Retention::History.
    std::list<ConnectionSpan> m_unserved;  ///< The connections without a session.
    std::map<ConnectionId, std::list<ConnectionSpan>::iterator> m_connections;
    std::size_t m_watchCount = 0;
    std::vector<WatchEvent> m_fired;
    PendingRequests m_pending;

    std::map<std::string, SessionId> m_newestByName;  ///< Only sessions that find() returns.
    std::map<std::string, int> m_nameReuseCounts;     ///< The last suffix of each name.
    int m_defaultNameCount = 0;
    std::vector<Rename> m_renames;  ///< Oldest first.

    CommitTracker m_commits;
    Zxid m_lastZxid;
    std::array<trace::TxnRef, NodeId::MaxTraceableId + 1> m_applied{};
    std::map<Zxid, tree::ErrorCode> m_failedWrites;  ///< The most recent ones.

    std::vector<trace::TxnRef> m_newTxns;
    std::vector<const TracedSession*> m_justEnded;
    std::vector<ConnectionSpan> m_justClosed;  ///< Copies without their watches.
};

}  // namespace qs::analysis
