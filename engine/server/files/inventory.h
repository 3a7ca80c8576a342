// An inventory of a server's files, recorded before an operation that a crash could interrupt. Such an operation
// creates a marker file so that recovery can finish it. Apache ZooKeeper ignores the marker and continues with the old
// files. If the disk holds more than the inventory lists, another server has used it since, and the marker is stale.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace qs::server {

/// Returns one line per log and snapshot with its size in bytes, and one line with currentEpoch. A log awaiting
/// installation is listed under its final name.
std::string formatFileInventory(const std::vector<std::filesystem::path>& directories);
/// Returns true if `now` has a new file, a longer file or a later epoch than `before`. Returns false if `before` is
/// empty.
bool inventoryHasGrown(const std::string& now, const std::string& before);

}  // namespace qs::server
