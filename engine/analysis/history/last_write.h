// The newest committed change of a cluster's znodes. Every later leader must have it, also after the whole cluster has
// been stopped. The transactions that only open or close a session, or that have failed, do not count.
#pragma once

#include "engine/trace/recording/recording.h"

namespace qs::analysis {

struct LastWrite {
    Zxid zxid;  ///< 0 if there is no write.
    /// Txn::timeMs, or 0 if it is unknown. A cluster that has lost its data uses the same zxids again, but later.
    std::int64_t timeMs = 0;

    bool operator==(const LastWrite&) const = default;
};

bool countsAsWrite(const tree::Txn& txn);
/// Returns the last write in the history that ends with `txn`, as far as the tables know that history.
LastWrite lastWriteUpTo(trace::TxnRef txn, const trace::Tables& tables);
/// Returns true if the tables prove that the history that ends with `txn` lacks the write. A snapshot of a later state
/// is assumed to contain it.
bool lacksWrite(trace::TxnRef txn, const LastWrite& write, const trace::Tables& tables);
/// Returns the last write that the servers have committed in the recording, or nullopt if none of them has served.
/// Reads only the last segment.
Result<std::optional<LastWrite>> findLastWrite(trace::Recording& recording);

}  // namespace qs::analysis
