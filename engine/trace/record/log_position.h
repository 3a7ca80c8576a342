// How far one replica has logged, synced, committed and applied its history, derived from its trace records.
#pragma once

#include "engine/trace/record/record.h"

namespace qs::trace {

struct LogPosition {
    bool isServing = false;
    Zxid lastLoggedZxid;    ///< The last logged zxid, or 0 while the process is down.
    TxnRef lastLoggedTxn;   ///< The last logged transaction. It is retained while the process is down.
    TxnRef lastDurableTxn;  ///< The last transaction that is known to be on disk.
    Zxid lastAppliedZxid;
    TxnRef lastAppliedTxn;  ///< The last transaction applied to the tree, or 0 while the process is down.
    VirtualTime lastAppliedAt;
    /// The newest transaction that the node has seen committed. It is retained while the process is down. It can be
    /// older than `lastAppliedTxn`, because a prospective leader applies its whole log.
    TxnRef lastCommittedTxn;

    /// Applies a record of this replica. `txns` provides zxid() and previous(), as Tables does.
    template <class TxnTable>
    void update(const Record& record, const TxnTable& txns) {
        if (const auto* logged = as<TxnLogged>(record)) {
            lastLoggedZxid = logged->zxid;
            lastLoggedTxn = logged->txn;
        } else if (const auto* persisted = as<Persisted>(record)) {
            onPersisted(*persisted, txns);
        } else if (const auto* applied = as<Applied>(record)) {
            lastAppliedTxn = applied->txn;
            lastAppliedZxid = txns.zxid(applied->txn);
            lastAppliedAt = record.at;
            if (isServing) lastCommittedTxn = applied->txn;
        } else if (const auto* committed = as<Committed>(record)) {
            lastCommittedTxn = committed->txn;
        } else if (const auto* reset = as<TreeReset>(record)) {
            lastAppliedTxn = reset->txn;
            lastAppliedZxid = txns.zxid(reset->txn);
            lastLoggedZxid = reset->zxid;
        } else if (const auto* serving = as<ServingStarted>(record)) {
            isServing = true;
            lastCommittedTxn = serving->txn;
        } else if (as<ServingStopped>(record)) {
            isServing = false;
        } else if (const auto* established = as<EpochEstablished>(record)) {
            lastCommittedTxn = established->txn;
        } else if (const auto* role = as<RoleChanged>(record)) {
            lastLoggedZxid = role->lastZxid;
        } else if (as<NodeKilled>(record)) {
            *this = {false, {}, lastLoggedTxn, lastDurableTxn, {}, {}, {}, lastCommittedTxn};
        } else if (as<DiskLost>(record)) {
            lastLoggedTxn = lastDurableTxn = lastCommittedTxn = {};
        } else if (const auto* read = as<DiskRead>(record)) {
            while (lastLoggedTxn && txns.zxid(lastLoggedTxn) > read->last)
                lastLoggedTxn = txns.previous(lastLoggedTxn);
            lastDurableTxn = lastLoggedTxn;
            if (txns.zxid(lastCommittedTxn) > read->last) lastCommittedTxn = lastLoggedTxn;
        }
    }

private:
    template <class TxnTable>
    void onPersisted(const Persisted& e, const TxnTable& txns) {
        if (e.what == PersistedKind::AcceptedEpoch || e.what == PersistedKind::CurrentEpoch) return;
        lastDurableTxn = e.txn;
        if (e.what == PersistedKind::Txn) {
            // A starting process may find a transaction on disk that has no TxnLogged record.
            if (txns.zxid(e.txn) > txns.zxid(lastLoggedTxn)) lastLoggedTxn = e.txn;
            return;
        }
        // Transactions that were logged after the tree was reset follow this operation on disk.
        if (lastLoggedZxid <= e.zxid) {
            lastLoggedZxid = e.zxid;
            lastLoggedTxn = e.txn;
        }
        if (txns.zxid(lastCommittedTxn) > e.zxid) lastCommittedTxn = e.txn;
    }
};
QS_FIELDS(LogPosition, isServing, lastLoggedZxid, lastLoggedTxn, lastDurableTxn, lastAppliedZxid, lastAppliedTxn,
          lastAppliedAt, lastCommittedTxn);

}  // namespace qs::trace
