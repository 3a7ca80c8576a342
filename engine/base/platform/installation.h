// Finds the files that are installed with a program. The Debian package, the bundle and the wheel share this layout:
//   bin                  quorumscope and quorumscope-replica, which users start
//   libexec/quorumscope  the programs that only Quorumscope starts
//   lib, share           libraries and data
// A build tree has all programs in bin.
#pragma once

#include <filesystem>
#include <string_view>

#include "engine/base/platform/platform.h"

namespace qs::platform {

/// Returns the directory that contains bin, given the path of any program in the installation.
std::filesystem::path installationRoot(const std::filesystem::path& program = executablePath());

/// Returns the path of the program `name` in the same installation as `program`. The file need not exist.
std::filesystem::path siblingProgram(std::string_view name, const std::filesystem::path& program = executablePath());

}  // namespace qs::platform
