// The part of main() that quorumscope and quorumscope-gui share. They differ only in the commands that draw.
#pragma once

#include "app/backend/simulator/simulator_backend.h"
#include "app/cli/arguments.h"

namespace qs::app {

/// Returns the options of the simulator, without a scenario. `clientPort` is the client port of node 1.
SimulatorBackendOptions simulatorOptions(const CommandLineOptions& options, quint16 clientPort);

/// Runs a command that needs the GUI libraries, and returns its exit code.
using DrawingCommand = int (*)(int argc, char** argv, const CommandLineOptions& options);

/// Parses the command line, runs the command, and returns the exit code. Requires: no QCoreApplication exists.
int runCommandLine(int argc, char** argv, DrawingCommand draw);

}  // namespace qs::app
