// The `export` subcommand.
#pragma once

#include "app/cli/arguments.h"

namespace qs::app {

/// Plays the scenario and writes the file. Returns the exit code. Requires: a QApplication exists.
int runExport(const CommandLineOptions& options);

}  // namespace qs::app
