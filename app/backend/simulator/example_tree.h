// The state in which a new simulation starts: a small tree and two clients that watch it.
#pragma once

#include "app/backend/simulator/simulator_run.h"

namespace qs::app {

/// Runs the first election and the clients' requests. They are ordinary commands, so saved runs, branches and other
/// protocols repeat them. Does nothing for a protocol without a leader.
void createExampleTree(SimulatorRun& run);

}  // namespace qs::app
