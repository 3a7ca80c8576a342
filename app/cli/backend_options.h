// Converts command-line options to backend options.
#pragma once

#include <optional>

#include "app/backend/any_backend_options.h"
#include "app/cli/options.h"

namespace qs::app {

/// Returns the options of the simulator, without a scenario. `clientPort` is the client port of node 1.
SimulatorBackendOptions simulatorOptions(const CommandLineOptions& options, quint16 clientPort);

/// Returns the options of the local cluster, or nullopt if the command line selects the simulator. If the data
/// directory already contains a cluster, its size, client ports and extra zoo.cfg lines are the defaults. `clientPort`
/// is the client port of server 1 in a new directory. Returns an error if the existing zoo.cfg files are unusable.
Result<std::optional<LocalBackendOptions>> localOptions(const CommandLineOptions& options, quint16 clientPort);

}  // namespace qs::app
