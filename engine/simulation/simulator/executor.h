// Executes commands on a simulation: resolves the selected nodes, refuses impossible commands, and writes the
// accepted ones to the trace.
#pragma once

#include "engine/simulation/simulator/simulation.h"

namespace qs::sim {

/// Executes `command` now. `leader` is the node that the word "leader" in a command means. Returns an answer for the
/// user. Errors: the command is impossible; nothing was changed or written to the trace.
Result<Text> executeCommand(Simulation& simulation, NodeId leader, const command::Command& command,
                            trace::CommandSource source);

}  // namespace qs::sim
