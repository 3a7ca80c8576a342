// WatchRegistry: tracks a client's watches so that they can be restored after a reconnect.
// Source: ZooKeeper 3.8.6 ZKWatchManager.materialize, ClientCnxn.SendThread.primeConnection; zookeeper-protocol.md 2.6.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::client {

class WatchRegistry {
public:
    /// Maximum total size of the paths in one setWatches request, so that it fits in a frame.
    static constexpr std::size_t MaxPathBytes = 128UZ * 1024;

    /// Adds a watch that a server has registered. An ExistsWatch is a watch on a missing znode.
    void add(tree::WatchKind kind, const std::string& path);
    /// Removes the one-shot watches that an event has consumed.
    void onWatchFired(tree::WatchEventType type, const std::string& path);
    /// Removes all watches on `path` after the server has removed them.
    void remove(const std::string& path);
    void clear();
    /// Returns the setWatches requests to send after a reconnect, with sorted paths. Empty if there are no watches.
    std::vector<codec::SetWatchesRequest> makeRestoreRequests(Zxid lastZxid) const;

private:
    std::map<tree::WatchKind, std::set<std::string>> m_paths;
};

}  // namespace qs::client
