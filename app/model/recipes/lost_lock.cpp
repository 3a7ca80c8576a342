#include "app/model/recipes/lost_lock.h"

#include <algorithm>

#include "app/model/recipes/watched_reads.h"
#include "app/model/state/recipe_tracker.h"

namespace qs::model {

VirtualTime assumedHeldUntil(const LockHold& lost, const ClientInfo& clients) {
    if (lost.hasClientView) return lost.releasedAt;

    const VirtualTime notifiedAt = clients.expiryTracker.noticeFor(lost.session, VirtualTime::never()).noticeTime;
    return std::min({lost.releasedAt, clients.expiryTracker.exitTime(lost.session), notifiedAt});
}

std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    constexpr std::size_t MaxLost = 8;
    const VirtualTime now = index.now();
    const std::vector<LockHold>& lockHolds = clients.locks.holdsIncluding(path);
    // A client that has exited can still reach the head of the queue, but it never uses the lock.
    const auto wasUsed = [&clients](const LockHold& each) {
        return each.acquiredAt <= clients.expiryTracker.exitTime(each.session);
    };

    std::vector<LostLock> out;
    for (auto each = lockHolds.rbegin(); each != lockHolds.rend() && out.size() < MaxLost; ++each) {
        const bool wasLostRecently = each->endedBySessionExpiry && each->deletedAt <= now &&
                                     now - each->deletedAt <= analysis::ExpiryTracker::ReconnectTimeout;
        if (!wasLostRecently || !wasUsed(*each)) continue;
        if (!path.empty() && each->path != path) continue;
        if (index.shownState().recipes().clientOf(each->session)) continue;  // The client is built in.

        const VirtualTime workEnd = assumedHeldUntil(*each, clients);
        LostLock lost{.path = each->path,
                      .clientLabel = clientNameOrSessionId(each->session, clients.requests),
                      .token = each->token,
                      .lostAt = each->deletedAt,
                      .expiryNotice = clients.expiryTracker.noticeFor(each->session, now),
                      .activeUntil = workEnd <= now ? workEnd : VirtualTime::never(),
                      .hasLockRecipeName = each->hasLockRecipeName};

        // Name the next holder if it took over at once, or while the expired client may still have been working.
        const auto next = std::find_if(each.base(), lockHolds.end(), [&](const LockHold& later) {
            return later.path == lost.path && later.acquiredAt >= lost.lostAt && later.session != each->session &&
                   wasUsed(later);
        });
        const bool hasNextHolder = next != lockHolds.end() && next->acquiredAt <= now;
        if (hasNextHolder && (next->acquiredAt == lost.lostAt || next->acquiredAt < workEnd)) {
            lost.nextHolderName = clientNameOrSessionId(next->session, clients.requests);
            lost.nextAcquiredAt = next->acquiredAt;
            if (next->acquiredAt == lost.lostAt) lost.nextToken = next->token;
        }
        out.push_back(std::move(lost));
    }

    std::ranges::stable_sort(out, std::greater{}, &LostLock::lostAt);
    return out;
}

}  // namespace qs::model
