// Compares the tree of each replica with the committed tree, by digest, after each committed transaction that the
// replica applies.
#pragma once

#include <map>

#include "engine/invariants/committed_tree.h"

namespace qs::check {

class ReplicaDigests {
public:
    enum class Comparison : std::uint8_t {
        Skipped,  ///< the record is not an Applied, or its transaction is not committed yet
        Same,
        Diverged,  ///< the tree differs for the first time; until the tree is replaced, update() returns Nothing
    };
    static trace::EventTypeSet kinds() {
        return trace::EventTypeSet::of<trace::TreeReset, trace::NodeStarted, trace::Applied>();
    }
    /// Judges one record. Sets `step` to the applied transaction, unless the result is Nothing.
    Comparison update(const trace::Record& record, const trace::Tables& tables, const CommittedTree& tree,
                      const CommittedTree::Step*& step);

private:
    std::map<NodeId, bool> m_diverged;
};

}  // namespace qs::check
