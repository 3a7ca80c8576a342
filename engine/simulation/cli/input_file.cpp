#include "engine/simulation/cli/input_file.h"

#include <sys/mman.h>

#include <cstdio>
#include <filesystem>

#include "engine/base/io/read_file.h"

namespace qs::campaign {

Result<InputFile> InputFile::open(const std::string& file, const std::string& kind, std::size_t maxPipeBytes) {
    std::error_code error;
    if (std::filesystem::is_directory(file, error)) return Error{file, "is a directory, not a " + kind + " file"};
    InputFile out;
    if (std::filesystem::is_other(file, error)) {
        auto piped = io::readFile(file, maxPipeBytes, io::PipePolicy::Allow);
        if (!piped) return piped.error();
        const auto bytes = std::make_shared<std::string>(std::move(piped).value());
        out.m_size = bytes->size();
        out.m_bytes = {bytes, bytes->data()};
        return out;
    }
    const auto close = [](std::FILE* opened) { std::fclose(opened); };
    const std::unique_ptr<std::FILE, decltype(close)> in(std::fopen(file.c_str(), "rb"), close);
    out.m_size = std::filesystem::file_size(file, error);
    if (!in || error) return Error{file, "cannot be read"};
    if (out.m_size == 0) return out;
    void* mapped = ::mmap(nullptr, out.m_size, PROT_READ, MAP_PRIVATE, fileno(in.get()), 0);
    if (mapped == MAP_FAILED) return Error{file, "cannot be read"};
    out.m_bytes = {static_cast<const char*>(mapped),
                   [size = out.m_size](const char* bytes) { ::munmap(const_cast<char*>(bytes), size); }};
    return out;
}

}  // namespace qs::campaign
