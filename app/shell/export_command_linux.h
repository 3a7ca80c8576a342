// The `export` subcommand.
#pragma once

#include "app/cli/export_command.h"

namespace qs::app {

/// Plays the scenario and writes the file. Returns the exit code. Requires: a QApplication exists.
int runExport(const ExportOptions& options, const DisplayOptions& display);

}  // namespace qs::app
