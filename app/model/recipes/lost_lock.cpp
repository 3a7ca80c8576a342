#include "app/model/recipes/lost_lock.h"

#include <ranges>

#include "app/model/recipes/watched_reads.h"
#include "app/model/state/recipe_tracker.h"
#include "engine/base/phrases.h"

namespace qs::model {

namespace {

/// Returns when the client of an expired session appears to have exited, or never(). That is assumed if it has closed
/// its connection, and has not returned although no fault prevented it.
VirtualTime exitTimeOf(SessionId id, const TraceIndex& index) {
    const analysis::TracedSession& session = index.clientDirectory().session(id);
    const analysis::ConnectionSpan* last = session.connectionAt(session.endedAt);
    if (session.end != analysis::SessionEnd::Expired || !last || !session.notifiedAt.isNever())
        return VirtualTime::never();

    const bool hasLeft = last->closeReason.phrase == Phrase::ClientClosed && last->closedAt <= session.endedAt;
    const bool wasCutOff =
        !index.intervals().clientFaults().cutTime(session.client.name, last->node, session.endedAt).isNever();
    if (hasLeft && !wasCutOff) return last->closedAt;
    return session.isReplacedByRestart ? session.replacedAt : VirtualTime::never();
}

LostLock::Notice noticeAt(const analysis::TracedSession& session, VirtualTime time) {
    if (session.awareAt() > time) return LostLock::Notice::None;
    return session.awareAt() == session.notifiedAt ? LostLock::Notice::Notified : LostLock::Notice::NewSession;
}

}  // namespace

std::vector<const analysis::Claim*> holdsOf(const std::string& path, const ClientInfo& clients) {
    std::vector<const analysis::Claim*> out;
    for (const analysis::Claim& claim : clients.locks.claimsOn(path))
        if (!claim.acquiredAt.isNever()) out.push_back(&claim);

    std::ranges::stable_sort(out, {}, &analysis::Claim::acquiredAt);
    return out;
}

VirtualTime assumedHeldUntil(const analysis::Claim& lost, const TraceIndex& index, const ClientInfo& clients) {
    if (const std::optional<VirtualTime> believed = clients.locks.believedUntil(lost)) return *believed;
    return std::min(exitTimeOf(lost.session, index), clients.sessions.session(lost.session).awareAt());
}

std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    constexpr std::size_t MaxLost = 8;
    const VirtualTime now = index.now();
    const std::vector<const analysis::Claim*> holds = holdsOf(path, clients);

    // A client that has exited can still reach the head of the queue, but it never uses the lock.
    const auto wasUsed = [&index](const analysis::Claim& each) {
        return each.acquiredAt <= exitTimeOf(each.session, index);
    };

    std::vector<LostLock> out;
    for (auto each = holds.rbegin(); each != holds.rend() && out.size() < MaxLost; ++each) {
        const analysis::Claim& hold = **each;
        const bool wasLostRecently = hold.end == analysis::Claim::End::Expired && hold.deletedAt <= now &&
                                     now - hold.deletedAt <= LostLock::MaxUnawareTime;
        if (!wasLostRecently || !wasUsed(hold)) continue;
        if (index.shownState().recipes().clientOf(hold.session)) continue;  // The client is built in.

        const VirtualTime workEnd = assumedHeldUntil(hold, index, clients);
        const analysis::TracedSession& session = clients.sessions.session(hold.session);
        LostLock lost{.clientLabel = clientNameOrSessionId(hold.session, clients.requests),
                      .token = hold.token,
                      .lostAt = hold.deletedAt,
                      .notice = noticeAt(session, now),
                      .activeUntil = workEnd <= now ? workEnd : VirtualTime::never(),
                      .hasExited = workEnd <= now && workEnd < session.awareAt(),
                      .hasLockRecipeName = hold.hasRecipeName()};

        // Name the next holder if it took over at once, or while the expired client may still have been working.
        const auto next = std::find_if(each.base(), holds.end(), [&](const analysis::Claim* later) {
            return later->acquiredAt >= lost.lostAt && later->session != hold.session && wasUsed(*later);
        });
        const VirtualTime acquiredAt = next == holds.end() ? VirtualTime::never() : (*next)->acquiredAt;
        if (acquiredAt <= now && (acquiredAt == lost.lostAt || acquiredAt < workEnd)) {
            lost.nextHolderName = clientNameOrSessionId((*next)->session, clients.requests);
            lost.nextAcquiredAt = acquiredAt;
            if (acquiredAt == lost.lostAt) lost.nextToken = (*next)->token;
        }
        out.push_back(std::move(lost));
    }

    std::ranges::stable_sort(out, std::greater{}, &LostLock::lostAt);
    return out;
}

}  // namespace qs::model
