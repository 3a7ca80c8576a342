#include "app/model/recipes/registry_state.h"

#include <algorithm>
#include <iterator>

#include "app/common/strings/to_qstring.h"
#include "app/model/recipes/lock_state.h"
#include "app/model/recipes/single_znode_lock.h"
#include "app/model/recipes/watched_reads.h"

namespace qs::model {

namespace {

constexpr std::size_t MaxServices = 200;

/// Returns the sorted names of the registered instances.
QStringList registeredNames(const tree::Tree& tree, const std::string& path) {
    QStringList out;
    tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Ephemeral) out << toQString(name);
        return static_cast<std::size_t>(out.size()) < MaxServices;
    });
    out.sort();
    return out;
}

QStringList without(const QStringList& names, const QStringList& others) {
    QStringList out;
    std::ranges::set_difference(names, others, std::back_inserter(out));
    return out;
}

RegisteredService serviceOf(std::string_view name, const tree::Znode& znode, const NodeState& node,
                            const TraceIndex& index, const ClientInfo& clients) {
    RegisteredService out;
    out.name = toQString(name);
    out.session = znode.owner;

    const tree::SessionInfo* session = node.tree.sessions().find(znode.owner);
    out.timeoutMs = session ? session->timeoutMs : 0;
    out.lifetime = sessionLifetime(znode.owner, out.timeoutMs, index, clients);
    if (const RecipeClient* recipeClient = index.shownState().recipes().clientOf(znode.owner))
        out.processState = recipeClient->state;
    if (out.lifetime.state != SessionLifetime::State::Renewed)
        out.timeSinceHeartbeat = VirtualTime::ofMs(out.timeoutMs) - out.lifetime.remaining;
    return out;
}

}  // namespace

RegistryState registryStateOf(const std::string& path, bool tracesAllReads, const TraceIndex& index,
                              const ClientInfo& clients) {
    RegistryState out;
    out.path = path;
    const NodeState* node = newestReplica(index);
    if (!node) return out;

    node->tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Ephemeral)
            out.services.push_back(serviceOf(name, znode, *node, index, clients));
        return out.services.size() < MaxServices;
    });

    const QStringList registered = registeredNames(node->tree, path);
    const RecordedReads recorded = recordedReads(path, command::ClientVerb::List, tracesAllReads, index, clients);
    for (const WatchedRead& watchedRead : watchedReads(path, tree::WatchKind::ChildWatch, index, clients)) {
        const QStringList known =
            registeredNames(index.treeAfter(recorded.latestOf(watchedRead, index.tables())), path);
        const bool isUncertain = watchedRead.mayHaveReadAgain && !recorded.isComplete && known != registered;
        out.consumers.push_back({watchedRead.clientLabel, static_cast<std::size_t>(known.size()),
                                 without(known, registered), without(registered, known), watchedRead.isFrozen,
                                 isUncertain});
    }
    return out;
}

bool isRegistry(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    if (!node || path == "/") return false;

    bool hasInstance = false;
    std::size_t remaining = MaxServices;
    node->tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        hasInstance = znode.kind == tree::ZnodeKind::Ephemeral && !analysis::isUsualElectionName(name);
        return !hasInstance && --remaining > 0;
    });

    return hasInstance && !lockStateOf(path, index, clients).isLockQueue;
}

}  // namespace qs::model
