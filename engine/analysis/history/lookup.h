// Finds sessions and transactions in a recording.
#pragma once

#include "engine/analysis/history/request_scanner.h"

namespace qs::analysis {

/// A committed transaction, and where it came from.
struct TracedTxn {
    tree::TxnPtr txn;
    VirtualTime appliedAt;  ///< When it was committed.
    ClientProcess client;   ///< The owner of the transaction's session.
    /// Unset for a transaction that no request has caused, such as an expiry or the creation of a session.
    std::optional<TracedRequest> request;
};

/// Returns nullopt if no server applies the transaction in the recording, or if it was only recovered from the disks of
/// an earlier run. Reads only the segments around it. Fails if one of them is damaged.
Result<std::optional<TracedTxn>> findTxn(trace::Recording& recording, Zxid zxid);
/// Returns nullopt if the recording does not mention the session. Reads the recording up to the end of the session.
Result<std::optional<TracedSession>> findSession(trace::Recording& recording, SessionId id);
/// Returns the last expired session of the client with this label or name or else program, or else its newest session,
/// or a null ID. Reads the whole recording.
Result<SessionId> findLastSessionOf(trace::Recording& recording, const std::string& client);
/// Whether `path` is `ancestor` or a descendant of it. `ancestor` may end in a slash.
bool isAtOrBelow(std::string_view path, std::string_view ancestor);
/// Returns the last transaction that has created, changed or deleted the znode, or else one of its descendants, or 0.
/// Reads the whole recording.
Result<Zxid> findLastChange(trace::Recording& recording, const std::string& path);
/// Returns the sessions that are open at the end of the recording. Reads only its last segment.
Result<std::vector<TracedSession>> findOpenSessions(trace::Recording& recording);

}  // namespace qs::analysis
