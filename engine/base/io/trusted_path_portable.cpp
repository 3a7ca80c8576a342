// Standard C++ cannot read the owner of a file, so no path is trusted. Only local clusters need these checks.
#include "engine/base/io/trusted_path.h"

namespace qs::io {

Result<void> checkTrustedPath(const std::filesystem::path& path) {
    return Error{path.string(), "a build without local clusters cannot check who owns this path"};
}

Result<void> checkDirectoryTreeOwnership(const std::filesystem::path& path) {
    return checkTrustedPath(path);
}

}  // namespace qs::io
