#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::tree {

TxnPtr placeholderTxn(Zxid zxid) {
    Txn out;
    out.zxid = zxid;
    out.body = ErrorTxn{};
    return std::make_shared<const Txn>(std::move(out));
}

}  // namespace qs::tree
