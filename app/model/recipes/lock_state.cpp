#include "app/model/recipes/lock_state.h"

#include <algorithm>

#include "app/model/clients/semaphore_paths.h"
#include "app/model/recipes/lock_queue.h"
#include "app/model/recipes/semaphore_lock.h"
#include "app/model/recipes/single_znode_lock.h"
#include "app/model/recipes/watched_reads.h"

namespace qs::model {

namespace {

LockState lockAt(const std::string& path, const LockEvidence& evidence) {
    if (const auto single = singleZnodeLockAt(path, evidence)) return *single;
    if (const auto semaphore = findSemaphore(evidence.tree, path)) return semaphoreAt(*semaphore, evidence);
    return lockQueueAt(path, evidence);
}

}  // namespace

LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    if (!node) return {.path = path, .queue = {}};

    LockState out = lockAt(path, {node->tree, index, clients});
    out.recentLosses = lostLocks(out.path, index, clients);
    out.isLockQueue = out.isLockQueue || std::ranges::any_of(out.recentLosses, &LostLock::hasLockRecipeName);
    return out;
}

}  // namespace qs::model
