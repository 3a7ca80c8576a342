// Lists the znodes of a subtree, and plans the requests that delete them or set their ACLs.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

/// Returns the path of the child `name` of `parent`. With an empty name, returns the prefix of all descendants.
std::string childPath(const std::string& parent, std::string_view name);

/// Returns the absolute path of a znode whose SubtreeZnode::path is `below`, in a subtree at `root`.
std::string resolvePath(const std::string& root, const std::string& below);
/// The inverse of resolvePath(). Requires: `path` is `root` or one of its descendants.
std::string_view relativePath(const std::string& root, std::string_view path);

/// Returns true for /zookeeper and its descendants.
bool isReservedPath(const std::string& path);

/// How an ensemble is read and written. This limits what a copy can reproduce.
struct EnsembleAccess {
    /// True if znodes are read from a trace or a data directory, and written with commands. All details of a znode are
    /// then visible, but a command cannot contain null data. False for a client session.
    bool isTraced = false;
    bool hasChroot = false;  ///< The server's /zookeeper is out of reach, and /zookeeper is an ordinary path.

    bool reserves(const std::string& path) const { return !hasChroot && isReservedPath(path); }
};

/// Size limits for one multi request. They keep the request well below ZooKeeper's packet limit of 1 MiB.
inline constexpr std::size_t MaxMultiOps = 500;
inline constexpr std::size_t MaxMultiBytes = 500'000;
/// Returns an upper bound on the size of a multi's operation whose path and data have `contentBytes` together.
constexpr std::size_t multiOperationBytes(std::size_t contentBytes) {
    return contentBytes + 64;
}

struct SubtreeZnode {
    std::string path;  ///< Relative to the subtree root: "" for the root itself, "/a/b" for a descendant.
    tree::Data data;
    tree::AclList acl;
    tree::ZnodeKind kind = tree::ZnodeKind::Persistent;
    std::int64_t ttlMs = 0;
    std::int32_t version = 0;
    std::uint32_t sequence = 0;             ///< The number that the next sequential child gets.
    std::optional<std::string> quota = {};  ///< The limits of the znode's quota, as ZooKeeper stores them.
};

/// Subtrees with more znodes than this are processed in the background, because copying them would block the UI.
inline constexpr std::size_t LargeSubtreeZnodeCount = 5'000;
/// Returns true if the znode has more than LargeSubtreeZnodeCount descendants. Does not iterate over its children.
bool isLargeSubtree(const tree::Tree& tree, const std::string& path);

/// Returns the znode at `path` and its descendants, parents first, or nothing if the znode does not exist. Omits each
/// znode that `isOmitted` selects, with its descendants.
std::vector<SubtreeZnode> subtreeOf(const tree::Tree& tree, const std::string& path,
                                    const std::function<bool(const std::string&)>& isOmitted);

struct WritePlan {
    std::vector<command::ClientRequest> requests;
    int deleteCount = 0;  ///< Number of znodes to delete.
    /// Returns true if the plan is a single request and therefore applies atomically.
    bool isAtomic() const { return requests.size() == 1; }
};
/// Returns a plan that deletes the znodes recursively, children first. Each deletion is conditional on the znode's
/// version in `tree`.
WritePlan planDeletion(const tree::Tree& tree, const std::vector<std::string>& paths);
/// Returns requests that set this ACL on all descendants of `path`, children first. Each is conditional on the ACL
/// version in `tree`.
std::vector<command::ClientRequest> recursiveAclRequests(const tree::Tree& tree, const std::string& path,
                                                         const std::string& acl);

}  // namespace qs::model
