// Detects other processes that are writing to a file. The data directory lock excludes other Quorumscope servers, but
// Apache ZooKeeper does not take it.
#pragma once

#include <filesystem>
#include <string>

namespace qs::server {

/// Returns true if another process has the file open for writing. Returns false if this cannot be determined, for
/// example on a file system without leases. This process must not have the file open for writing.
bool hasOtherWriter(const std::filesystem::path& file);
/// Returns " (PID n)" for the process that has the file open for writing, or an empty string if it is unknown.
std::string writerPidSuffix(const std::filesystem::path& file);

}  // namespace qs::server
