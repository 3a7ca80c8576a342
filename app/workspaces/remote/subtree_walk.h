// Visits a znode of an ensemble that others run and everything below it. Each znode takes one request for its stat or
// its data and, if it has children, one for their names. No watch is set, and few requests are under way at a time, so
// that other clients are served meanwhile.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "app/views/znodes/browser/znode_source.h"
#include "app/workspaces/remote/remote_client.h"

namespace qs::app {

/// Returns a znode with this stat, the open ACL and no data.
tree::Znode znodeOf(const tree::Stat& stat);

class SubtreeWalk : public ZnodeWalk {
    Q_OBJECT
public:
    /// Greatest number of requests under way; half of it if they are for data.
    static constexpr int MaxInFlight = 16;
    /// The walk fails if the paths that it has found take more memory than this. A server can invent an endless tree.
    static constexpr std::size_t MaxPathBytes = std::size_t{256} << 20U;

    struct Options {
        bool withData = false;
        bool skipsProtected = false;  ///< a znode that the ACL keeps closed does not end the walk
    };

    /// Walks the subtree at `path`. Znodes that are deleted during the walk are omitted. A skipped znode is visited
    /// with an empty stat and no data.
    SubtreeWalk(RemoteClient& client, const std::string& path, Options options, QObject* parent = nullptr);
    ~SubtreeWalk() override;

private:
    struct Folder {
        std::string prefix;  ///< the beginning of the paths of its children
        std::vector<std::string> names;
        std::size_t next = 0;  ///< index of the first name that was not asked for. Invariant: there is one
    };

    void sendNextRequests();
    void issueRequest(client::Verb verb, const std::string& path, RemoteClient::Callback done);
    void readZnode(const std::string& path);
    void listChildren(const std::string& path);

    RemoteClient& m_client;
    const Options m_options;
    std::deque<Folder> m_todo;
    int m_inFlight = 0;           ///< number of requests under way
    std::size_t m_pathBytes = 0;  ///< The estimated memory for all paths found so far.
};

}  // namespace qs::app
