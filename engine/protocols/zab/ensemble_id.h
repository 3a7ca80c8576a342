// The ensemble ID is a random number that the replicas agree on once. It detects a disk from another ensemble, whose
// higher epochs could otherwise win an election and overwrite acknowledged writes.
// Source: L. Lamport, Paxos Made Simple, 2.2, with epochs as ballots. A leader collects the IDs of the quorum that
// promises its epoch. It proposes the agreed ID if there is one, otherwise the most recently proposed ID, otherwise a
// new one. The ID is agreed once a quorum has persisted it. Apache ZooKeeper servers have no ID, so they can join any
// ensemble but do not count toward this quorum.
#pragma once

#include <cstdint>

#include "engine/base/ids.h"

namespace qs::zab {

/// One replica's view of the ensemble ID.
struct EnsembleId {
    std::uint64_t value = 0;  ///< 0 if there is no ID
    Epoch proposalEpoch;      ///< epoch of the last leader that proposed `value` to this replica
    bool agreed = false;      ///< a quorum has persisted `value`; an agreed ID never changes

    bool operator==(const EnsembleId&) const = default;
    /// Returns the value if it is agreed, otherwise 0.
    std::uint64_t agreedValue() const { return agreed ? value : 0; }
};

/// Returns whichever of the two IDs a leader must prefer: the agreed one, otherwise the more recently proposed one.
const EnsembleId& preferredId(const EnsembleId& a, const EnsembleId& b);
/// Returns true if two agreedValue() results identify different ensembles.
bool areDifferentEnsembles(std::uint64_t a, std::uint64_t b);

}  // namespace qs::zab
