#include "app/model/recipes/lock_state.h"

#include "app/common/strings/to_qstring.h"
#include "app/model/recipes/lock_text.h"
#include "app/model/recipes/single_znode_lock.h"
#include "app/model/recipes/watched_reads.h"

namespace qs::model {

namespace {

/// Counts the watch events for the znode most recently deleted from the queue. Only recent events are examined.
int countNotifiedClients(const std::string& lock, const TraceIndex& index) {
    constexpr VirtualTime ShownFor = VirtualTime::ofMs(15'000);
    constexpr std::ptrdiff_t MaxEvents = 1000;
    const std::vector<analysis::WatchEvent>& fired = index.clientDirectory().watchEvents();
    const auto end = std::ranges::upper_bound(fired, index.now(), {}, &analysis::WatchEvent::at);
    const auto begin = end - std::min(MaxEvents, end - fired.begin());

    const std::string* lastDeleted = nullptr;
    int out = 0;
    for (auto event = end; event != begin;) {
        --event;
        if (index.now() - event->at > ShownFor) break;

        const std::string& path = index.tables().text(event->path);
        if (event->type != tree::WatchEventType::NodeDeleted || tree::parentPath(path) != lock) continue;
        if (!lastDeleted) lastDeleted = &path;
        if (path == *lastDeleted) ++out;
    }
    return out;
}

LockState lockAt(const std::string& path, const tree::Tree& tree, const TraceIndex& index, const ClientInfo& clients) {
    if (const auto single = singleZnodeLockAt(path, tree, index, clients)) return *single;

    const auto semaphore = analysis::findSemaphore(tree, path);
    const analysis::LockQueue queue =
        semaphore ? clients.locks.semaphoreAt(*semaphore, index.now()) : clients.locks.queueAt(path, index.now());
    LockState out{.path = semaphore ? semaphore->path : path,
                  .kind = semaphore ? LockState::Kind::Semaphore : LockState::Kind::Queue,
                  .queue = {},
                  .queueLength = queue.length,
                  .wakeupCount = queue.wakeupCount,
                  .hasHerdEffect = queue.hasHerdEffect,
                  .isLockQueue = queue.isLock,
                  .hasMixedLibraries = queue.hasMixedLibraries,
                  .notifiedClientCount = semaphore ? 0 : countNotifiedClients(path, index)};

    for (const analysis::QueuePosition& position : queue.positions) {
        LockEntry& entry = out.queue.emplace_back(lockEntryOf(*position.claim, index, clients));
        entry.isHolder = position.isHolder;
        entry.watchedEntryIndex = position.watched;
        entry.isUncertain = position.isUncertain;
        entry.isDeadlocked = position.isDeadlocked;
    }
    return out;
}

}  // namespace

LockEntry lockEntryOf(const analysis::Claim& claim, const TraceIndex& index, const ClientInfo& clients) {
    LockEntry out;
    if (!claim.znode.empty()) out.znodeName = tree::baseName(claim.znode);
    out.session = claim.session;
    out.token = claim.token;
    out.clientLabel = clientNameOrSessionId(claim.session, clients.requests);
    out.data = lockDataText(claim.data, toQString(clients.sessions.ownerOf(claim.session).name));
    out.isReader = claim.isReader();
    out.timeoutMs = static_cast<std::int32_t>(clients.sessions.session(claim.session).timeout.ms());
    out.lifetime = sessionLifetime(claim.session, out.timeoutMs, index, clients);
    return out;
}

LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    if (!node) return {.path = path, .queue = {}};

    LockState out = lockAt(path, node->tree, index, clients);
    out.recentLosses = lostLocks(out.path, index, clients);
    out.isLockQueue = out.isLockQueue || std::ranges::any_of(out.recentLosses, &LostLock::hasLockRecipeName);
    return out;
}

}  // namespace qs::model
