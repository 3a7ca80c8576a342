#include "app/model/recipes/semaphore_lock.h"

#include <algorithm>
#include <utility>

#include "app/model/recipes/lock_queue.h"

namespace qs::model {

LockState semaphoreAt(const SemaphorePaths& paths, const LockEvidence& evidence) {
    LockState out;
    out.path = paths.path;
    out.kind = LockState::Kind::Semaphore;

    evidence.tree.forEachChild(paths.leases, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Ephemeral)
            out.queue.emplace_back(evidence.entryOf(name, znode)).isHolder = true;
        return out.queue.size() < LockState::MaxQueueEntries;
    });
    std::ranges::sort(out.queue, {}, &LockEntry::token);

    // The newest lease counts only once its client has left the gate.
    std::vector<LockEntry> waiters = lockQueueAt(paths.gate, evidence).queue;
    if (!waiters.empty() && !out.queue.empty()) {
        const LockEntry& lease = out.queue.back();
        if (lease.session == waiters.front().session && lease.token > waiters.front().token) out.queue.pop_back();
    }

    // The waiters move behind the holders. The holder of the gate waits for any lease, and is shown watching the last.
    const std::size_t holderCount = out.queue.size();
    for (LockEntry& waiter : waiters) {
        if (waiter.watchedEntryIndex) *waiter.watchedEntryIndex += holderCount;
        const bool holdsGate = std::exchange(waiter.isHolder, false);
        if (holdsGate && holderCount > 0 && evidence.watchesChildren(waiter.session, paths.leases))
            waiter.watchedEntryIndex = holderCount - 1;
        out.queue.push_back(std::move(waiter));
    }

    out.queueLength = out.queue.size();
    out.isLockQueue = !out.queue.empty();
    return out;
}

}  // namespace qs::model
