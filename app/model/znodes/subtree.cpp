#include "app/model/znodes/subtree.h"

#include <algorithm>
#include <set>

#include "app/model/clients/gui_client.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::app {

using command::ClientRequest;
using command::ClientVerb;
using command::MultiOperation;

namespace {

/// Size limits for one multi request. They keep the request well below ZooKeeper's packet limit of 1 MiB.
constexpr std::size_t MaxMultiOps = 500;
constexpr std::size_t MaxMultiBytes = 500'000;

bool hasAncestorIn(const std::set<std::string, std::less<>>& paths, std::string_view path) {
    for (auto end = path.rfind('/'); end != std::string_view::npos && end > 0; end = path.rfind('/', end - 1))
        if (paths.contains(path.substr(0, end))) return true;
    return false;
}

bool hasOpenAcl(const SubtreeZnode& znode) {
    return *znode.acl == *tree::openAcl();
}

MultiOperation part(ClientVerb verb, const std::string& path, const std::string& data, std::int32_t version) {
    MultiOperation out;
    out.verb = verb;
    out.path = path;
    out.data = data;
    out.version = version;
    return out;
}

/// Packs consecutive operations into multi requests. An operation that is not allowed in a multi is sent as a separate
/// request, in its original order.
class Planner {
public:
    void add(MultiOperation p) {
        const std::size_t size = p.path.size() + p.data.size() + 64;
        if (m_multi.parts.size() == MaxMultiOps || (m_bytes + size > MaxMultiBytes && !m_multi.parts.empty())) flush();
        m_bytes += size;
        m_multi.parts.push_back(std::move(p));
    }
    void add(ClientRequest request) {
        flush();
        m_requests.push_back(std::move(request));
    }
    std::vector<ClientRequest> take() {
        flush();
        return std::move(m_requests);
    }

private:
    void flush() {
        if (m_multi.parts.empty()) return;
        m_multi.client = GuiClient::ClientName;
        m_multi.verb = ClientVerb::Multi;
        m_requests.push_back(std::exchange(m_multi, {}));
        m_bytes = 0;
    }

    std::vector<ClientRequest> m_requests;
    ClientRequest m_multi;
    std::size_t m_bytes = 0;
};

void collect(const tree::Tree& tree, const std::string& root, const std::string& path, std::vector<SubtreeZnode>& out) {
    const tree::Znode* znode = tree.find(path);
    if (!znode || path == "/zookeeper") return;
    const std::string below = path == root ? std::string() : path.substr(root == "/" ? 0 : root.size());
    const bool hasTtl = znode->kind == tree::ZnodeKind::Ttl;
    out.push_back({below, znode->data, znode->acl, znode->kind, hasTtl ? znode->ttlMs() : 0, znode->version});
    if (znode->childCount == 0) return;
    for (const std::string& name : tree.children(path)) {
        collect(tree, root, childPath(path, name), out);
    }
}

std::string resolvePath(const std::string& target, const std::string& below) {
    if (below.empty()) return target;
    return target == "/" ? below : target + below;
}

CreateMode modeOf(tree::ZnodeKind kind) {
    if (kind == tree::ZnodeKind::Container) return CreateMode::Container;
    return kind == tree::ZnodeKind::Ttl ? CreateMode::Ttl : CreateMode::Persistent;
}

}  // namespace

std::string childPath(const std::string& parent, std::string_view name) {
    std::string path = parent;
    if (parent != "/") path += '/';
    path += name;
    return path;
}

bool isReservedPath(const std::string& path) {
    return path == "/zookeeper" || path.starts_with("/zookeeper/");
}

bool isLargeSubtree(const tree::Tree& tree, const std::string& path) {
    return static_cast<std::size_t>(tree.descendantCount(path)) > LargeSubtreeZnodeCount;
}

std::vector<SubtreeZnode> subtreeOf(const tree::Tree& tree, const std::string& path) {
    std::vector<SubtreeZnode> out;
    collect(tree, path, path, out);
    return out;
}

WritePlan planCreation(const std::vector<SubtreeZnode>& znodes, const std::string& target, const tree::Tree& tree,
                       ImportPolicy policy) {
    WritePlan plan;
    Planner planner;
    for (const SubtreeZnode& znode : znodes) {
        const std::string path = resolvePath(target, znode.path);
        const tree::Znode* existing = tree.find(path);
        const bool ephemeral = znode.kind == tree::ZnodeKind::Ephemeral;
        if (existing && policy.overwriteExisting && *existing->data != *znode.data) {
            planner.add(part(ClientVerb::Set, path, std::string(*znode.data), existing->version));
            ++plan.updateCount;
        } else if (existing || (ephemeral && policy.ephemeralPolicy == EphemeralPolicy::Skip)) {
            ++plan.skippedCount;
        } else {
            const CreateMode mode = modeOf(znode.kind);
            if (mode == CreateMode::Persistent && hasOpenAcl(znode)) {
                planner.add(part(ClientVerb::Create, path, std::string(*znode.data), -1));
            } else {
                const std::string acl = hasOpenAcl(znode) ? std::string() : tree::formatAcl(*znode.acl);
                planner.add(createRequest(path, std::string(*znode.data), mode, znode.ttlMs, acl));
            }
            ++plan.createCount;
        }
    }
    plan.requests = planner.take();
    return plan;
}

WritePlan planDeletion(const tree::Tree& tree, const std::vector<std::string>& paths) {
    std::vector<SubtreeZnode> all;  // Parents first, with absolute paths.
    const std::set<std::string, std::less<>> selected(paths.begin(), paths.end());
    for (const std::string& path : selected) {
        if (hasAncestorIn(selected, path)) continue;
        for (SubtreeZnode& znode : subtreeOf(tree, path)) {
            znode.path = resolvePath(path, znode.path);
            all.push_back(std::move(znode));
        }
    }
    WritePlan plan;
    Planner planner;
    if (all.size() == 1) {
        planner.add(deleteRequest(all.front().path, all.front().version));
    } else {
        for (auto znode = all.rbegin(); znode != all.rend(); ++znode)
            planner.add(part(ClientVerb::Delete, znode->path, {}, znode->version));
    }
    plan.deleteCount = static_cast<int>(all.size());
    plan.requests = planner.take();
    return plan;
}

std::vector<ClientRequest> recursiveAclRequests(const tree::Tree& tree, const std::string& path,
                                                const std::string& acl) {
    std::vector<ClientRequest> out;
    const std::vector<SubtreeZnode> znodes = subtreeOf(tree, path);
    for (auto znode = znodes.rbegin(); znode != znodes.rend() && !znode->path.empty(); ++znode) {
        const std::string below = resolvePath(path, znode->path);
        if (tree::formatAcl(*znode->acl) != acl) out.push_back(setAclRequest(below, acl, tree.find(below)->aversion));
    }
    return out;
}

}  // namespace qs::app
