// Small files that are read and replaced as a whole.
#pragma once

#include <filesystem>
#include <string>

#include "engine/base/result.h"

namespace qs::server {

/// Returns the decoded text of a file, or an empty string if it cannot be read.
std::string readFileOrEmpty(const std::filesystem::path& path);
/// Replaces a file atomically. The new file gets the permissions of `like`, or of the old file if `like` is empty.
/// An error names the path.
Result<void> replaceFile(const std::filesystem::path& path, const std::string& text,
                         const std::filesystem::path& like = {});

}  // namespace qs::server
