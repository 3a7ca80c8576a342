#include "engine/server/apache/single_mode_watches.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::apache {

using tree::WatcherType;
using tree::WatchKind;

std::vector<WatchKind> SingleModeWatches::Entries::asIndependentWatches() const {
    if (data == WatchKind::Persistent && child == WatchKind::Persistent) return {WatchKind::Persistent};

    std::vector<WatchKind> out;
    if (data) out.push_back(data == WatchKind::Persistent ? WatchKind::DataWatch : *data);
    if (child && child != WatchKind::PersistentRecursive) out.push_back(WatchKind::ChildWatch);
    return out;
}

WatchCorrections SingleModeWatches::onSet(const std::string& path, WatchKind kind) {
    Entries entries = valueOr(m_paths, path);
    std::vector<WatchKind> assumed = entries.asIndependentWatches();
    assumed.push_back(kind);

    const WatcherType type = tree::watcherTypeOf(kind);
    if (type != WatcherType::ChildWatches) entries.data = kind;
    if (type != WatcherType::DataWatches) entries.child = kind;
    return store(path, entries, assumed);
}

/// The type selects a table, whatever the mode of its entry is.
WatchCorrections SingleModeWatches::onRemoved(const std::string& path, WatcherType type) {
    Entries entries = valueOr(m_paths, path);
    std::vector<WatchKind> assumed = entries.asIndependentWatches();
    std::erase_if(assumed, [type](WatchKind kind) { return tree::selects(type, kind); });

    if (tree::selects(type, WatchKind::DataWatch)) entries.data.reset();
    if (tree::selects(type, WatchKind::ChildWatch)) entries.child.reset();
    return store(path, entries, assumed);
}

WatchCorrections SingleModeWatches::onFired(const std::string& path, tree::WatchEventType event) {
    const auto isConsumed = [event](WatchKind kind) { return tree::consumes(event, kind); };
    Entries entries = valueOr(m_paths, path);
    std::vector<WatchKind> assumed = entries.asIndependentWatches();
    std::erase_if(assumed, isConsumed);

    if (entries.data && isConsumed(*entries.data)) entries.data.reset();
    if (entries.child && isConsumed(*entries.child)) entries.child.reset();
    return store(path, entries, assumed);
}

WatchCorrections SingleModeWatches::store(const std::string& path, const Entries& entries,
                                          const std::vector<WatchKind>& assumed) {
    if (entries.data || entries.child) {
        m_paths[path] = entries;
    } else {
        m_paths.erase(path);
    }

    WatchCorrections out;
    const std::vector<WatchKind> actual = entries.asIndependentWatches();
    for (const WatchKind kind : assumed) {
        const WatcherType type = tree::watcherTypeOf(kind);
        if (!std::ranges::contains(actual, type, tree::watcherTypeOf)) out.removed.push_back(type);
    }
    for (const WatchKind kind : actual)
        if (!std::ranges::contains(assumed, tree::watcherTypeOf(kind), tree::watcherTypeOf)) out.set.push_back(kind);
    return out;
}

}  // namespace qs::apache
