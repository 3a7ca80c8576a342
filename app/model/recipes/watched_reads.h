// The values that clients take for the present ones of a znode, as far as the ensemble can tell: a client that has read
// it with a watch knows what it has read until it reads again. So the programs of others can be shown, too.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

struct WatchedRead {
    QString clientLabel;
    SessionId session;
    /// Last transactions that the server had applied when the client read, the newest reading first. Not empty.
    std::vector<trace::TxnRef> readPoints;
    bool isFrozen = false;  ///< the client is one of this program, and its process stands still
};

/// The clients that have read `path` with a watch of that kind, by their names: those that are connected, and those of
/// this program that run.
std::vector<WatchedRead> watchedReads(const std::string& path, tree::WatchKind kind, const TraceIndex& index,
                                      const ClientInfo& clients);

/// Name of the session's client for a card: "ada", "python3", or the session's id if it has none.
QString nameForCard(SessionId session, const RequestTracker& requests);

/// The replica that knows the most at the moment shown: the leader, else the one that has applied most. Null: none
/// runs.
const NodeState* freshestReplica(const TraceIndex& index);

}  // namespace qs::app
