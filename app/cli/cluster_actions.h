// Implements the subcommands of `quorumscope cluster`, except `open` and `daemon`.
#pragma once

#include "app/cli/arguments.h"
#include "app/cluster/files/cluster.h"

namespace qs::app {

ClusterPlan clusterPlanOf(const CommandLineOptions& options);
/// Returns the exit code. Requires a QCoreApplication whose event loop is not running.
int runClusterCommand(CommandLineOptions options);

}  // namespace qs::app
