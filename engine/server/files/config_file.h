// Loads zoo.cfg when a server starts.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::server {

/// Parses the `text` of the zoo.cfg named `file`, with the files that it refers to, and checks its paths. Relative
/// paths are resolved against the working directory.
Result<config::ZooConfig> loadConfig(std::string_view text, const std::string& file, bool isApache = false);

}  // namespace qs::server
