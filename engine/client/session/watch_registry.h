// WatchRegistry: the watches of a client, kept so that they can be registered again on the next server.
// Source: ZooKeeper 3.8.6 ZKWatchManager.materialize, ClientCnxn.SendThread.primeConnection; zookeeper-protocol.md 2.6.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::client {

class WatchRegistry {
public:
    /// Limit for the paths in one setWatches request, in bytes, so that the request fits a frame.
    static constexpr std::size_t MaxPathBytes = std::size_t{128} * 1024;

    /// Adds a watch that a server has registered. An ExistsWatch is on a missing znode.
    void add(tree::WatchKind kind, const std::string& path);
    /// Removes the one-shot watches that an event has consumed.
    void fired(tree::WatchEventType type, const std::string& path);
    /// Removes all watches on `path`, as the server has done.
    void remove(const std::string& path);
    void clear();
    /// Requests to send after a reconnect, with the paths in order; empty when there are no watches.
    std::vector<codec::SetWatchesRequest> restore(Zxid lastZxid) const;

private:
    std::set<std::string> m_data;
    std::set<std::string> m_exist;
    std::set<std::string> m_child;
    std::set<std::string> m_persistent;
    std::set<std::string> m_recursive;
};

}  // namespace qs::client
