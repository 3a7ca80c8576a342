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

}  // namespace qs::platform
