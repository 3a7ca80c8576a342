#include "engine/protocols/zab/sync_plan.h"

#include <algorithm>

namespace qs::zab {

using trace::SyncMode;

/// Only one leader assigns the zxids of an epoch, and followers log its proposals in order. Two logs that contain the
/// same zxid are therefore identical up to that zxid. A DIFF or TRUNC must start from such a common zxid. A SNAP needs
/// none, so it is the fallback.
SyncPlan planSync(const History& leader, Zxid committed, Zxid learnerLast, std::size_t window) {
    // The leader can replay the entries [windowBegin, windowEnd) of its log.
    const auto& log = leader.log();
    const std::size_t windowEnd = leader.indexAfter(committed);
    const std::size_t windowBegin = windowEnd - std::min(windowEnd, window);

    const auto diffFrom = [&](std::size_t index) { return SyncPlan{SyncMode::Diff, committed, index, windowEnd}; };
    const SyncPlan snap{SyncMode::Snap, committed, windowEnd, windowEnd};
    // A zxid with counter 0 marks the start of an epoch and is not a transaction.
    const bool isAtEpochStart = learnerLast.counter() == 0;

    // The learner lacks nothing, so the DIFF is empty.
    if (learnerLast == committed) return diffFrom(windowEnd);

    // The end of the learner's log is not committed. The leader sends those entries again if they are still
    // outstanding. A learner at the start of a later epoch has no known common prefix with the leader.
    if (learnerLast > committed) {
        if (isAtEpochStart) return snap;
        return {SyncMode::Trunc, committed, windowEnd, windowEnd};
    }

    // The transactions that the learner lacks are no longer in the window, so a DIFF would leave a gap.
    const Zxid beforeWindow = windowBegin > 0 ? log[windowBegin - 1]->zxid : leader.baseSnapshot().zxid();
    if (learnerLast < beforeWindow) return snap;

    // The learner lacks exactly the window. A learner without any transaction gets a SNAP instead, as in ZooKeeper.
    const bool isEmpty = learnerLast == Zxid{};
    if (learnerLast == beforeWindow && !isEmpty) return diffFrom(windowBegin);
    if (learnerLast < log[windowBegin]->zxid) return snap;

    // The learner's last zxid is within the window, between the entries at nextIndex - 1 and nextIndex.
    const std::size_t nextIndex = leader.indexAfter(learnerLast);
    const Zxid previous = log[nextIndex - 1]->zxid;
    if (learnerLast == previous || isAtEpochStart) return diffFrom(nextIndex);

    // The learner's last entry is not in the leader's history. A TRUNC to `previous` removes that entry, but is
    // possible only within one epoch. Across epochs, the learner may never have received `previous`
    // (LearnerHandler.queueCommittedProposals).
    const bool isNextInSameEpoch = nextIndex < windowEnd && log[nextIndex]->zxid.epoch() == learnerLast.epoch();
    if (isNextInSameEpoch) return {SyncMode::Trunc, previous, nextIndex, windowEnd};
    return snap;
}

}  // namespace qs::zab
