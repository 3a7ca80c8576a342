// Plans how a leader brings a learner's history in line with its own: DIFF, TRUNC or SNAP, followed by a replay of the
// missing transactions.
// Source: ZooKeeper 3.8.6 LearnerHandler.syncFollower; zookeeper-protocol.md 3.3. Unlike in ZooKeeper, TRUNC is bounded
// by the last committed zxid, so uncommitted transactions are never treated as shared.
#pragma once

#include <cstddef>

#include "engine/protocols/zab/history.h"

namespace qs::zab {

struct SyncPlan {
    trace::SyncMode mode = trace::SyncMode::Diff;
    Zxid zxid;                ///< zxid of the DIFF, TRUNC or SNAP packet
    std::size_t replayBegin;  ///< the leader replays the entries [replayBegin, replayEnd) of its log
    std::size_t replayEnd;
};

/// Plans the synchronization of a learner whose last logged zxid is `learnerLast`. `window` is the number of committed
/// proposals kept for a DIFF (ZooKeeper's commitLogCount). `committed` must be zero, or the zxid of a log entry or of
/// the base snapshot in `leader`.
SyncPlan planSync(const History& leader, Zxid committed, Zxid learnerLast, std::size_t window);

}  // namespace qs::zab
