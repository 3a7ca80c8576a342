#include "engine/simulation/cli/input_file.h"

#include <filesystem>

#include "engine/base/io/read_file.h"

namespace qs::cli {

Result<InputFile> InputFile::open(const std::string& file, const std::string& kind, std::size_t maxPipeBytes) {
    std::error_code error;
    if (std::filesystem::is_directory(file, error)) return Error{file, "is a directory, not a " + kind + " file"};
    if (!std::filesystem::is_other(file, error)) {
        auto mapped = platform::mapFile(file);
        if (!mapped) return mapped.error();
        return InputFile(std::move(mapped).value());
    }
    auto piped = io::readFile(file, maxPipeBytes, io::PipePolicy::Allow);
    if (!piped) return piped.error();
    const auto bytes = std::make_shared<std::string>(std::move(piped).value());
    return InputFile({{bytes, bytes->data()}, bytes->size()});
}

}  // namespace qs::cli
