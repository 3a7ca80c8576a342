// History variables for the ensemble-wide invariants along one execution. They are part of the model state, so two
// executions with identical replicas still differ if they committed different transactions or established different
// epochs.
//
// This class checks Z-01, Z-03, Z-08, Z-09, Z-11 and Z-15 (verification.md 2) in every state. It uses the same
// definitions as check/, so a counterexample violates the same invariant in the simulator. ModelNode and ModelDisk
// check Z-12 and Z-13.
//
// The checkers in check/ are not used here because they keep sets of all past records, and copying and fingerprinting
// those costs far more than a replica step. The model does not check invariants that follow from the ones above (Z-02,
// Z-05, Z-06, and Z-17 within zab/), session and watch invariants (it has no clients), or liveness (it has no time).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "engine/base/membership.h"
#include "engine/simulation/model_check/zab/model_node.h"

namespace qs::model_check {

class GhostState {
public:
    /// Updates the history variables with one output of `node`. `disks` holds the disks of all voters in ID order.
    void observe(NodeId node, const NodeOutput& output, const std::vector<const DurableLog*>& disks,
                 const Membership& membership, const HistoryGraph& histories);
    /// Returns the first violation in this execution, if any.
    const std::optional<InvariantViolation>& violation() const { return m_violation; }
    void encodeState(StateEncoding& out) const;

private:
    void onEpochStarted(NodeId node, const EpochStarted& e, const HistoryGraph& histories);
    void onCommitted(TxnHash txn, const HistoryGraph& histories);
    void onRemoved(NodeId node, TxnHash txn, const std::vector<const DurableLog*>& disks, const Membership& membership,
                   const HistoryGraph& histories);
    void onServing(NodeId node, const StartedServing& e, const HistoryGraph& histories);
    void onDelivered(NodeId node, const std::vector<TxnHash>& txns);
    void checkDurable(NodeId node, TxnHash txn, const std::vector<const DurableLog*>& disks,
                      const Membership& membership, const HistoryGraph& histories);
    void checkLeaderCompleteness(TxnHash required, Epoch epoch, TxnHash initial, const HistoryGraph& histories);
    void commit(TxnHash end, const HistoryGraph& histories);
    void reportViolation(const char* check, std::string text);

    std::map<Epoch, TxnHash> m_initial;    ///< The initial history of each epoch.
    std::map<Epoch, TxnHash> m_committed;  ///< The last transaction committed by the leader of each epoch.
    TxnHash m_tail = 0;                    ///< The last transaction of the committed history.
    std::set<TxnHash> m_all;               ///< All transactions in the committed history.
    /// For each node, the last committed transaction at the time when a leader last sent the node TRUNC or SNAP.
    std::map<NodeId, TxnHash> m_tailAtTruncation;
    std::vector<TxnHash> m_deliveryOrder;  ///< The longest sequence that any node has delivered.
    std::optional<InvariantViolation> m_violation;
};

}  // namespace qs::model_check
