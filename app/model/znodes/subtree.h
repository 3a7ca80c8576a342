// Copies subtrees, and plans the requests that import or delete them.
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
bool isReservedPath(const std::string& path);

struct SubtreeZnode {
    std::string path;  ///< Relative to the subtree root: "" for the root itself, "/a/b" for a descendant.
    tree::Data data;
    tree::AclList acl;
    tree::ZnodeKind kind = tree::ZnodeKind::Persistent;
    std::int64_t ttlMs = 0;
    std::int32_t version = 0;
};

/// Subtrees with more znodes than this are processed in the background, because copying them would block the UI.
inline constexpr std::size_t LargeSubtreeZnodeCount = 5'000;
/// Returns true if the znode has more than LargeSubtreeZnodeCount descendants. Does not iterate over its children.
bool isLargeSubtree(const tree::Tree& tree, const std::string& path);

/// Returns the znode at `path` and its descendants, parents first, or nothing if the znode does not exist. Excludes
/// /zookeeper, which belongs to the server.
std::vector<SubtreeZnode> subtreeOf(const tree::Tree& tree, const std::string& path);

enum class EphemeralPolicy { Skip, MakePersistent };
struct ImportPolicy {
    bool overwriteExisting = false;  ///< Whether to replace the data of existing znodes.
    EphemeralPolicy ephemeralPolicy = EphemeralPolicy::Skip;
};
struct WritePlan {
    std::vector<command::ClientRequest> requests;
    int createCount = 0;   ///< Number of znodes to create.
    int updateCount = 0;   ///< Number of znodes to update.
    int deleteCount = 0;   ///< Number of znodes to delete.
    int skippedCount = 0;  ///< Number of znodes skipped because they already exist or are ephemeral.
    /// Returns true if the plan is a single request and therefore applies atomically.
    bool isAtomic() const { return requests.size() == 1; }
};
/// Returns a plan that writes the subtree `znodes` rooted at `target`. `tree` is the current tree, used to check which
/// znodes exist.
WritePlan planCreation(const std::vector<SubtreeZnode>& znodes, const std::string& target, const tree::Tree& tree,
                       ImportPolicy policy);
/// Returns a plan that deletes the znodes recursively, children first. Each deletion is conditional on the znode's
/// version in `tree`.
WritePlan planDeletion(const tree::Tree& tree, const std::vector<std::string>& paths);
/// Returns requests that set this ACL on all descendants of `path`, children first. Each is conditional on the ACL
/// version in `tree`.
std::vector<command::ClientRequest> recursiveAclRequests(const tree::Tree& tree, const std::string& path,
                                                         const std::string& acl);

}  // namespace qs::app
