// The plan by which a leader makes a learner's history equal to its own: DIFF, TRUNC or SNAP, then a replay of the
// transactions that the learner still lacks.
// Source: ZooKeeper 3.8.6 LearnerHandler.syncFollower; zookeeper-protocol.md 3.3. Departs: the bound of TRUNC is the
// last committed zxid, so nothing uncommitted is ever counted as common.
#pragma once

#include <cstddef>

#include "engine/protocols/zab/history.h"

namespace qs::zab {

struct SyncPlan {
    trace::SyncMode mode = trace::SyncMode::Diff;
    Zxid zxid;               ///< zxid of the DIFF, TRUNC or SNAP packet
    std::size_t replayFrom;  ///< the leader replays the entries [replayFrom, replayTo) of its log
    std::size_t replayTo;
};

/// Plans the synchronisation of a learner whose last logged zxid is `learnerLast`. `window`: number of the newest
/// committed proposals that are kept for a DIFF (ZooKeeper's commitLogCount).
/// Requires: `committed` is the zxid of an entry of `leader`, of its base, or zero.
SyncPlan planSync(const History& leader, Zxid committed, Zxid learnerLast, std::size_t window);

}  // namespace qs::zab
