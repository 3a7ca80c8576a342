// Collects the process information that four-letter words report: configuration, files and environment.
#pragma once

#include "engine/server/replica/process_environment.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

/// Reads the current values. `own` is this server's entry in the ensemble configuration, or null in standalone mode.
replica::ProcessEnvironment collectEnvironment(const config::ZooConfig& config, const config::ServerLine* own);
/// Raises the open file limit to the hard limit, as Java does, to allow more clients. The usual soft limit is 1024.
void raiseOpenFileLimit();

}  // namespace qs::server
