// One seed of a swarm over the AP store: clients at every server write, read and delete while faults strike. Then the
// faults end, and all servers must come to hold the same data.
#pragma once

#include "engine/simulation/fuzz/swarm.h"

namespace qs::campaign {

SeedResult runStoreSeed(const SeedOptions& options);

}  // namespace qs::campaign
