#include "engine/invariants/history_tree.h"

namespace qs::invariants {

bool isHistoryPrefix(trace::TxnRef a, trace::TxnRef b, const trace::Tables& tables) {
    const Zxid end = tables.zxid(a);
    while (b && tables.zxid(b) > end)
        b = tables.previous(b);
    return a == b;
}

}  // namespace qs::invariants
