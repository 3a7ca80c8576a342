#include "engine/analysis/semaphore_paths.h"

#include "engine/client/recipes/lock_contender.h"

namespace qs::analysis {

namespace {

constexpr std::string_view KazooGateSuffix = "-__lock__";

SemaphorePaths curatorPaths(const std::string& path) {
    const std::string prefix = path == "/" ? path : path + '/';
    return {path, prefix + "locks", prefix + "leases"};
}

SemaphorePaths kazooPaths(const std::string& path) {
    return {path, path + std::string(KazooGateSuffix), path};
}

bool isCuratorLease(std::string_view name) {
    return name.contains("-lease-");
}

/// Curator creates the parent of the leases as a container, and it is empty while nobody holds the semaphore.
bool hasCuratorLeases(const tree::Tree& tree, const std::string& leases) {
    const tree::Znode* parent = tree.find(leases);
    if (!parent) return false;

    // The first child decides, if there is one.
    bool out = parent->kind == tree::ZnodeKind::Container;
    tree.forEachChild(leases, [&out](std::string_view name, const tree::Znode&) {
        out = isCuratorLease(name);
        return false;
    });
    return out;
}

/// kazoo never deletes its gate, so the gate may be left over from an earlier use of the path.
bool hasLockQueue(const tree::Tree& tree, const std::string& path) {
    bool out = false;
    tree.forEachChild(path, [&out](std::string_view name, const tree::Znode&) {
        const auto contender = recipes::parseContender(name);
        out = contender && contender->kind != recipes::LockContender::Kind::Unknown;
        return false;
    });
    return out;
}

}  // namespace

std::optional<SemaphorePaths> kazooSemaphoreOfGate(const std::string& path) {
    if (!path.ends_with(KazooGateSuffix)) return std::nullopt;
    return kazooPaths(path.substr(0, path.size() - KazooGateSuffix.size()));
}

SemaphorePaths semaphoreOfLease(const std::string& znode) {
    const std::string parent(tree::parentPath(znode));
    const bool isCurator = tree::baseName(parent) == "leases" && isCuratorLease(tree::baseName(znode));
    return isCurator ? curatorPaths(std::string(tree::parentPath(parent))) : kazooPaths(parent);
}

std::optional<SemaphorePaths> findSemaphore(const tree::Tree& tree, const std::string& path) {
    SemaphorePaths kazoo = kazooSemaphoreOfGate(path).value_or(kazooPaths(path));
    if (tree.find(kazoo.gate) && !hasLockQueue(tree, kazoo.path)) return kazoo;

    if (SemaphorePaths own = curatorPaths(path); hasCuratorLeases(tree, own.leases)) return own;

    if (!path.ends_with("/locks") && !path.ends_with("/leases")) return std::nullopt;
    SemaphorePaths parent = curatorPaths(std::string(tree::parentPath(path)));
    return hasCuratorLeases(tree, parent.leases) ? std::optional(std::move(parent)) : std::nullopt;
}

}  // namespace qs::analysis
