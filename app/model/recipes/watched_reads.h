// Infers each client's view of a znode from server-side records. A client that reads a znode with a watch is assumed to
// keep that value until it reads again. This also works for external clients.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

struct WatchedRead {
    QString clientLabel;
    SessionId session;
    /// The server's last applied transaction at the time of each read, newest first. The list is never empty.
    std::vector<trace::TxnRef> lastAppliedAtReads;
    bool isFrozen = false;  ///< Whether this is a built-in client whose process is frozen.
};

/// Returns the clients that have read `path` with this kind of watch, sorted by name. Includes connected clients and
/// running built-in clients.
std::vector<WatchedRead> watchedReads(const std::string& path, tree::WatchKind kind, const TraceIndex& index,
                                      const ClientInfo& clients);

/// Returns the client name to show on a card, such as "ada" or "python3", or the session ID if the client is unnamed.
QString clientNameOrSessionId(SessionId session, const RequestTracker& requests);

/// Returns the leader at the cursor or, if there is none, the replica that has applied the most transactions. Returns
/// nullptr if no replica is running.
const NodeState* newestReplica(const TraceIndex& index);

}  // namespace qs::app
