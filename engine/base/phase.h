// The phases through which a replica passes in the protocols that have a leader. Each is one row of phases.def. Code
// outside a protocol's own modules asks that row what a phase is for, and does not test for the phase
// (tests/tidy/protocols.py).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/protocol.h"

namespace qs {

enum class Phase : std::uint8_t {
#ifndef Q_MOC_RUN  // moc cannot handle #include inside an enum.
#define PHASE(enumerator, ...) enumerator,
#include "engine/base/phases.def"
#undef PHASE
#endif
};

/// What a replica does in a phase.
enum class PhasePurpose : std::uint8_t {
    None,
    Waiting,  ///< It is a follower that knows no leader, and waits for one or for its election timeout.
    PreVote,  ///< It asks whether it could win an election.
    Election,
    Discovery,        ///< The elected leader and its learners agree on a new epoch.
    Synchronization,  ///< The elected leader brings its learners up to date.
    Recovery,         ///< It has won the election, and commits the entries of earlier leaders.
    Replication,      ///< It leads or follows in normal operation.
};

/// One row of phases.def.
struct PhaseType {
    std::string_view name = {};
    std::optional<Protocol> protocol = {};  ///< Nullopt for Phase::None.
    PhasePurpose purpose = PhasePurpose::None;
    /// Whether a replica enters the phase only when it takes on a new role, or when it is the leader and has completed
    /// its recovery.
    bool startsRole = false;
};

/// Returns a row with the name "?" for an invalid value.
const PhaseType& typeOf(Phase phase);
/// Returns the traits of the protocol that has this phase. Phase::None has no capabilities.
const ProtocolTraits& traitsOf(Phase phase);
/// Whether a replica in this phase is the leader because of its election alone. See ProtocolTraits::leadsOnceElected.
bool isNewlyElected(Phase phase);
/// Returns PhaseType::name.
std::string_view toString(Phase v);

}  // namespace qs
