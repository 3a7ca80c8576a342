// Small files that are read and replaced as a whole.
#pragma once

#include <filesystem>
#include <string>

namespace qs::server {

/// Returns the contents of a file, or an empty string if it cannot be read.
std::string readFileOrEmpty(const std::filesystem::path& path);
/// Replaces a file atomically. The new file gets the permissions of `like`, or of the old file if `like` is empty.
/// Returns the path and the system's error message on failure, or an empty string on success.
std::string replaceFile(const std::filesystem::path& path, const std::string& text,
                        const std::filesystem::path& like = {});

/// Returns the path and the message of `error`, or an empty string if there is no error.
std::string formatFileError(const std::filesystem::path& path, const std::error_code& error);

}  // namespace qs::server
