// The file system operations that the operator fuzzer replaces, modeled on LevelDB's Env. The fuzzer runs servers on
// real files and must know which directory entries survive a simulated power failure. All other operations have a
// single implementation, so they call the operating system directly.
#pragma once

#include <filesystem>
#include <system_error>

namespace qs::server {

class FileSystem {
public:
    virtual ~FileSystem() = default;
    /// Makes the entries of `directory` durable. Returns the system's error, if any.
    virtual std::error_code syncDirectory(const std::filesystem::path& directory) = 0;
};

/// Returns the operating system's implementation, which has no state.
FileSystem& posixFileSystem();

}  // namespace qs::server
