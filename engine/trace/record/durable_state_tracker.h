// The durable state of one replica as the Persisted records of its trace give it. When a starting replica has read its
// disk, reconcile() writes the Persisted records that lead from this state to the state on the disk.
#pragma once

#include <vector>

#include "engine/trace/record/journal.h"

namespace qs::trace {

/// Durable state that a starting replica has read from its disk.
struct RecoveredState {
    TxnRef snapshotTxn;           ///< last transaction of the snapshot; 0: no snapshot
    std::vector<TxnRef> logTxns;  ///< transactions of the log after the snapshot, in zxid order
    Epoch acceptedEpoch;
    Epoch currentEpoch;
};

class DurableStateTracker {
public:
    /// Last transaction of the durable history.
    TxnRef txn() const { return m_txn; }
    void apply(const Persisted& record);
    /// Writes Persisted records for every difference between the known state and `found`. `damaged`: the disk was
    /// damaged since the last start. If `found` then lacks a part of the known state, reconcile() writes a DiskLost
    /// record first, and the known state counts as empty.
    void reconcile(NodeId node, const RecoveredState& found, bool damaged, Journal& journal);

private:
    void reconcileEpoch(NodeId node, DurableKind kind, Epoch found, Epoch& known, Journal& journal);

    TxnRef m_txn;
    Epoch m_acceptedEpoch;
    Epoch m_currentEpoch;
};

}  // namespace qs::trace
