// Checks that no other user can redirect a path or change what it contains. The rules follow OpenSSH's StrictModes.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

#include "engine/base/result.h"

namespace qs::io {

/// The maximum number of symbolic links that Linux follows when resolving a path.
constexpr int MaxSymbolicLinks = 40;

/// Returns true if `uid` is this user or root. Linux only.
bool isTrustedOwner(std::uint32_t uid);

/// Checks `path`, its ancestors and every symbolic link that it traverses. Each must belong to this user or to root,
/// and must not be writable by other users. An ancestor may be shared if it has the sticky bit, like /tmp. Components
/// that do not exist yet pass. An error names the first unsafe component.
Result<void> checkTrustedPath(const std::filesystem::path& path);

/// Checks only that every symbolic link in `path` belongs to this user or to root. An error names the
/// first untrusted link. Linux only.
Result<void> checkLinkOwners(const std::filesystem::path& path);

/// Checks that `path` and everything below it belongs to this user, and that none of it is a symbolic link. A path that
/// does not exist passes. An error names the first unsafe entry.
Result<void> checkDirectoryTreeOwnership(const std::filesystem::path& path);

}  // namespace qs::io
