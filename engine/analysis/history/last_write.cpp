#include "engine/analysis/history/last_write.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::analysis {

namespace {

LastWrite lastWriteIn(const tree::Tree& snapshot) {
    Zxid newest;
    snapshot.forEach([&](std::string_view path, const tree::Znode& znode) {
        // Each server writes this znode itself.
        if (path == tree::ConfigZnodePath) return;

        const Zxid changed = std::max(znode.mzxid, znode.pzxid);
        if (changed <= snapshot.lastZxid()) newest = std::max(newest, changed);
    });
    return {.zxid = newest};
}

/// Whether a znode shows that the zxid of the write was given to another one.
bool contradicts(const tree::Tree& snapshot, const LastWrite& write) {
    if (write.timeMs == 0) return false;

    bool hasOtherWrite = false;
    snapshot.forEach([&](std::string_view path, const tree::Znode& znode) {
        if (path == tree::ConfigZnodePath) return;
        if (znode.czxid == write.zxid && znode.ctimeMs != write.timeMs) hasOtherWrite = true;
        if (znode.mzxid == write.zxid && znode.mtimeMs != write.timeMs) hasOtherWrite = true;
    });
    return hasOtherWrite;
}

/// `snapshotAfter` returns the tree that the tables have in place of the transactions up to its argument, or null.
LastWrite lastWriteInHistory(trace::TxnRef last, const auto& tables, const auto& snapshotAfter) {
    for (trace::TxnRef at = last; at; at = tables.previous(at)) {
        const tree::TxnPtr& txn = tables.txn(at);
        if (txn && countsAsWrite(*txn)) return {.zxid = txn->zxid, .timeMs = txn->timeMs};
        if (const trace::TreePtr snapshot = snapshotAfter(at)) return lastWriteIn(*snapshot);
    }
    return {};
}

}  // namespace

bool countsAsWrite(const tree::Txn& txn) {
    using namespace tree;
    if (std::holds_alternative<MultiTxn>(txn.body)) return !pathsOf(txn.body).empty();
    return isOneOf<CreateTxn, DeleteTxn, SetDataTxn, SetAclTxn>(txn.body);
}

LastWrite lastWriteUpTo(trace::TxnRef txn, const trace::Tables& tables) {
    return lastWriteInHistory(txn, tables, [&tables](trace::TxnRef at) { return tables.treeAfter(at); });
}

bool lacksWrite(trace::TxnRef txn, const LastWrite& write, const trace::Tables& tables) {
    for (trace::TxnRef at = txn; tables.zxid(at) >= write.zxid; at = tables.previous(at)) {
        if (const trace::TreePtr& snapshot = tables.treeAfter(at)) return contradicts(*snapshot, write);

        const tree::TxnPtr& known = tables.txn(at);
        if (known && tree::isPlaceholder(*known)) return false;
        if (tables.zxid(at) == write.zxid) return known && write.timeMs != 0 && known->timeMs != write.timeMs;
        if (!tables.previous(at)) return false;
    }
    return true;
}

Result<std::optional<LastWrite>> findLastWrite(trace::Recording& recording) {
    const auto segment = recording.segment(recording.lastSegment());
    QS_TRY(segment);
    const trace::SegmentTables& tables = (*segment)->tables;

    trace::Checkpoint end;
    end.logs = (*segment)->checkpoint.logs;
    for (const trace::Record& record : (*segment)->records)
        if (record.node) end.logs[record.node].update(record, tables);

    const trace::TxnRef committed = end.lastCommittedTxn(tables);
    const bool hasServed = committed || std::ranges::any_of((*segment)->records, [](const trace::Record& record) {
                               return isOneOf<trace::ServingStarted>(record.event);
                           });
    if (!hasServed) return std::optional<LastWrite>();

    const auto snapshotAfter = [&tables](trace::TxnRef at) {
        const trace::TxnDefinition* definition = tables.find(at);
        return definition ? definition->entry.treeAfterTxn : nullptr;
    };
    return std::optional(lastWriteInHistory(committed, tables, snapshotAfter));
}

}  // namespace qs::analysis
