// Infers each client's view of a znode from server-side records. A client that reads a znode with a watch is assumed to
// keep that value until it reads again. This also works for external clients.
#pragma once

#include <QString>
#include <set>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::model {

struct WatchedRead {
    QString clientLabel;
    SessionId session;
    /// The server's last applied transaction at the time of each read, newest first. The list is never empty.
    std::vector<trace::TxnRef> lastAppliedAtReads;
    bool isFrozen = false;  ///< Whether this is a built-in client whose process is frozen.
    /// Whether the client is external and its watch has fired. It may have read again without setting a watch.
    bool mayHaveReadAgain = false;
};

/// The recent reads of one znode that the trace contains, with or without a watch.
struct RecordedReads {
    struct Read {
        SessionId session;
        trace::TxnRef lastApplied;  ///< The server's last applied transaction when it responded.
    };
    std::vector<Read> reads;  ///< Newest first.
    bool isComplete = false;  ///< Whether there have been no other reads.

    /// Returns the server's last applied transaction at the client's latest known read.
    trace::TxnRef latestOf(const WatchedRead& client, const trace::Tables& tables) const;
};

/// Returns the successful reads of `path` up to the cursor. `verb` is Get or List. `tracesAllReads` is the backend's
/// capability of that name.
RecordedReads recordedReads(const std::string& path, command::ClientVerb verb, bool tracesAllReads,
                            const TraceIndex& index, const ClientInfo& clients);

/// Returns the clients that have read `path` with this kind of watch, sorted by name. Includes connected clients and
/// running built-in clients.
std::vector<WatchedRead> watchedReads(const std::string& path, tree::WatchKind kind, const TraceIndex& index,
                                      const ClientInfo& clients);

/// Returns the client name to show on a card, such as "ada" or "B · worker.py", or the session ID if the client is
/// unnamed.
QString clientNameOrSessionId(SessionId session, const analysis::RequestTracker& requests);

/// Returns the leader at the cursor or, if there is none, the replica that has applied the most transactions. Returns
/// nullptr if no replica is running.
const NodeState* newestReplica(const TraceIndex& index);

/// Returns up to `limit` persistent znodes outside /zookeeper that connected clients have recently read with a watch.
std::set<std::string> watchedZnodes(const TraceIndex& index, std::size_t limit);

}  // namespace qs::model
