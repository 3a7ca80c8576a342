// Tracks a replica's durable state according to the Persisted records in its trace. After a starting replica has read
// its disk, reconcile() writes the Persisted records that bring the tracked state in line with the disk.
#pragma once

#include <vector>

#include "engine/trace/record/journal.h"

namespace qs::trace {

/// The durable state that a replica has read from its disk at startup.
struct RecoveredState {
    TxnRef snapshotTxn;           ///< The last transaction in the snapshot, or 0 if there is no snapshot.
    std::vector<TxnRef> logTxns;  ///< The logged transactions after the snapshot, in zxid order.
    Epoch acceptedEpoch;
    Epoch currentEpoch;
};

class DurableStateTracker {
public:
    /// Returns the last durable transaction.
    TxnRef lastDurableTxn() const { return m_txn; }
    void apply(const Persisted& record);
    /// Writes a Persisted record for each difference between the tracked state and `found`, the state read from disk.
    /// `damaged` indicates that the disk was corrupted since the last startup. If the corruption destroyed data that
    /// was tracked as durable, the function first writes a DiskLost record and resets the tracked state.
    void reconcile(NodeId node, const RecoveredState& found, bool damaged, Journal& journal);

private:
    void reconcileEpoch(NodeId node, PersistedKind kind, Epoch found, Epoch& known, Journal& journal);

    TxnRef m_txn;
    Epoch m_acceptedEpoch;
    Epoch m_currentEpoch;
};

}  // namespace qs::trace
