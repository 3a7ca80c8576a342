// Executes commands on a simulation. Implements FaultTarget for the shared executor, and adds the commands that only
// the simulator supports.
#pragma once

#include "engine/simulation/simulator/simulation.h"

namespace qs::simulator {

/// See Simulator::execute().
Result<Text> executeCommand(Simulation& simulation, const command::Command& command, trace::CommandSource source);
/// The following two functions handle the events of the `inject` command.
void askInjector(Simulation& simulation, const GateReached& reached);
void fireInjectorTimer(Simulation& simulation);

}  // namespace qs::simulator
