// Registers the watches of this server's clients and sends their events. Source: ZooKeeper 3.8.6 WatchManager,
// DataTree.setWatches; zookeeper-protocol.md 2.6; Hunt 2.1 (see replica.h). Watches are not replicated. Only the server
// that a client is connected to knows its watches.
//
// A transaction can cause one event per change and watcher, so its events are sent in time slices. Deferred work fires
// each change for all connections together. A connection that has a reply to send receives its own events early,
// because they must precede the reply. If that connection runs out of time first, deferred work sends its events and
// its reply before the next transaction is applied.
#pragma once

#include <map>

#include "engine/server/replica/replication.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::replica {

/// Whether sending events stops at the end of the time slice.
enum class EventSendMode : std::uint8_t { Sliced, AtOnce };

class WatchManager {
public:
    void beginStep();
    void add(const ClientConnection& c, tree::WatchKind kind, const std::string& path, StepContext& ctx);
    /// Returns false if the connection has no such watch.
    bool remove(const ClientConnection& c, const std::string& path, tree::WatcherType type, StepContext& ctx);
    /// Continues a setWatches request, with which a client restores its watches after reconnecting. Returns false if
    /// the time slice ended before the last watch. Returns true for any other request.
    bool restoreWatches(ClientConnection& c, PendingRequest& request, StepContext& ctx);
    void onDisconnected(ConnectionId id, WorkBudget& budget);
    /// Frees about `bytes` bytes of watches that belonged to closed connections.
    void freeStaleWatches(std::size_t bytes) { m_table.sweepStaleWatches(bytes); }
    /// Returns true if the connection must be closed because watches use too much memory and a large share of them
    /// belongs to this connection.
    bool exceedsWatchMemoryLimit(ConnectionId id) const;
    const tree::WatchTable& table() const { return m_table; }

    /// Sends as many of a transaction's watch events as the time slice allows. No earlier events may be pending.
    void triggerWatches(Zxid zxid, std::vector<tree::TreeChange>&& changes, StepContext& ctx);
    /// Whether some events of the last applied transaction are not sent yet.
    bool hasPendingEvents() const { return m_pending.has_value(); }
    /// Continues sending the pending events of all connections, and the replies queued behind them. Requires
    /// hasPendingEvents().
    void sendPendingEvents(EventSendMode mode, StepContext& ctx);
    /// Sends the pending events of one connection. Watches that the connection sets afterward do not fire for the
    /// current transaction. Returns false if the connection has yielded or was closed.
    bool sendEventsFor(ConnectionId id, EventSendMode mode, StepContext& ctx);
    /// Returns the tree right after the transaction whose watch events are pending, or nullopt while that transaction
    /// is being delivered. Requires hasPendingEvents().
    std::optional<TreeView>& pendingTreeView() { return m_pending->view; }

private:
    /// The pending events of one connection.
    struct Batch {
        std::size_t firedCount = 0;         ///< number of changes that have already fired for this connection
        std::vector<std::uint32_t> events;  ///< unsent events, as indexes into PendingEvents::frames
        /// The memory limit was exceeded, so the connection is closed once `events` have been sent.
        bool hasOverflowed = false;
    };
    struct PendingEvents {
        Zxid zxid;
        std::vector<tree::TreeChange> changes;
        /// True if each connection's remaining events are sent in a single effect, which is much cheaper.
        bool isBatched = false;
        std::size_t firedCount = 0;            ///< number of changes that have fired for all connections
        std::vector<std::string> frames = {};  ///< the batched events, which connections share
        std::map<ConnectionId, Batch> batches = {};
        std::optional<TreeView> view = {};
    };

    void restoreOne(ClientConnection& c, tree::WatchKind kind, const std::string& path, Zxid seen, StepContext& ctx);
    void fire(const tree::TreeChange& change, const tree::ConnectionFilter& audience, StepContext& ctx);
    void fireForAllConnections(EventSendMode mode, StepContext& ctx);
    void deliver(const tree::TriggeredEvent& firing, StepContext& ctx);
    void sendBatch(ConnectionId id, StepContext& ctx);
    std::string takeFrames(Batch& batch) const;
    bool reserve(ConnectionId id, std::size_t pathSize);

    tree::WatchTable m_table;
    std::optional<PendingEvents> m_pending;
    std::size_t m_eventBytes = 0;  ///< bytes used by the watch events of the current step; see reserve()
    /// Each connection's share of the event bytes above the soft limit.
    std::map<ConnectionId, std::size_t> m_excessBytes;
};

}  // namespace qs::replica
