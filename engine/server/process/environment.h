// Collects the facts about this process that four-letter words report: its configuration, files and environment.
#pragma once

#include "engine/server/replica/process_environment.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::host {

/// Reads the present values at each call. `own`: this server's line in the configuration of the ensemble; null:
/// standalone.
node::ProcessEnvironment collectEnvironment(const config::ZooConfig& config, const config::ServerLine* own);

}  // namespace qs::host
