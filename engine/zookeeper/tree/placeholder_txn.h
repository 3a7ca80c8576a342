// Returns a placeholder for a transaction of which only the zxid is known. A snapshot records its last zxid, but not
// the content of that transaction.
#pragma once

#include "engine/zookeeper/tree/txn.h"

namespace qs::tree {

TxnPtr placeholderTxn(Zxid zxid);

/// Whether `txn` is a placeholder. A rejected write is also an ErrorTxn, but always has an error code.
inline bool isPlaceholder(const Txn& txn) {
    const auto* error = std::get_if<ErrorTxn>(&txn.body);
    return error && error->code == ErrorCode::Ok;
}

}  // namespace qs::tree
