// Watches of one server, in a data table and a child table as ZooKeeper keeps them. Source: ZooKeeper 3.8.6
// WatchManager, WatcherMode, DataTree.setWatches; zookeeper-protocol.md 2.6, 9.24: each table keeps one mode per
// connection and path, so an ordinary watch replaces a persistent one (as in 3.8).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

/// Event types, with the values that WatcherEvent carries.
enum class WatchEventType : std::int32_t {
    NodeCreated = 1,
    NodeDeleted = 2,
    NodeDataChanged = 3,
    NodeChildrenChanged = 4,
};
std::string_view toString(WatchEventType type);

/// Kinds of watches. The first three fire once; the persistent ones stay, and the recursive one also hears of every
/// descendant, but never of NodeChildrenChanged.
enum class WatchKind : std::uint8_t { DataWatch, ExistsWatch, ChildWatch, Persistent, PersistentRecursive };
std::string_view toString(WatchKind kind);

/// Whether a server refuses the watch. Every change below a recursive one looks for watches on each level down to it.
inline bool isTooDeep(WatchKind kind, std::string_view path) {
    constexpr std::size_t MaxDepth = 256;
    return kind == WatchKind::PersistentRecursive && pathDepth(path) > MaxDepth;
}

/// Selects the watches for removeWatches and checkWatches.
enum class WatcherType : std::int32_t { ChildWatches = 1, DataWatches = 2, AnyWatches = 3 };

/// One event, and the connections whose watches it has fired.
struct TriggeredEvent {
    WatchEventType type;
    std::string path;
    AclList acl;  ///< ACL that must grant a client READ for the event; a one-shot watch is used up in any case
    std::vector<ConnectionId> connections;  ///< sorted, and never empty
};

/// The connections whose watches a change may fire.
struct ConnectionFilter {
    ConnectionId only = {};                           ///< none: any connection
    std::function<bool(ConnectionId)> excludes = {};  ///< empty: nobody is left out
};

class WatchTable {
public:
    /// Registers a watch; exists watches share the data table, persistent ones are in both. Frees twice as many bytes
    /// of ended watches, so that those do not pile up behind clients that come and go.
    void add(ConnectionId connection, WatchKind kind, const std::string& path);
    /// Ends every watch of a closed connection, in constant time. The watches fire no more, but they are counted until
    /// sweep() has freed them.
    void remove(ConnectionId connection);
    /// Frees ended watches of about `bytes` bytes, see bytes(). Returns the bytes that it has freed.
    std::size_t sweep(std::size_t bytes);
    bool isSwept() const { return m_closed.empty(); }
    /// Drops the connection's watches of this type on exactly that path; false when there was none.
    bool remove(ConnectionId connection, const std::string& path, WatcherType type);
    /// Whether the connection has a watch of this type on exactly that path, as checkWatches asks.
    bool contains(ConnectionId connection, const std::string& path, WatcherType type) const;
    /// Returns the events of one change, in the order of zookeeper-protocol.md 2.6; a connection gets at most one for
    /// each path. Removes the one-shot watches that fired.
    std::vector<TriggeredEvent> fire(const Change& change, const ConnectionFilter& filter = {});

    /// Number of paths that fire() has looked up and of watches that it has looked at so far.
    std::size_t visits() const { return m_visits; }

    /// Number of watches in both tables. A persistent watch is in both, so it counts twice.
    std::size_t size() const { return m_size; }
    /// Estimate of the memory that the watches of a connection on this path take, in bytes.
    static std::size_t bytesFor(std::string_view path) { return 384 + 3 * path.size(); }
    /// The same for all watches, and for those of one connection.
    std::size_t bytes() const { return m_bytes; }
    std::size_t bytesOf(ConnectionId connection) const;
    struct Counts {
        std::size_t connections = 0;
        std::size_t paths = 0;
        std::size_t watches = 0;
    };
    /// The numbers of the data table.
    Counts dataCounts() const;
    /// Path and connection of each watch in the data table that has not ended, sorted by path, then by connection.
    std::vector<std::pair<std::string, ConnectionId>> dataWatches() const;

private:
    /// Tells most paths apart without reading them. The ancestors of a deep znode begin with the same thousands of
    /// bytes, and each is looked up for its recursive watches.
    struct ShorterFirst {
        using is_transparent = void;
        bool operator()(std::string_view a, std::string_view b) const {
            return a.size() != b.size() ? a.size() < b.size() : a < b;
        }
    };
    enum class Mode : std::uint8_t { Once, Persistent, Recursive };
    /// Recursive watches sort behind the others, so that a change visits only the group that it can fire.
    struct Watch {
        ConnectionId connection;
        Mode mode;
        bool operator<(const Watch& other) const {
            return std::pair(mode == Mode::Recursive, connection) <
                   std::pair(other.mode == Mode::Recursive, other.connection);
        }
    };
    using Watches = std::set<Watch>;  ///< those on one path. Invariant: at most one of each connection
    using Table = std::map<std::string, Watches, ShorterFirst>;
    /// The watches of one connection.
    struct Watcher {
        std::set<std::string, ShorterFirst> paths;  ///< Invariant: one of the tables has a watch on each
        std::size_t dataWatches = 0;
        std::size_t recursive = 0;  ///< share in m_recursive
        std::size_t bytes = 0;      ///< Invariant: the sum of bytesFor() of `paths`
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
    std::map<ConnectionId, Watcher> m_watchers;  ///< Invariant: each has a path
    std::set<ConnectionId> m_closed;             ///< watchers that wait for sweep()
    std::size_t m_size = 0;
    std::size_t m_recursive = 0;        ///< number of recursive watches, counted as in size()
    std::size_t m_recursiveLevels = 0;  ///< Invariant: no path with a recursive watch has more levels
    std::size_t m_bytes = 0;
    std::size_t m_visits = 0;
};

/// Event that a client missed while it was away, for one watch of its setWatches request; `relativeZxid` is the last
/// zxid that the client saw. nullopt when the watch must be registered instead, as persistent ones always are.
std::optional<WatchEventType> missedEvent(const Tree& tree, WatchKind kind, std::string_view path, Zxid relativeZxid);

}  // namespace qs::tree
