// Walks a subtree of an external ensemble. Each znode takes one request for its stat or data, one for its ACL if
// needed, and one more to list any children. The walk sets no watches and limits the requests in flight so that other
// clients are not starved.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "app/client/remote_client.h"
#include "app/model/znodes/tree_reader.h"
#include "app/model/znodes/znode_walk.h"

namespace qs::client {

/// Returns a znode with this stat, the open ACL and no data.
tree::Znode znodeOf(const tree::Stat& stat);

/// Returns the stat and ACL from a getACL response, or nullopt if the request failed.
std::optional<tree::Znode> znodeWithAcl(const Response& response);
/// Returns a reader that walks the ensemble's znodes. `client` must outlive it.
model::TreeReader remoteTreeReader(RemoteClient& client);

class SubtreeWalk : public model::ZnodeWalk {
    Q_OBJECT
public:
    /// Maximum number of requests in flight. Halved when fetching data.
    static constexpr int MaxInFlight = 16;
    /// The walk fails if the paths found so far use more memory than this. A malicious server could report an endless
    /// tree.
    static constexpr std::size_t MaxPathBytes = 256UZ << 20U;

    struct WalkOptions {
        bool fetchesData = false;
        bool skipsProtectedZnodes = false;  ///< Skip znodes whose ACL denies access instead of failing.
        bool fetchesAcl = false;
        std::function<bool(const std::string& path)> isWanted = {};  ///< See TreeQuery::isWanted.
    };

    /// Walks the subtree at `path`. Znodes that are deleted during the walk are omitted. A znode that is skipped
    /// because of its ACL is reported with an empty stat, no data and tree::unknownAcl().
    SubtreeWalk(RemoteClient& client, const std::string& path, WalkOptions options, QObject* parent = nullptr);
    ~SubtreeWalk() override;

private:
    struct PendingChildren {
        std::string prefix;  ///< The common prefix of the children's paths.
        std::vector<std::string> names;
        std::size_t nextIndex = 0;  ///< Index of the next name to request. Always less than names.size().
    };

    void sendNextRequests();
    void issueRequest(Verb verb, const std::string& path, RemoteClient::Callback done);
    void readZnode(const std::string& path);
    void visit(const std::string& path, const tree::Znode& znode, qint64 dataLength);
    void listChildren(const std::string& path);

    RemoteClient& m_client;
    const WalkOptions m_options;
    std::deque<PendingChildren> m_todo;
    int m_inFlight = 0;
    std::size_t m_pathBytes = 0;  ///< The estimated memory for all paths found so far.
};

}  // namespace qs::client
