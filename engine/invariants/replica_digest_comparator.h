// Compares the digest of each replica's tree with that of the committed tree after each committed transaction that the
// replica applies.
#pragma once

#include <map>

#include "engine/invariants/committed_tree.h"

namespace qs::invariants {

class ReplicaDigestComparator {
public:
    enum class Comparison : std::uint8_t {
        Skipped,  ///< the record is not an Applied event, or its transaction is not committed yet
        Same,
        /// The digests differ for the first time; later records yield Skipped until the replica's tree is replaced.
        Diverged,
    };
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::TreeReset, trace::NodeStarted, trace::Applied>();
    }
    /// Checks one record. Sets `step` to the applied transaction unless the result is Skipped.
    Comparison update(const trace::Record& record, const trace::Tables& tables, const CommittedTree& tree,
                      const CommittedTree::CommittedTxn*& step);

private:
    std::map<NodeId, bool> m_diverged;
};

}  // namespace qs::invariants
