// Copies of a server's data directories that cost no space: hard links. They last when the server replaces or removes
// its files. A log that it cuts loses its end in the copy, too.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace qs::host {

/// The folders version-2 of a server: that of dataLogDir, if that is another directory, and that of dataDir.
std::vector<std::filesystem::path> versionDirectories(const std::string& dataDir, const std::string& dataLogDir);

/// Links every file of `directory` into `into`, which it makes anew; copies them where the file system has no links.
/// Leaves out the file `but`. Returns the path and the system's error message; empty: success.
std::string linkAll(const std::filesystem::path& directory, const std::filesystem::path& into,
                    const std::string& excluded);

/// The path with `ending` behind it, or with "ending.2" and so on if that exists.
std::filesystem::path unusedSiblingPath(const std::filesystem::path& directory, const std::string& suffix);

}  // namespace qs::host
