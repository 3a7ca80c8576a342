#include "app/model/recipes/single_znode_lock.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "app/model/recipes/lock_text.h"
#include "app/model/recipes/watched_reads.h"
#include "engine/analysis/program_name.h"

namespace qs::model {

namespace {

/// Returns the owners that have created the znode up to the cursor, oldest first.
std::span<const LockHold> ownersSoFar(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const std::vector<LockHold>& owners = clients.locks.ownersOf(path);
    return {owners.begin(), std::ranges::upper_bound(owners, index.now(), {}, &LockHold::acquiredAt)};
}

/// Returns whether a program has failed to create the znode of another one. A service that registers again can do the
/// same, so this does not count if a third client watches the parent, as the consumer of a registry does.
bool isContended(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const auto programOf = [&clients](SessionId session) {
        return analysis::programNameOf(clientNameOrSessionId(session, clients.requests).toStdString());
    };

    const std::vector<LockHold>& owners = clients.locks.ownersOf(path);
    const std::map<SessionId, VirtualTime>& rivals = clients.locks.rivalsFor(path);
    const auto hasCompeted = [&](const auto& rival) {
        const auto isOther = [&](const LockHold& owner) { return programOf(owner.session) != programOf(rival.first); };
        return rival.second <= index.now() && std::ranges::any_of(owners, isOther);
    };
    const auto isConsumer = [&](const WatchedRead& read) {
        return !rivals.contains(read.session) && !std::ranges::contains(owners, read.session, &LockHold::session);
    };

    const std::string parent(tree::parentPath(path));
    return std::ranges::any_of(rivals, hasCompeted) &&
           std::ranges::none_of(watchedReads(parent, tree::WatchKind::ChildWatch, index, clients), isConsumer);
}

/// Returns the connected sessions that would be notified of the znode's deletion.
std::set<SessionId> watchersOf(const std::string& path, const LockEvidence& evidence) {
    std::set<SessionId> out;
    for (const auto& [connection, client] : evidence.index.clients()) {
        if (out.size() == LockState::MaxQueueEntries) break;
        if (evidence.watches(client.session, path) || evidence.watchesChildren(client.session, tree::parentPath(path)))
            out.insert(client.session);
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

std::optional<LockState> singleZnodeLockAt(const std::string& path, const LockEvidence& evidence) {
    const auto& [data, index, clients] = evidence;
    const tree::Znode* znode = data.find(path);
    const auto owners = ownersSoFar(path, index, clients);
    const bool isEphemeral = znode ? znode->kind == tree::ZnodeKind::Ephemeral : !owners.empty();
    if (!isEphemeral) return std::nullopt;

    LockState out;
    out.path = path;
    out.kind = LockState::Kind::SingleZnode;

    const bool isStillOwned = !owners.empty() && owners.back().deletedAt > index.now();
    const auto formerOwners = isStillOwned ? owners.first(owners.size() - 1) : owners;
    if (!formerOwners.empty()) out.handoverText = handoverText(formerOwners.back(), index, clients);
    if (!znode) return out;

    out.queue.emplace_back(evidence.entryOf(tree::baseName(path), *znode)).isHolder = true;

    // A rival has failed to create the znode during the term of the current owner.
    std::set<SessionId> rivals;
    for (const auto& [session, triedAt] : clients.locks.rivalsFor(path))
        if (!owners.empty() && owners.back().acquiredAt <= triedAt && triedAt <= index.now()) rivals.insert(session);
    const std::set<SessionId> watchers = watchersOf(path, evidence);
    std::set<SessionId> others = watchers;
    others.insert(rivals.begin(), rivals.end());

    // Only a rival that also watches is certainly waiting. A mere watcher may be an observer.
    for (const SessionId session : others) {
        if (session == znode->owner || !data.sessions().find(session)) continue;

        LockEntry& entry = out.queue.emplace_back(evidence.entryOf(session));
        if (watchers.contains(session)) entry.watchedEntryIndex = 0;
        entry.isUncertain = !rivals.contains(session) || !watchers.contains(session);
    }

    out.queueLength = out.queue.size();
    out.isLockQueue = isContended(path, index, clients);
    return out;
}

/// These are the names that Patroni, HBase, Kafka and Hadoop use.
bool isUsualElectionName(std::string_view name) {
    return name == "leader" || name == "master" || name == "controller" || name == "ActiveStandbyElectorLock";
}

bool isElectionZnode(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    const auto owners = ownersSoFar(path, index, clients);
    if (!node || owners.empty()) return false;

    if (isContended(path, index, clients)) return true;
    if (hasEphemeralSibling(path, node->tree)) return false;  // This suggests a registry.
    if (isUsualElectionName(tree::baseName(path))) return true;

    const LockEvidence evidence{node->tree, index, clients};
    return std::ranges::any_of(index.clients(), [&](const auto& client) {
        const SessionId session = client.second.session;
        return session != owners.back().session && evidence.watches(session, path);
    });
}

}  // namespace qs::model
