// Infers one connection's watches on a server before ZooKeeper 3.9. Source: ZooKeeper 3.8.0 WatchManager,
// WatcherModeManager and DataTree.addWatch; zookeeper-protocol.md 9.24.
//
// Such a server has a data table and a child table, and each keeps one mode per connection and path. addWatch writes to
// both tables, and a read to one. The readers of a trace assume independent watches, as in 3.9. Each function
// therefore returns the corrections that must follow the record of the request or event.
//
// A persistent watch that is left in only one table is reported as the one-time watch of that table, and is set again
// after each event. A recursive watch that is left only in the child table is reported as removed, although it still
// fires for deletions.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/zookeeper/tree/watch_table.h"

namespace qs::apache {

/// The changes to the watches on one path that the record of a request or event does not imply.
struct WatchCorrections {
    std::vector<tree::WatcherType> removed;
    std::vector<tree::WatchKind> set;
};

class SingleModeWatches {
public:
    WatchCorrections onSet(const std::string& path, tree::WatchKind kind);
    WatchCorrections onRemoved(const std::string& path, tree::WatcherType type);
    WatchCorrections onFired(const std::string& path, tree::WatchEventType event);

private:
    /// The watch that each of the server's tables has on one path.
    struct Entries {
        std::optional<tree::WatchKind> data;
        std::optional<tree::WatchKind> child;

        /// Returns the independent watches that fire for the same events.
        std::vector<tree::WatchKind> asIndependentWatches() const;
    };

    /// Stores `entries`, and returns what turns the watches in `assumed` into theirs.
    WatchCorrections store(const std::string& path, const Entries& entries,
                           const std::vector<tree::WatchKind>& assumed);

    std::map<std::string, Entries> m_paths;  ///< A path without watches has no entry.
};

}  // namespace qs::apache
