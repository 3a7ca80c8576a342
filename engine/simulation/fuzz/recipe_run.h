// One seed of a swarm whose clients run recipes: a lock, unique names, a registry, a configuration centre and an
// election, while faults strike servers, connections and clients. The recipes must keep their promises all the time.
// Then the faults end, and all clients must come to agree.
#pragma once

#include "engine/simulation/fuzz/swarm.h"

namespace qs::campaign {

SeedResult runRecipeSeed(const SeedOptions& options);

}  // namespace qs::campaign
