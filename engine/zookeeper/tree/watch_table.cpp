#include "engine/zookeeper/tree/watch_table.h"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/mutant.h"

namespace qs::tree {

std::string_view toString(WatchEventType type) {
    constexpr std::array Names{"NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"};
    const std::size_t index = static_cast<std::size_t>(type) - 1;
    return index < Names.size() ? Names[index] : "?";
}

std::string_view toString(WatchKind kind) {
    constexpr std::array Names{"data", "exists", "children", "persistent", "persistent recursive"};
    const auto index = static_cast<std::size_t>(kind);
    return index < Names.size() ? Names[index] : "?";
}

WatchTable::Watches::const_iterator WatchTable::find(const Watches& watches, ConnectionId connection) {
    const auto it = watches.find({connection, Mode::Once});
    return it != watches.end() ? it : watches.find({connection, Mode::Recursive});
}

/// Returns the iterator range of the recursive watches (if `recursive` is true), the non-recursive watches (if `others`
/// is true), or both. If `only` is set, the range is restricted to that connection. Requires: `recursive` or `others`
/// is true.
std::pair<WatchTable::Watches::const_iterator, WatchTable::Watches::const_iterator> WatchTable::group(
    const Watches& watches, bool recursive, bool others, ConnectionId only) {
    if (only) {
        const auto it = find(watches, only);
        const bool isIn = it != watches.end() && (it->mode == Mode::Recursive ? recursive : others);
        return {it, isIn ? std::next(it) : it};
    }
    const auto border = [&] { return watches.lower_bound({ConnectionId{}, Mode::Recursive}); };
    return {others ? watches.begin() : border(), recursive ? watches.end() : border()};
}

void WatchTable::put(Table& table, ConnectionId connection, Mode mode, const std::string& path) {
    Watches& watches = table[path];
    const auto old = find(watches, connection);
    const bool isNew = old == watches.end();
    if (!isNew && old->mode == mode) return;
    Watcher& watcher = m_watchers[connection];
    if (!isNew) {
        if (old->mode == Mode::Recursive) {
            --m_recursive;
            --watcher.recursive;
        }
        watches.erase(old);
    }
    watches.insert({connection, mode});
    if (mode == Mode::Recursive) {
        ++m_recursive;
        ++watcher.recursive;
        m_recursiveLevels = std::max(m_recursiveLevels, pathDepth(path));
    }
    if (!isNew) return;
    ++m_size;
    if (&table == &m_dataTable) ++watcher.dataWatches;
    if (!watcher.paths.insert(path).second) return;
    watcher.bytes += estimateBytesFor(path);
    m_bytes += estimateBytesFor(path);
}

void WatchTable::add(ConnectionId connection, WatchKind kind, const std::string& path) {
    // If a closed connection's ID is reused, free its stale watches first.
    if (m_closed.contains(connection)) sweep(connection, SIZE_MAX);
    sweepStaleWatches(2 * estimateBytesFor(path));
    switch (kind) {
        case WatchKind::DataWatch:
        case WatchKind::ExistsWatch:
            put(m_dataTable, connection, Mode::Once, path);
            break;
        case WatchKind::ChildWatch:
            put(m_childTable, connection, Mode::Once, path);
            break;
        case WatchKind::Persistent:
        case WatchKind::PersistentRecursive: {
            const Mode mode = kind == WatchKind::Persistent ? Mode::Persistent : Mode::Recursive;
            put(m_dataTable, connection, mode, path);
            put(m_childTable, connection, mode, path);
            break;
        }
    }
}

void WatchTable::removeConnection(ConnectionId connection) {
    if (m_watchers.contains(connection)) m_closed.insert(connection);
}

std::size_t WatchTable::sweepStaleWatches(std::size_t bytes) {
    std::size_t freed = 0;
    while (!m_closed.empty() && freed < bytes)
        freed += sweep(*m_closed.begin(), bytes - freed);
    return freed;
}

std::size_t WatchTable::sweep(ConnectionId connection, std::size_t bytes) {
    const std::size_t before = m_bytes;
    while (m_closed.contains(connection) && before - m_bytes < bytes) {
        const std::string path = *m_watchers.at(connection).paths.begin();
        erase(m_dataTable, connection, path);
        erase(m_childTable, connection, path);
    }
    return before - m_bytes;
}

/// Removes the connection's watch on `path` from `table`. Returns false if there is no such watch.
bool WatchTable::erase(Table& table, ConnectionId connection, std::string_view path) {
    const auto it = table.find(path);
    if (it == table.end()) return false;
    const auto watch = find(it->second, connection);
    if (watch == it->second.end()) return false;
    Watcher& watcher = m_watchers.at(connection);
    if (watch->mode == Mode::Recursive) {
        --m_recursive;
        --watcher.recursive;
    }
    it->second.erase(watch);
    if (it->second.empty()) table.erase(it);
    --m_size;
    const bool isData = &table == &m_dataTable;
    if (isData) --watcher.dataWatches;
    if (hasWatch(isData ? m_childTable : m_dataTable, connection, path)) return true;
    watcher.paths.erase(watcher.paths.find(path));
    watcher.bytes -= estimateBytesFor(path);
    m_bytes -= estimateBytesFor(path);
    if (watcher.paths.empty()) {
        m_watchers.erase(connection);
        m_closed.erase(connection);
    }
    return true;
}

bool WatchTable::remove(ConnectionId connection, const std::string& path, WatcherType type) {
    if (m_closed.contains(connection)) return false;
    const bool data = type != WatcherType::ChildWatches && erase(m_dataTable, connection, path);
    const bool child = type != WatcherType::DataWatches && erase(m_childTable, connection, path);
    return data || child;
}

bool WatchTable::hasWatch(const Table& table, ConnectionId connection, std::string_view path) {
    const auto it = table.find(path);
    return it != table.end() && find(it->second, connection) != it->second.end();
}

bool WatchTable::contains(ConnectionId connection, const std::string& path, WatcherType type) const {
    if (m_closed.contains(connection)) return false;
    return (type != WatcherType::ChildWatches && hasWatch(m_dataTable, connection, path)) ||
           (type != WatcherType::DataWatches && hasWatch(m_childTable, connection, path));
}

bool WatchTable::hasRecursive(const ConnectionFilter& filter) const {
    if (!filter.onlyConnection) return m_recursive > 0;
    const auto it = m_watchers.find(filter.onlyConnection);
    return it != m_watchers.end() && it->second.recursive > 0;
}

/// Appends an event for the connections that watch `path`, either directly or through a recursive watch on an ancestor.
/// Skips connections that already have this event. Removes the one-time watches that fire, as well as any stale watches
/// encountered.
void WatchTable::trigger(Table& table, std::string_view path, WatchEventType type, const AclList& acl,
                         const ConnectionFilter& filter, std::vector<TriggeredEvent>& out) {
    if (table.empty()) return;
    const bool firesRecursive = type != WatchEventType::NodeChildrenChanged;
    const bool searchAncestors = firesRecursive && hasRecursive(filter);
    std::vector<ConnectionId> recipients;
    for (std::string_view at = path;;) {
        ++m_visits;
        if (const auto it = table.find(at); it != table.end()) {
            std::vector<ConnectionId> consumed;
            auto [watch, end] = group(it->second, firesRecursive, at.size() == path.size(), filter.onlyConnection);
            for (; watch != end; ++watch) {
                ++m_visits;
                const auto [connection, mode] = *watch;
                if (filter.isExcluded && filter.isExcluded(connection)) continue;
                const bool isStale = m_closed.contains(connection);
                if (!isStale) recipients.push_back(connection);
                if (isStale || (mode == Mode::Once && !QS_MUTANT(WatchStays))) consumed.push_back(connection);
            }
            for (const ConnectionId connection : consumed)
                erase(table, connection, at);
        }
        if (at.size() <= 1 || !searchAncestors) break;
        at = at.size() == path.size() ? ancestorAtDepth(parentPath(at), m_recursiveLevels) : parentPath(at);
    }
    if (recipients.empty()) return;
    if (!std::ranges::is_sorted(recipients)) std::ranges::sort(recipients);
    recipients.erase(std::unique(recipients.begin(), recipients.end()), recipients.end());
    if (!out.empty() && out.back().type == type)
        std::erase_if(recipients,
                      [&](ConnectionId c) { return std::ranges::binary_search(out.back().connections, c); });
    if (!recipients.empty()) out.push_back({type, std::string(path), acl, std::move(recipients)});
}

std::vector<TriggeredEvent> WatchTable::fire(const TreeChange& change, const ConnectionFilter& filter) {
    std::vector<TriggeredEvent> out;
    switch (change.kind) {
        case ChangeKind::Created:
            trigger(m_dataTable, change.path, WatchEventType::NodeCreated, change.acl, filter, out);
            trigger(m_childTable, parentPath(change.path), WatchEventType::NodeChildrenChanged, change.parentAcl,
                    filter, out);
            break;
        case ChangeKind::Deleted:
            trigger(m_dataTable, change.path, WatchEventType::NodeDeleted, change.acl, filter, out);
            trigger(m_childTable, change.path, WatchEventType::NodeDeleted, change.acl, filter, out);
            trigger(m_childTable, parentPath(change.path), WatchEventType::NodeChildrenChanged, change.parentAcl,
                    filter, out);
            break;
        case ChangeKind::DataChanged:
            trigger(m_dataTable, change.path, WatchEventType::NodeDataChanged, change.acl, filter, out);
            if (QS_MUTANT(EventForParent))
                trigger(m_childTable, parentPath(change.path), WatchEventType::NodeChildrenChanged, change.acl, filter,
                        out);
            break;
    }
    return out;
}

std::size_t WatchTable::memoryUsageOf(ConnectionId connection) const {
    const auto it = m_watchers.find(connection);
    return it == m_watchers.end() ? 0 : it->second.bytes;
}

WatchTable::WatchCounts WatchTable::dataWatchCounts() const {
    WatchCounts out{0, m_dataTable.size(), 0};
    for (const auto& [connection, watcher] : m_watchers) {
        if (watcher.dataWatches > 0) ++out.connections;
        out.watches += watcher.dataWatches;
    }
    return out;
}

std::vector<std::pair<std::string, ConnectionId>> WatchTable::dataWatches() const {
    std::vector<std::pair<std::string, ConnectionId>> out;
    for (const auto& [path, watchers] : m_dataTable) {
        for (const auto& [connection, mode] : watchers)
            if (!m_closed.contains(connection)) out.emplace_back(path, connection);
    }
    std::ranges::sort(out);
    return out;
}

std::optional<WatchEventType> missedEvent(const Tree& tree, WatchKind kind, std::string_view path, Zxid relativeZxid) {
    const Znode* node = tree.find(path);
    switch (kind) {
        case WatchKind::DataWatch:
            if (!node) return WatchEventType::NodeDeleted;
            if (node->mzxid > relativeZxid) return WatchEventType::NodeDataChanged;
            break;
        case WatchKind::ExistsWatch:
            if (node) return WatchEventType::NodeCreated;
            break;
        case WatchKind::ChildWatch:
            if (!node) return WatchEventType::NodeDeleted;
            if (node->pzxid > relativeZxid && !QS_MUTANT(ReplayForgetsChildren))
                return WatchEventType::NodeChildrenChanged;
            break;
        case WatchKind::Persistent:
        case WatchKind::PersistentRecursive:
            break;
    }
    return std::nullopt;
}

}  // namespace qs::tree
