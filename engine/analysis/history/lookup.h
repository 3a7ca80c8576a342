// Finds one session or transaction in a recording.
#pragma once

#include "engine/analysis/history/request_scanner.h"

namespace qs::analysis {

/// A committed transaction, and where it came from.
struct TracedTxn {
    tree::TxnPtr txn;
    VirtualTime appliedAt;  ///< When the first server applied it.
    ClientProcess client;   ///< The owner of the transaction's session.
    /// Unset for a transaction that no request has caused, such as an expiry or the creation of a session.
    std::optional<TracedRequest> request;
};

/// Returns nullopt if no server applies the transaction in the recording, or if it was only recovered from the disks of
/// an earlier run. Reads only the segments around it. Fails if one of them is damaged.
Result<std::optional<TracedTxn>> findTxn(trace::Recording& recording, Zxid zxid);
/// Returns nullopt if the recording does not mention the session. Reads the recording up to the end of the session.
Result<std::optional<TracedSession>> findSession(trace::Recording& recording, SessionId id);

}  // namespace qs::analysis
