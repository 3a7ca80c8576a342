// Cheap copies of a server's data directories, made with hard links. A copy is unaffected when the server replaces or
// removes its files, but truncating a log also truncates the copy.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "engine/base/result.h"

namespace qs::server {

/// Returns a server's version-2 directories: the one in dataLogDir, if it is separate, followed by the one in dataDir.
std::vector<std::filesystem::path> versionDirectories(const std::string& dataDir, const std::string& dataLogDir);

/// Creates the directory `into` with hard links to all files in `directory`. Falls back to copying if links are
/// unsupported.
Result<void> hardLinkDirectory(const std::filesystem::path& directory, const std::filesystem::path& into);

/// Returns `directory` with `suffix` appended, plus ".2", ".3" and so on if that path exists.
std::filesystem::path unusedSiblingPath(const std::filesystem::path& directory, const std::string& suffix);

}  // namespace qs::server
