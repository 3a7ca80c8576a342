// The history of a replica: a snapshot and the logged transactions after it, in zxid order. Copies share their storage.
#pragma once

#include <cstddef>

#include "engine/base/persistent_vector.h"
#include "engine/protocols/zab/messages.h"

namespace qs::zab {

class History {
public:
    History();
    History(SnapshotPtr base, PersistentVector<tree::TxnPtr> log) : m_base(std::move(base)), m_log(std::move(log)) {}

    const Snapshot& baseSnapshot() const { return *m_base; }
    const PersistentVector<tree::TxnPtr>& log() const { return m_log; }
    /// Returns the last transaction, or null if there is none.
    const tree::TxnPtr& lastTxn() const { return m_log.empty() ? m_base->lastTxn : m_log.back(); }
    Zxid lastZxid() const {
        const tree::TxnPtr& last = lastTxn();
        return last ? last->zxid : Zxid{};
    }

    /// Returns the index of the first log entry above `zxid`, or log().size() if there is none.
    std::size_t indexAfter(Zxid zxid) const;
    /// Returns the transaction with the given zxid, or null if it is not in the log.
    tree::TxnPtr find(Zxid zxid) const;

    /// `txn` must have a higher zxid than lastZxid().
    void append(tree::TxnPtr txn);
    /// Removes all log entries above `zxid`. The base snapshot is unchanged.
    void truncate(Zxid zxid);
    /// Replaces the base with a later snapshot of the same history, and drops the log entries that the snapshot covers.
    void rebase(SnapshotPtr snapshot);
    /// Replaces the whole history with `snapshot`.
    void reset(SnapshotPtr snapshot);

private:
    SnapshotPtr m_base;
    PersistentVector<tree::TxnPtr> m_log;
};

}  // namespace qs::zab
