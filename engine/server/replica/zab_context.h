// The context of a step in a replica that runs ZAB.
#pragma once

#include "engine/server/replica/step_context.h"

namespace qs::replica {

class ZabReplication;

/// Gives the parts of ZabReplication access to the peer, in addition to the components of the replica.
struct ZabContext : StepContext {
    ZabReplication& zab;
};

}  // namespace qs::replica
