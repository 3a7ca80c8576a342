// Stand-in for a transaction of which only the zxid is known. A snapshot names the last zxid it contains, but not the
// content of that transaction.
#pragma once

#include "engine/zookeeper/tree/txn.h"

namespace qs::tree {

inline TxnPtr placeholderTxn(Zxid zxid) {
    Txn out;
    out.zxid = zxid;
    out.body = ErrorTxn{};
    return std::make_shared<const Txn>(std::move(out));
}

/// Whether `txn` is a stand-in. A refused write is an ErrorTxn too, but always has an error code.
inline bool isPlaceholder(const Txn& txn) {
    const auto* error = std::get_if<ErrorTxn>(&txn.body);
    return error && error->code == ErrorCode::Ok;
}

}  // namespace qs::tree
