// Finds text that a properties file takes as part of a key or value, although its author probably did not mean that: a
// comment after the value, quotes around it, or an invisible character. Apache ZooKeeper accepts such text silently.
// A backslash before a character states that it is meant.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/zookeeper/config/properties.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::config {

/// Fails if the key has a character that is not ASCII. The error has no location.
Result<void> checkKey(const Property& property);

/// Fails if the value has stray text, unless it is a path or a secret. The error has no location.
Result<void> checkValue(const Property& property);

/// Whether a file or directory exists. A relative path is resolved as the server would resolve it.
using PathTest = std::function<bool(const std::string& path)>;

/// Checks the paths and secrets of zoo.cfg, in which any character can be meant. Fails if a path has stray text, unless
/// a file of that name exists and the path without that text has no data. Returns a warning for each such secret.
Result<std::vector<ConfigWarning>> checkPathsAndSecrets(std::string_view text, const std::string& file,
                                                        const PathTest& exists);

}  // namespace qs::config
