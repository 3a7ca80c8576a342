#include "engine/zookeeper/tree/watch_table.h"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"

namespace qs::tree {

namespace {

constexpr std::array StoredWatcherTypes{WatcherType::ChildWatches, WatcherType::DataWatches,
                                        WatcherType::PersistentWatches, WatcherType::RecursiveWatches};

constexpr unsigned bitsOf(WatcherType type) {
    return type == WatcherType::AnyWatches ? ~0U : 1U << static_cast<unsigned>(type);
}

constexpr unsigned OneTimeTypes = bitsOf(WatcherType::ChildWatches) | bitsOf(WatcherType::DataWatches);
constexpr unsigned DataTableTypes = ~bitsOf(WatcherType::ChildWatches);
constexpr unsigned ChildTableTypes = bitsOf(WatcherType::ChildWatches) | bitsOf(WatcherType::PersistentWatches);

/// Returns the types of the watches that an event fires on its own path.
constexpr unsigned typesFiredBy(WatchEventType event) {
    if (event == WatchEventType::NodeDeleted) return bitsOf(WatcherType::AnyWatches);
    return event == WatchEventType::NodeChildrenChanged ? ChildTableTypes : DataTableTypes;
}

}  // namespace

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

std::optional<WatcherType> toWatcherType(std::int32_t value) {
    const auto type = static_cast<WatcherType>(value);
    return type >= WatcherType::ChildWatches && type <= WatcherType::RecursiveWatches ? std::optional(type)
                                                                                      : std::nullopt;
}

WatcherType watcherTypeOf(WatchKind kind) {
    using enum WatcherType;
    return std::array{DataWatches, DataWatches, ChildWatches, PersistentWatches, RecursiveWatches}.at(
        static_cast<std::size_t>(kind));
}

bool consumes(WatchEventType event, WatchKind kind) {
    return (bitsOf(watcherTypeOf(kind)) & OneTimeTypes & typesFiredBy(event)) != 0;
}

WatchTable::TypeSet WatchTable::typesOn(ConnectionId connection, std::string_view path) const {
    auto* watcher = findValue(m_watchers, connection);
    if (!watcher) return 0;
    return valueOr(watcher->paths, path);
}

/// Replaces the connection's watches on `path`, and updates all counts.
void WatchTable::setTypes(ConnectionId connection, std::string_view path, TypeSet types) {
    Watcher& watcher = m_watchers[connection];
    const auto own = watcher.paths.try_emplace(std::string(path)).first;
    const auto shared = m_table.try_emplace(own->first).first;
    const TypeSet before = std::exchange(own->second, types);
    Watches& watches = shared->second;
    const auto isDataPath = [&] { return !watches.empty() && watches.rbegin()->first != WatcherType::ChildWatches; };
    if (isDataPath()) --m_dataPaths;
    for (const WatcherType type : StoredWatcherTypes) {
        if ((types & ~before & bitsOf(type)) != 0) watches.emplace(type, connection);
        if ((before & ~types & bitsOf(type)) != 0) watches.erase({type, connection});
    }
    if (isDataPath()) ++m_dataPaths;

    const auto recount = [&](std::size_t& count, TypeSet counted, std::size_t amount = 1) {
        if ((before & counted) != 0) count -= amount;
        if ((types & counted) != 0) count += amount;
    };
    recount(m_size, DataTableTypes);
    recount(m_size, ChildTableTypes);
    recount(watcher.dataWatches, DataTableTypes);
    recount(m_recursive, bitsOf(WatcherType::RecursiveWatches));
    recount(watcher.recursive, bitsOf(WatcherType::RecursiveWatches));
    recount(m_bytes, bitsOf(WatcherType::AnyWatches), estimateBytesFor(path));
    recount(watcher.bytes, bitsOf(WatcherType::AnyWatches), estimateBytesFor(path));

    if (watches.empty()) m_table.erase(shared);
    if (types == 0) watcher.paths.erase(own);
    if (!watcher.paths.empty()) return;
    m_watchers.erase(connection);
    m_closed.erase(connection);
}

void WatchTable::add(ConnectionId connection, WatchKind kind, const std::string& path) {
    // If a closed connection's ID is reused, free its stale watches first.
    if (m_closed.contains(connection)) sweep(connection, SIZE_MAX);
    sweepStaleWatches(2 * estimateBytesFor(path));
    if (kind == WatchKind::PersistentRecursive) m_recursiveLevels = std::max(m_recursiveLevels, pathDepth(path));
    setTypes(connection, path, typesOn(connection, path) | bitsOf(watcherTypeOf(kind)));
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
    while (m_closed.contains(connection) && before - m_bytes < bytes)
        setTypes(connection, m_watchers.at(connection).paths.begin()->first, 0);
    return before - m_bytes;
}

bool WatchTable::remove(ConnectionId connection, const std::string& path, WatcherType type) {
    if (!contains(connection, path, type)) return false;
    setTypes(connection, path, typesOn(connection, path) & ~bitsOf(type));
    return true;
}

bool WatchTable::contains(ConnectionId connection, const std::string& path, WatcherType type) const {
    return !m_closed.contains(connection) && (typesOn(connection, path) & bitsOf(type)) != 0;
}

bool WatchTable::hasRecursive(const ConnectionFilter& filter) const {
    if (!filter.onlyConnection) return m_recursive > 0;
    auto* found = findValue(m_watchers, filter.onlyConnection);
    return found && found->recursive > 0;
}

/// Appends the connections that have a watch of these types on exactly `path`. Removes the one-time watches among them,
/// and any stale watches encountered.
void WatchTable::collect(std::string_view path, TypeSet types, const ConnectionFilter& filter,
                         std::vector<ConnectionId>& recipients) {
    ++m_visits;
    auto* found = findValue(m_table, path);
    if (!found) return;
    const ConnectionId last = filter.onlyConnection ? filter.onlyConnection : ConnectionId{UINT32_MAX};
    std::vector<Watches::value_type> ended;
    for (const WatcherType type : StoredWatcherTypes) {
        if ((types & bitsOf(type)) == 0) continue;
        const bool isConsumed = (bitsOf(type) & OneTimeTypes) != 0 && !QS_MUTANT(WatchStays);
        const auto end = found->upper_bound({type, last});
        for (auto watch = found->lower_bound({type, filter.onlyConnection}); watch != end; ++watch) {
            ++m_visits;
            if (filter.isExcluded && filter.isExcluded(watch->second)) continue;
            const bool isStale = m_closed.contains(watch->second);
            if (!isStale) recipients.push_back(watch->second);
            if (isStale || isConsumed) ended.push_back(*watch);
        }
    }
    for (const auto& [type, connection] : ended)
        setTypes(connection, path, typesOn(connection, path) & ~bitsOf(type));
}

/// Appends an event for the connections that watch `path`, either directly or through a recursive watch on an ancestor.
void WatchTable::trigger(std::string_view path, WatchEventType type, const AclList& acl, const ConnectionFilter& filter,
                         std::vector<TriggeredEvent>& out) {
    std::vector<ConnectionId> recipients;
    collect(path, typesFiredBy(type), filter, recipients);
    const bool searchesAncestors = type != WatchEventType::NodeChildrenChanged && hasRecursive(filter);
    for (std::string_view at = path; searchesAncestors && at.size() > 1;) {
        at = at.size() == path.size() ? ancestorAtDepth(parentPath(at), m_recursiveLevels) : parentPath(at);
        collect(at, bitsOf(WatcherType::RecursiveWatches), filter, recipients);
    }
    if (recipients.empty()) return;
    if (!std::ranges::is_sorted(recipients)) std::ranges::sort(recipients);
    recipients.erase(std::unique(recipients.begin(), recipients.end()), recipients.end());
    out.push_back({type, std::string(path), acl, std::move(recipients)});
}

std::vector<TriggeredEvent> WatchTable::fire(const TreeChange& change, const ConnectionFilter& filter) {
    using enum WatchEventType;
    std::vector<TriggeredEvent> out;
    if (change.kind == ChangeKind::DataChanged) {
        trigger(change.path, NodeDataChanged, change.acl, filter, out);
        if (QS_MUTANT(EventForParent)) trigger(parentPath(change.path), NodeChildrenChanged, change.acl, filter, out);
    } else {
        trigger(change.path, change.kind == ChangeKind::Created ? NodeCreated : NodeDeleted, change.acl, filter, out);
        trigger(parentPath(change.path), NodeChildrenChanged, change.parentAcl, filter, out);
    }
    return out;
}

std::size_t WatchTable::memoryUsageOf(ConnectionId connection) const {
    auto* found = findValue(m_watchers, connection);
    return found ? found->bytes : 0;
}

WatchTable::WatchCounts WatchTable::dataWatchCounts() const {
    WatchCounts out{0, m_dataPaths, 0};
    for (const auto& [connection, watcher] : m_watchers) {
        if (watcher.dataWatches > 0) ++out.connections;
        out.watches += watcher.dataWatches;
    }
    return out;
}

std::vector<std::pair<std::string, ConnectionId>> WatchTable::dataWatches() const {
    std::vector<std::pair<std::string, ConnectionId>> out;
    for (const auto& [connection, watcher] : m_watchers) {
        for (const auto& [path, types] : watcher.paths)
            if ((types & DataTableTypes) != 0 && !m_closed.contains(connection)) out.emplace_back(path, connection);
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
