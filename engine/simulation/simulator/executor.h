// Executes commands on a simulation. Implements FaultTarget for the shared executor, and adds the commands that only
// the simulator supports.
#pragma once

#include "engine/simulation/simulator/simulation.h"

namespace qs::simulator {

/// See Simulator::execute().
Result<Text> executeCommand(Simulation& simulation, const command::Command& command, trace::CommandSource source);

}  // namespace qs::simulator
