#include "app/model/znodes/subtree.h"

#include <algorithm>
#include <set>

#include "app/model/clients/gui_client.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::model {

using command::ClientRequest;
using command::ClientVerb;

namespace {

bool hasAncestorIn(const std::set<std::string, std::less<>>& paths, std::string_view path) {
    for (auto end = path.rfind('/'); end != std::string_view::npos && end > 0; end = path.rfind('/', end - 1))
        if (paths.contains(path.substr(0, end))) return true;
    return false;
}

bool isServerRoot(const std::string& path) {
    return path == "/zookeeper";
}

/// Packs the deletions into as few multi requests as possible, in their original order.
std::vector<ClientRequest> packDeletions(const std::vector<SubtreeZnode>& znodes) {
    std::vector<ClientRequest> requests;
    std::size_t bytes = 0;
    for (const SubtreeZnode& znode : znodes) {
        const std::size_t size = multiOperationBytes(znode.path.size());
        const bool needsNewMulti =
            requests.empty() || requests.back().parts.size() == MaxMultiOps || bytes + size > MaxMultiBytes;
        if (needsNewMulti) {
            ClientRequest& multi = requests.emplace_back();
            multi.client = GuiClient::ClientName;
            multi.verb = ClientVerb::Multi;
            bytes = 0;
        }

        bytes += size;
        requests.back().parts.push_back(
            {.verb = ClientVerb::Delete, .path = znode.path, .data = {}, .version = znode.version});
    }
    return requests;
}

}  // namespace

std::string childPath(const std::string& parent, std::string_view name) {
    std::string path = parent;
    if (parent != "/") path += '/';
    path += name;
    return path;
}

std::string resolvePath(const std::string& root, const std::string& below) {
    if (below.empty()) return root;
    return root == "/" ? below : root + below;
}

std::string_view relativePath(const std::string& root, std::string_view path) {
    if (path == root) return {};
    return root == "/" ? path : path.substr(root.size());
}

bool isReservedPath(const std::string& path) {
    return path == "/zookeeper" || path.starts_with("/zookeeper/");
}

bool isLargeSubtree(const tree::Tree& tree, const std::string& path) {
    return static_cast<std::size_t>(tree.descendantCount(path)) > LargeSubtreeZnodeCount;
}

std::vector<SubtreeZnode> subtreeOf(const tree::Tree& tree, const std::string& path,
                                    const std::function<bool(const std::string&)>& isOmitted) {
    std::vector<SubtreeZnode> out;
    for (std::vector<std::string> pending{path}; !pending.empty();) {
        const std::string current = std::move(pending.back());
        pending.pop_back();
        const tree::Znode* znode = tree.find(current);
        if (!znode || isOmitted(current)) continue;

        out.push_back({.path = std::string(relativePath(path, current)),
                       .data = znode->data,
                       .acl = znode->acl,
                       .kind = znode->kind,
                       .ttlMs = znode->kind == tree::ZnodeKind::Ttl ? znode->ttlMs() : 0,
                       .version = znode->version,
                       .sequence = static_cast<std::uint32_t>(znode->cversion)});
        if (znode->childCount == 0) continue;

        const std::vector<std::string> names = tree.children(current);
        for (auto name = names.rbegin(); name != names.rend(); ++name)
            pending.push_back(childPath(current, *name));
    }
    return out;
}

WritePlan planDeletion(const tree::Tree& tree, const std::vector<std::string>& paths) {
    std::vector<SubtreeZnode> all;  // Parents first, with absolute paths.
    const std::set<std::string, std::less<>> selected(paths.begin(), paths.end());
    for (const std::string& path : selected) {
        if (hasAncestorIn(selected, path)) continue;
        for (SubtreeZnode& znode : subtreeOf(tree, path, isServerRoot)) {
            znode.path = resolvePath(path, znode.path);
            all.push_back(std::move(znode));
        }
    }

    if (all.size() == 1) return {{deleteRequest(all.front().path, all.front().version)}, 1};
    std::ranges::reverse(all);
    return {packDeletions(all), static_cast<int>(all.size())};
}

std::vector<ClientRequest> recursiveAclRequests(const tree::Tree& tree, const std::string& path,
                                                const std::string& acl) {
    std::vector<ClientRequest> out;
    const std::vector<SubtreeZnode> znodes = subtreeOf(tree, path, isServerRoot);
    for (auto znode = znodes.rbegin(); znode != znodes.rend() && !znode->path.empty(); ++znode) {
        const std::string below = resolvePath(path, znode->path);
        if (tree::formatAcl(*znode->acl) != acl) out.push_back(setAclRequest(below, acl, tree.find(below)->aversion));
    }
    return out;
}

}  // namespace qs::model
