// Implements the subcommands of `quorumscope znode`.
#pragma once

#include "app/cli/znode_command.h"

namespace qs::cli {

/// Returns the exit code. Requires a QCoreApplication whose event loop is not running.
int runZnodeCommand(const ZnodeOptions& options);

}  // namespace qs::cli
