// Deals with byte order marks in the files that Apache ZooKeeper reads itself. It would ignore the first key of such a
// file, or fail without naming the cause.
#pragma once

#include <string_view>

#include "engine/base/result.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::apache {

/// Saves each of the server's text files that has a mark as plain UTF-8. Fails if the JAAS file has a mark, because
/// that file does not belong to the cluster. `configText` is the text of zoo.cfg.
Result<void> convertMarkedFiles(const config::ZooConfig& config, std::string_view configText);

}  // namespace qs::apache
