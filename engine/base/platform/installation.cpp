#include "engine/base/platform/installation.h"

namespace qs::platform {

namespace {

constexpr const char* InternalDirectory = "libexec/quorumscope";

bool isInternal(const std::filesystem::path& program) {
    const std::filesystem::path directory = program.parent_path();
    return directory == directory.parent_path().parent_path() / InternalDirectory;
}

}  // namespace

std::filesystem::path installationRoot(const std::filesystem::path& program) {
    const std::filesystem::path parent = program.parent_path().parent_path();
    return isInternal(program) ? parent.parent_path() : parent;
}

std::filesystem::path siblingProgram(std::string_view name, const std::filesystem::path& program) {
    const std::filesystem::path root = installationRoot(program);
    std::filesystem::path internal = root / InternalDirectory / name;
    std::error_code error;
    if (std::filesystem::exists(internal, error)) return internal;

    return isInternal(program) ? root / "bin" / name : program.parent_path() / name;
}

}  // namespace qs::platform
