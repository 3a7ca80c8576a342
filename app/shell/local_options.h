// Reads from the command line which server processes to start.
#pragma once

#include <optional>

#include "app/backend/local/local_ensemble.h"
#include "app/shell/options.h"

namespace qs::app {

/// The server processes that the command line asks for; nullopt: it asks for the Lab (the simulation) instead. If the
/// data folder holds servers already, their number, their client ports and their additional lines of zoo.cfg apply
/// unless the command line gives others. `clientPort`: client port of server 1 in a new folder. Errors: the zoo.cfg
/// files in the folder cannot be used.
Result<std::optional<LocalEnsembleOptions>> localOptions(const Options& options, quint16 clientPort);

}  // namespace qs::app
