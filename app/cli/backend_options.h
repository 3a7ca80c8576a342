// Converts the command line to the options of a backend.
#pragma once

#include <optional>

#include "app/backend/backend_kind.h"
#include "app/cli/options.h"

namespace qs::app {

/// Returns the options of the simulator, without a scenario. `clientPort` is the client port of node 1.
SimulatorBackendOptions simulatorOptions(const Options& options, quint16 clientPort);

/// The server processes that the command line asks for; nullopt: it asks for the Lab (the simulation) instead. If the
/// data folder holds servers already, their number, their client ports and their additional lines of zoo.cfg apply
/// unless the command line gives others. `clientPort`: client port of server 1 in a new folder. Errors: the zoo.cfg
/// files in the folder cannot be used.
Result<std::optional<LocalBackendOptions>> localOptions(const Options& options, quint16 clientPort);

}  // namespace qs::app
