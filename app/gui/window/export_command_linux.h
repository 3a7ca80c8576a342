// The `export` subcommand.
#pragma once

#include "app/cli/export_command.h"

namespace qs::window {

/// Writes the file, and returns the exit code. Requires: a QApplication exists.
int runExport(const cli::ExportOptions& options, const cli::DisplayOptions& display);

}  // namespace qs::window
