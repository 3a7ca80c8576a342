#include <cstdlib>
#include <fstream>

#include "engine/base/platform/platform.h"

namespace qs::platform {

std::filesystem::path executablePath() {
    return {};
}

Result<MappedFile> mapFile(const std::string& path) {
    std::error_code error;
    const std::size_t size = std::filesystem::file_size(path, error);
    const auto bytes = std::make_shared<std::string>(error ? 0 : size, '\0');
    std::ifstream in(path, std::ios::binary);
    if (error || !in.read(bytes->data(), std::ssize(*bytes))) return Error{path, "cannot be read"};
    return MappedFile{{bytes, bytes->data()}, size};
}

/// A server must never outlive its supervisor, so it must not start on a platform that cannot guarantee this.
void exitWithParent(std::int64_t) {
    std::_Exit(1);
}

void adoptOrphans() {}

int closeOnExecSocketFlag() {
    return 0;
}

bool isPeerSameUser(int) {
    return false;
}

std::uint64_t loopbackSocketInode(std::uint16_t, std::uint16_t) {
    return 0;
}

}  // namespace qs::platform
