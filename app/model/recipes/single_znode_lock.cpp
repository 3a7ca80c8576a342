#include "app/model/recipes/single_znode_lock.h"

#include <algorithm>
#include <ranges>

#include "app/model/recipes/lock_text.h"
#include "app/model/recipes/watched_reads.h"

namespace qs::model {

namespace {

using analysis::Claim;

/// Returns the owners that have created the znode up to the cursor, oldest first.
std::vector<const Claim*> ownersSoFar(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    std::vector<const Claim*> out = holdsOf(path, clients);
    std::erase_if(out, [&index](const Claim* each) {
        return each->kind != Claim::Kind::Single || each->createdAt > index.now();
    });
    return out;
}

/// Returns whether a program has failed to create the znode of another one. That does not count if a third client
/// watches the parent, as the consumer of a registry does.
bool isContended(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const std::list<Claim>& owners = clients.locks.claimsOn(path);
    const std::map<SessionId, VirtualTime>& rivals = clients.locks.rivalsFor(path);
    const auto hasTried = [&index](const auto& rival) { return rival.second <= index.now(); };
    const auto isConsumer = [&](const WatchedRead& read) {
        return !rivals.contains(read.session) && !std::ranges::contains(owners, read.session, &Claim::session);
    };

    const std::string parent(tree::parentPath(path));
    return std::ranges::any_of(owners, &Claim::isContended) && std::ranges::any_of(rivals, hasTried) &&
           std::ranges::none_of(watchedReads(parent, tree::WatchKind::ChildWatch, index, clients), isConsumer);
}

/// Returns the connected sessions that watch the znode or, if `countsParent` is set, the children of its parent.
std::set<SessionId> watchersOf(const std::string& path, bool countsParent, const TraceIndex& index) {
    constexpr std::size_t MaxExaminedWatches = 32;  // A lock client normally has one.
    const auto isRelevant = [&](const analysis::WatchSpan& watch) {
        const std::string& watched = index.tables().text(watch.path);
        const bool coversChildren = countsParent && !tree::selects(tree::WatcherType::DataWatches, watch.kind);
        return watch.isSetAt(index.now()) && (watched == path || (coversChildren && watched == tree::parentPath(path)));
    };

    std::set<SessionId> out;
    for (const auto& [id, client] : index.clients()) {
        const analysis::ConnectionSpan* connection = index.clientDirectory().connection(id);
        if (!connection || out.size() == analysis::LockQueue::MaxPositions) continue;

        const auto& all = connection->watches;
        const auto end = std::ranges::upper_bound(all, index.shownState().seq(), {}, &analysis::WatchSpan::setSeq);
        const auto newest =
            std::ranges::subrange(all.begin(), end) | std::views::reverse | std::views::take(MaxExaminedWatches);
        if (std::ranges::any_of(newest, isRelevant)) out.insert(client.session);
    }
    return out;
}

bool hasEphemeralSibling(const std::string& path, const tree::Tree& tree) {
    constexpr int MaxExaminedSiblings = 64;
    int examinedCount = 0;
    bool isFound = false;
    tree.forEachChild(tree::parentPath(path), [&](std::string_view name, const tree::Znode& znode) {
        isFound = znode.kind == tree::ZnodeKind::Ephemeral && name != tree::baseName(path);
        return !isFound && ++examinedCount < MaxExaminedSiblings;
    });
    return isFound;
}

}  // namespace

std::optional<LockState> singleZnodeLockAt(const std::string& path, const tree::Tree& tree, const TraceIndex& index,
                                           const ClientInfo& clients) {
    std::vector<const Claim*> owners = ownersSoFar(path, index, clients);
    const tree::Znode* znode = tree.find(path);
    if (owners.empty() || (znode && znode->kind != tree::ZnodeKind::Ephemeral)) return std::nullopt;

    LockState out{.path = path, .kind = LockState::Kind::SingleZnode, .queue = {}};
    const Claim* owner = owners.back()->existsAt(index.now()) ? owners.back() : nullptr;
    if (owner) owners.pop_back();
    if (!owners.empty()) out.handoverText = handoverText(*owners.back(), index, clients);
    if (!owner) return out;

    out.queue.emplace_back(lockEntryOf(*owner, index, clients)).isHolder = true;

    // A rival has failed to create the znode during the term of the current owner.
    std::set<SessionId> rivals;
    for (const auto& [session, triedAt] : clients.locks.rivalsFor(path))
        if (owner->createdAt <= triedAt && triedAt <= index.now()) rivals.insert(session);

    const std::set<SessionId> watchers = watchersOf(path, /*countsParent=*/true, index);
    std::set<SessionId> others = watchers;
    others.insert(rivals.begin(), rivals.end());

    // Only a rival that also watches is certainly waiting. A mere watcher may be an observer.
    for (const SessionId session : others) {
        if (session == owner->session || !tree.sessions().find(session)) continue;

        Claim waiter;
        waiter.session = session;
        LockEntry& entry = out.queue.emplace_back(lockEntryOf(waiter, index, clients));
        if (watchers.contains(session)) entry.watchedEntryIndex = 0;
        entry.isUncertain = !rivals.contains(session) || !watchers.contains(session);
    }

    out.queueLength = out.queue.size();
    out.isLockQueue = isContended(path, index, clients);
    return out;
}

bool isElectionZnode(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    const std::vector<const Claim*> owners = ownersSoFar(path, index, clients);
    if (!node || owners.empty()) return false;
    if (isContended(path, index, clients)) return true;
    if (hasEphemeralSibling(path, node->tree)) return false;  // This suggests a registry.
    if (analysis::isUsualElectionName(tree::baseName(path))) return true;

    std::set<SessionId> watchers = watchersOf(path, /*countsParent=*/false, index);
    watchers.erase(owners.back()->session);
    return !watchers.empty();
}

}  // namespace qs::model
