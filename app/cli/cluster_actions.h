// Implements the subcommands of `quorumscope cluster`, except `open` and `daemon`.
#pragma once

#include "app/cli/cluster_command.h"

namespace qs::cli {

/// Returns the exit code. Requires a QCoreApplication whose event loop is not running.
int runClusterCommand(ClusterOptions options);

}  // namespace qs::cli
