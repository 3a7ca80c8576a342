// Events and message contents of the AP store. Included by record.h.
//
// Each version of a znode is a create, setData or delete transaction. Its zxid consists of the ID of the server that
// accepted the write, instead of an epoch, and a counter. Versions do not form a history (Tables::previous).
#pragma once

#include "engine/base/ids.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/refs.h"

namespace qs::trace {

/// The content of an AP store message.
struct SentVersion {
    Zxid zxid;     ///< The znode version that the message refers to, or 0.
    TxnRef txn;    ///< For WRITE, the transaction that holds the znode version.
    TextRef path;  ///< For KEPT, READ and LIST, the path of the znode.
};
QS_FIELDS(SentVersion, zxid, txn, path);
/// The server persisted a znode version and now returns that version to readers.
struct VersionStored {
    TxnRef txn;
    Zxid replaced;  ///< The server's previous version of the znode, or 0.
};
QS_FIELDS(VersionStored, txn, replaced);
/// The server purged a tombstone because all servers have received it or its grace period has expired.
struct TombstonePurged {
    TxnRef txn;
};
QS_FIELDS(TombstonePurged, txn);
/// A summary of the data that a server read from disk at startup.
struct VersionsRead {
    std::uint32_t count;  ///< The number of znodes and tombstones.
    /// The sum of tree::contentHash() over the stored versions of all znodes and tombstones.
    std::uint64_t digest;
};
QS_FIELDS(VersionsRead, count, digest);
/// Hinted handoff for `peer` changed state. If `unreachable` is true, the server started storing writes for the peer.
/// Otherwise, the server is replaying the stored writes to the peer.
struct HandoffChanged {
    NodeId peer;
    bool unreachable;
    std::uint32_t pending;  ///< The number of znodes whose last write the peer has not acknowledged.
};
QS_FIELDS(HandoffChanged, peer, unreachable, pending);
/// The server rejected a request that the AP store does not support. It responds with error -6 (UNIMPLEMENTED).
struct RequestDeclined {
    ConnectionId connection;
    SessionId session;
    TextRef reason;
};
QS_FIELDS(RequestDeclined, connection, session, reason);

}  // namespace qs::trace
