// The events of the AP store, and the content of its messages: a part of record.h.
//
// A version of a znode is a transaction: a create, a setData or a delete. Its zxid names the server that took it from a
// client, in place of an epoch, and a counter. It has no place in a history (Tables::previous).
#pragma once

#include "engine/base/ids.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/refs.h"

namespace qs::trace {

/// Content of a message of the AP store.
struct SentVersion {
    Zxid zxid;     ///< version of the znode that the message is about; 0: none
    TxnRef txn;    ///< WRITE: the version itself
    TextRef path;  ///< KEPT, READ, LIST: path of the znode
};
QS_FIELDS(SentVersion, zxid, txn, path);
/// The server has the version on disk, and shows it from here on.
struct VersionStored {
    TxnRef txn;
    Zxid replaced;  ///< version of the znode that the server had before; 0: none
};
QS_FIELDS(VersionStored, txn, replaced);
/// The server has forgotten that a znode was deleted, because every server has the deletion, or because its time of
/// grace is over.
struct TombstonePurged {
    TxnRef txn;
};
QS_FIELDS(TombstonePurged, txn);
/// Summary of what a starting process has found on its disk.
struct VersionsRead {
    std::uint32_t count;   ///< number of znodes and deletions
    std::uint64_t digest;  ///< sum of tree::contentHash() over their versions
};
QS_FIELDS(VersionsRead, count, digest);
/// The server begins (`away`) to keep writes for another one that does not answer, or hands them over.
struct HandoffChanged {
    NodeId peer;
    bool unreachable;
    std::uint32_t pending;  ///< number of znodes whose last write the other server has not confirmed
};
QS_FIELDS(HandoffChanged, peer, unreachable, pending);
/// The server refuses a request that an AP store cannot serve. An answer with the error -6 (UNIMPLEMENTED) follows.
struct RequestDeclined {
    ConnectionId connection;
    SessionId session;
    TextRef reason;
};
QS_FIELDS(RequestDeclined, connection, session, reason);

}  // namespace qs::trace
