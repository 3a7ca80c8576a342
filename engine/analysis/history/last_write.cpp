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
    trace::TxnRef at = txn;
    while (tables.zxid(at) > write.zxid) {
        const tree::TxnPtr& later = tables.txn(at);
        const bool hidesPredecessors = !tables.previous(at) || (later && tree::isPlaceholder(*later));
        if (hidesPredecessors) return false;

        at = tables.previous(at);
    }
    if (tables.zxid(at) < write.zxid) return true;

    const tree::TxnPtr& found = tables.txn(at);
    const bool isComparable = write.timeMs != 0 && found && !tree::isPlaceholder(*found);
    return isComparable && found->timeMs != write.timeMs;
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
