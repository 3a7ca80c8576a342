// Completes a given state of Paxos, and checks it against the rules that every run obeys.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.2.
#pragma once

#include "engine/simulation/simulator/given_fields.h"

namespace qs::simulator {

/// Returns the disks with their promises and rounds, or the first broken rule.
std::variant<GivenDisks, GivenProblem> resolveGivenBallots(const GivenFields& fields, const SimulatorConfig& config);

}  // namespace qs::simulator
