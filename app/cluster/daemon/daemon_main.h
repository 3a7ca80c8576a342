// The daemon, which supervises the servers of one named cluster until it receives SIGTERM or its owner exits.
#pragma once

#include "app/cluster/directory/cluster.h"

namespace qs::cluster {

/// Forks the daemon. The calling process exits once the daemon accepts connections, or with the daemon's exit code if
/// it cannot start. Until then, errors go to standard error. Requires: no thread or QCoreApplication exists.
int runDaemon(const Cluster& cluster, int argc, char** argv);

}  // namespace qs::cluster
