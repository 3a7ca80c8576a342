// History variables for the properties of the whole ensemble along one future. They belong to the explored state: two
// futures with equal replicas differ if other transactions were committed or other epochs begun on the way.
//
// The class judges Z-01, Z-03, Z-08, Z-09, Z-11 and Z-15 (verification.md 2) in every state. It uses the definitions of
// check/, so that a counterexample breaks the same check when the Lab runs it. ModelNode and ModelDisk judge Z-12
// and Z-13.
//
// The checks of check/ do not run here: they keep sets over all past records, and copying and fingerprinting these
// costs many times as much as a step of a replica. Other properties are not judged, such as those that follow from the
// ones above (Z-02, Z-05, Z-06, and Z-17 within zab/), those of sessions and watches (there are no clients), and
// liveness (there is no time).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "engine/base/membership.h"
#include "engine/simulation/model_check/model_node.h"

namespace qs::explorer {

class GhostState {
public:
    /// Processes one output of `node`. `disks`: the disks of all voters, in order of their numbers.
    void observe(NodeId node, const NodeOutput& what, const std::vector<const DurableLog*>& disks,
                 const Membership& membership, const Histories& histories);
    /// The first property that was broken on the way; none: all hold.
    const std::optional<InvariantViolation>& violation() const { return m_violation; }
    void appendState(StateEncoding& out) const;

private:
    void onEpochStarted(NodeId node, const EpochStarted& e, const Histories& histories);
    void onCommitted(TxnHash txn, const Histories& histories);
    void onRemoved(NodeId node, TxnHash txn, const std::vector<const DurableLog*>& disks, const Membership& membership,
                   const Histories& histories);
    void onServing(NodeId node, const StartedServing& e, const Histories& histories);
    void onDelivered(NodeId node, const std::vector<TxnHash>& txns);
    void checkDurable(NodeId node, TxnHash txn, const std::vector<const DurableLog*>& disks,
                      const Membership& membership, const Histories& histories);
    void checkLeaderCompleteness(TxnHash required, Epoch epoch, TxnHash initial, const Histories& histories);
    void commit(TxnHash end, const Histories& histories);
    void reportViolation(const char* check, std::string text);

    std::map<Epoch, TxnHash> m_initial;    ///< history with which each epoch began
    std::map<Epoch, TxnHash> m_committed;  ///< last transaction that the leader of each epoch committed
    TxnHash m_tail = 0;                    ///< end of the committed history
    std::set<TxnHash> m_all;               ///< all transactions of the committed history
    std::map<NodeId, TxnHash>
        m_tailAtTruncation;                ///< m_tail when a leader last told the node to truncate or replace its log
    std::vector<TxnHash> m_deliveryOrder;  ///< longest sequence of transactions that a node has delivered
    std::optional<InvariantViolation> m_violation;
};

}  // namespace qs::explorer
