// Id of the ensemble to which a disk belongs: a random number on which its replicas agree once. It shows a disk of
// another ensemble, whose later epochs would otherwise win an election against what this ensemble has acknowledged.
// Source: L. Lamport, Paxos Made Simple, 2.2, with epochs as ballots. A leader hears the ids of a quorum that promises
// its epoch. It proposes the agreed one, else the one proposed in the latest epoch, else a new one. The id is agreed
// once a quorum has it on disk. Apache's servers have no id, which fits every ensemble, and count in no such quorum.
#pragma once

#include <cstdint>

#include "engine/base/ids.h"

namespace qs::zab {

/// The id as one replica knows it.
struct EnsembleId {
    std::uint64_t value = 0;  ///< 0: none
    Epoch proposedIn;         ///< epoch of the last leader that proposed `value` to this replica
    bool agreed = false;      ///< a quorum has `value` on disk. Invariant: an agreed id never changes

    bool operator==(const EnsembleId&) const = default;
    /// The value if it is agreed, else 0.
    std::uint64_t agreedValue() const { return agreed ? value : 0; }
};

/// The id that a leader has to propose if it knows of both.
const EnsembleId& preferredId(const EnsembleId& a, const EnsembleId& b);
/// Whether two values of agreedValue() show that their replicas belong to different ensembles.
bool areDifferentEnsembles(std::uint64_t a, std::uint64_t b);

}  // namespace qs::zab
