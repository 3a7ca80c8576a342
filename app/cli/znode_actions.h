// Implements the subcommands of `quorumscope znode`.
#pragma once

#include "app/cli/arguments.h"

namespace qs::app {

/// Returns the exit code. Requires a QCoreApplication whose event loop is not running.
int runZnodeCommand(const ZnodeOptions& options, bool printsJson);

}  // namespace qs::app
