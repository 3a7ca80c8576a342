// Small files that are read and replaced as a whole.
#pragma once

#include <filesystem>
#include <string>

namespace qs::host {

/// The content of a file; empty if it cannot be read.
std::string textOf(const std::filesystem::path& path);
/// Replaces a file by a new one with the permissions of the file `like`, if there is one. After a crash, `path` holds
/// the old file or the whole new one. Returns the path and the system's error message; empty: success.
std::string replaceFile(const std::filesystem::path& path, const std::string& text, const std::filesystem::path& like);
/// The same, with the permissions that `path` has.
std::string replaceFile(const std::filesystem::path& path, const std::string& text);

}  // namespace qs::host
