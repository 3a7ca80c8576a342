// The state in which a new simulation starts: the user's client has created /hello, and another client watches it.
#pragma once

#include "app/backend/simulator/simulator_run.h"

namespace qs::backend {

/// Runs the first election and the clients' requests. They are ordinary commands, so saved runs, branches and other
/// protocols repeat them. Does nothing for a protocol without a leader.
void createExampleTree(SimulatorRun& run);

/// Returns true for a command of the example that the protocol cannot serve, because it has no sessions. A run that
/// repeats the commands of another run leaves such a command out.
bool isUnsupportedExampleCommand(const command::Command& command, trace::CommandSource source,
                                 const simulator::SimulatorConfig& config);

}  // namespace qs::backend
