// Copies of a znode with everything below it, and plans of the requests that import, duplicate, move or delete such a
// subtree.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

/// Returns the path of the child `name` of `parent`. With an empty name, returns the prefix of all descendants.
std::string childPath(const std::string& parent, std::string_view name);

/// Returns true for /zookeeper and its descendants.
bool ownedByServer(const std::string& path);

struct SubtreeZnode {
    std::string path;  ///< path relative to the root of the subtree: "" for the root itself, "/a/b" for a descendant
    tree::Data data;
    tree::AclList acl;
    tree::ZnodeKind kind = tree::ZnodeKind::Persistent;
    std::int64_t ttlMs = 0;
    std::int32_t version = 0;
};

/// Number of znodes above which a copy or a plan takes longer than a key may take.
inline constexpr std::size_t LargeSubtreeSize = 5'000;
/// Whether more than LargeSubtreeSize are below the path. Takes no walk over the children of a znode.
bool isLargeSubtree(const tree::Tree& tree, const std::string& path);

/// The znode at `path` and its descendants, parents first; empty if there is no such znode. /zookeeper is left out, as
/// it belongs to the server.
std::vector<SubtreeZnode> subtreeOf(const tree::Tree& tree, const std::string& path);

enum class EphemeralPolicy { Skip, MakePersistent };
struct ImportPolicy {
    bool overwrite = false;  ///< the import replaces the data of znodes that exist
    EphemeralPolicy ephemerals = EphemeralPolicy::Skip;
};
struct WritePlan {
    std::vector<command::ClientRequest> requests;
    int creates = 0;  ///< number of znodes that the plan creates
    int sets = 0;     ///< number of znodes whose data the plan sets
    int deletes = 0;  ///< number of znodes that the plan deletes
    int skipped = 0;  ///< number of znodes not written, because they exist already or are ephemerals
    /// Whether the plan is one request, which takes effect as a whole or not at all.
    bool atomic() const { return requests.size() == 1; }
};
/// Plan that writes the subtree `znodes` with its root at `target`. `tree`: the present tree, to see which znodes
/// exist.
WritePlan createPlan(const std::vector<SubtreeZnode>& znodes, const std::string& target, const tree::Tree& tree,
                     ImportPolicy policy);
/// Plan that deletes the znodes and everything below them, children first. A znode is deleted only if its version is
/// still the one in `tree`.
WritePlan deletePlan(const tree::Tree& tree, const std::vector<std::string>& paths);
/// Requests that give all znodes below `path` this ACL, children first, each if its ACL is still the one in `tree`.
std::vector<command::ClientRequest> recursiveAclRequests(const tree::Tree& tree, const std::string& path,
                                                         const std::string& acl);
/// Plan that creates the subtree of `path` at `target` and deletes the old one, in one multi. The plan has no request
/// if the subtree is too large for one multi, or has a znode that is not persistent or has another ACL than the open
/// one.
WritePlan movePlan(const tree::Tree& tree, const std::string& path, const std::string& target);

}  // namespace qs::app
