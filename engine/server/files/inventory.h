// Inventory of the files of a server, written down before an act that a crash can interrupt. Apache's server does not
// know the marks of such an act, so it goes on with the old files. If there is more than the inventory says, another
// server has used the disk since, and the mark is void.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace qs::host {

/// One line for each log and snapshot in the directories, with its size in bytes, and one with the value of
/// currentEpoch. A log that waits to be installed has the name that it gets.
std::string inventoryOf(const std::vector<std::filesystem::path>& directories);
/// Whether `now` has a file that `before` lacks, a longer one, or a later epoch. False if `before` is empty.
bool inventoryHasGrown(const std::string& now, const std::string& before);

}  // namespace qs::host
