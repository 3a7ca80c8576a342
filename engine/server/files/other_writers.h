// Processes that write to a file. The lock on a data directory keeps two of our servers apart; Apache's server takes no
// lock.
#pragma once

#include <filesystem>
#include <string>

namespace qs::host {

/// Whether another process has the file open for writing. False also if the system cannot tell, for example on a file
/// system without leases. Requires: this process does not have it open for writing.
bool hasWriter(const std::filesystem::path& file);
/// ", number PID" for the process that has the file open for writing; empty if the system does not show it.
std::string writerPidSuffix(const std::filesystem::path& file);

}  // namespace qs::host
