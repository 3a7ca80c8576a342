// A server's watches, stored in a data table and a child table as in ZooKeeper. Each table holds one mode per
// connection and path, so a standard watch replaces a persistent one, as in 3.8.
// Source: ZooKeeper 3.8.6 WatchManager, WatcherMode, DataTree.setWatches; zookeeper-protocol.md 2.6, 9.24.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

/// Event types, with their wire values.
enum class WatchEventType : std::int32_t {
    NodeCreated = 1,
    NodeDeleted = 2,
    NodeDataChanged = 3,
    NodeChildrenChanged = 4,
};
std::string_view toString(WatchEventType type);

/// The first three kinds fire once, and the persistent kinds remain set. A recursive watch also fires for all
/// descendants, but never for NodeChildrenChanged.
enum class WatchKind : std::uint8_t { DataWatch, ExistsWatch, ChildWatch, Persistent, PersistentRecursive };
std::string_view toString(WatchKind kind);

/// Whether the watch must be rejected because its path is too deep. The limit exists because every change searches each
/// ancestor level for recursive watches.
inline bool isWatchTooDeep(WatchKind kind, std::string_view path) {
    constexpr std::size_t MaxDepth = 256;
    return kind == WatchKind::PersistentRecursive && pathDepth(path) > MaxDepth;
}

/// Selects the watches for removeWatches and checkWatches.
enum class WatcherType : std::int32_t { ChildWatches = 1, DataWatches = 2, AnyWatches = 3 };

/// An event and the connections whose watches it triggered.
struct TriggeredEvent {
    WatchEventType type;
    std::string path;
    /// A client needs READ permission to receive the event. A one-time watch is consumed regardless.
    AclList acl;
    std::vector<ConnectionId> connections;  ///< Sorted and never empty.
};

/// Restricts the connections whose watches a change may trigger.
struct ConnectionFilter {
    ConnectionId onlyConnection = {};                   ///< If set, only this connection's watches may fire.
    std::function<bool(ConnectionId)> isExcluded = {};  ///< If empty, no connection is excluded.
};

class WatchTable {
public:
    /// Registers a watch. Exists watches go in the data table, and persistent watches go in both tables. Each call also
    /// frees stale watches totaling twice the size of the new one, so that stale watches do not accumulate as clients
    /// come and go.
    void add(ConnectionId connection, WatchKind kind, const std::string& path);
    /// Marks all watches of a closed connection as stale, in constant time. Stale watches no longer fire, but are
    /// counted until sweepStaleWatches() frees them.
    void removeConnection(ConnectionId connection);
    /// Frees about `bytes` bytes of stale watches, as measured by memoryUsage(). Returns the number of bytes freed.
    std::size_t sweepStaleWatches(std::size_t bytes);
    bool hasNoStaleWatches() const { return m_closed.empty(); }
    /// Removes the connection's watches of this type on exactly `path`. Returns false if there were none.
    bool remove(ConnectionId connection, const std::string& path, WatcherType type);
    /// Whether the connection has a watch of this type on exactly `path`. Used for checkWatches.
    bool contains(ConnectionId connection, const std::string& path, WatcherType type) const;
    /// Returns the events for one change, in the order given in zookeeper-protocol.md 2.6, and removes the one-time
    /// watches that fired. A connection receives at most one event per path.
    std::vector<TriggeredEvent> fire(const TreeChange& change, const ConnectionFilter& filter = {});

    /// Returns the total number of paths and watches that fire() has examined.
    std::size_t visitCount() const { return m_visits; }

    /// Returns the number of watches in both tables. A persistent watch counts twice.
    std::size_t size() const { return m_size; }
    /// Estimates the memory used by one connection's watches on `path`, in bytes.
    static std::size_t estimateBytesFor(std::string_view path) { return 384 + 3 * path.size(); }
    /// memoryUsage() estimates the bytes used by all watches, and memoryUsageOf() the bytes used by the watches of one
    /// connection.
    std::size_t memoryUsage() const { return m_bytes; }
    std::size_t memoryUsageOf(ConnectionId connection) const;
    struct Counts {
        std::size_t connections = 0;
        std::size_t paths = 0;
        std::size_t watches = 0;
    };
    /// Returns statistics for the data table.
    Counts dataWatchCounts() const;
    /// Returns the path and connection of each live data watch, sorted by path and then by connection.
    std::vector<std::pair<std::string, ConnectionId>> dataWatches() const;

private:
    /// Compares lengths first, so that most comparisons need not read the paths. This matters for recursive watches,
    /// which require a lookup for every ancestor of a znode, and ancestors can share a prefix of thousands of bytes.
    struct ShorterFirst {
        using is_transparent = void;
        bool operator()(std::string_view a, std::string_view b) const {
            return a.size() != b.size() ? a.size() < b.size() : a < b;
        }
    };
    enum class Mode : std::uint8_t { Once, Persistent, Recursive };
    /// Recursive watches sort last, so that a change visits only the group that it can trigger.
    struct Watch {
        ConnectionId connection;
        Mode mode;
        bool operator<(const Watch& other) const {
            return std::pair(mode == Mode::Recursive, connection) <
                   std::pair(other.mode == Mode::Recursive, other.connection);
        }
    };
    using Watches = std::set<Watch>;  ///< The watches on one path, at most one per connection.
    using Table = std::map<std::string, Watches, ShorterFirst>;
    /// The watches of one connection.
    struct Watcher {
        std::set<std::string, ShorterFirst> paths;  ///< Each path has a watch in at least one table.
        std::size_t dataWatches = 0;
        std::size_t recursive = 0;  ///< This connection's contribution to m_recursive.
        std::size_t bytes = 0;      ///< The sum of estimateBytesFor() over `paths`.
    };

    void put(Table& table, ConnectionId connection, Mode mode, const std::string& path);
    void trigger(Table& table, std::string_view path, WatchEventType type, const AclList& acl,
                 const ConnectionFilter& filter, std::vector<TriggeredEvent>& out);
    static Watches::const_iterator find(const Watches& watches, ConnectionId connection);
    static std::pair<Watches::const_iterator, Watches::const_iterator> group(const Watches& watches, bool recursive,
                                                                             bool others, ConnectionId only);
    bool hasRecursive(const ConnectionFilter& filter) const;
    static bool hasWatch(const Table& table, ConnectionId connection, std::string_view path);
    bool erase(Table& table, ConnectionId connection, std::string_view path);
    std::size_t sweep(ConnectionId connection, std::size_t bytes);

    Table m_dataTable;
    Table m_childTable;
    std::map<ConnectionId, Watcher> m_watchers;  ///< Every watcher has at least one path.
    std::set<ConnectionId> m_closed;             ///< Closed connections whose stale watches have not been freed yet.
    std::size_t m_size = 0;
    std::size_t m_recursive = 0;        ///< number of recursive watches, counted as in size()
    std::size_t m_recursiveLevels = 0;  ///< An upper bound on the depth of recursive watches.
    std::size_t m_bytes = 0;
    std::size_t m_visits = 0;
};

/// Returns the event that a disconnected client missed for one watch in its setWatches request. `relativeZxid` is the
/// last zxid that the client saw. Returns nullopt if the watch should be registered instead, which is always the case
/// for persistent watches.
std::optional<WatchEventType> missedEvent(const Tree& tree, WatchKind kind, std::string_view path, Zxid relativeZxid);

}  // namespace qs::tree
