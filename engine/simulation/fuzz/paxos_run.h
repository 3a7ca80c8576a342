// One seed of a swarm over Paxos: proposers are handed values while faults strike; then the faults end, one proposer
// goes on alone, and it and every learner must come to know what is chosen.
#pragma once

#include "engine/simulation/fuzz/swarm.h"

namespace qs::campaign {

SeedResult runPaxosSeed(const SeedOptions& options);

}  // namespace qs::campaign
