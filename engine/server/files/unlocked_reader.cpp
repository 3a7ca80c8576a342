#include "engine/server/files/unlocked_reader.h"

#include <cerrno>
#include <fstream>

namespace qs::server {

void UnlockedReader::addDirectory(const std::filesystem::path& directory) {
    std::error_code listError;
    const std::filesystem::directory_iterator end;
    for (std::filesystem::directory_iterator file(directory, listError); file != end; file.increment(listError)) {
        // Opening a FIFO would block.
        std::error_code ignored;
        if (file->is_regular_file(ignored)) addFile(file->path().filename().string(), file->path());
    }
}

void UnlockedReader::addFile(const std::string& name, const std::filesystem::path& path) {
    m_paths[name] = path;
}

Result<std::vector<std::string>> UnlockedReader::fileNames() const {
    std::vector<std::string> out;
    out.reserve(m_paths.size());
    for (const auto& [name, path] : m_paths)
        out.push_back(name);
    return out;
}

Result<std::size_t> UnlockedReader::read(const std::string& name, std::uint64_t offset, std::span<char> into) const {
    const auto lastError = [] { return Error{{}, std::generic_category().message(errno)}; };

    std::ifstream file(m_paths.at(name), std::ios::binary);
    if (!file.seekg(static_cast<std::streamoff>(offset))) return lastError();
    if (file.read(into.data(), std::ssize(into)).bad()) return lastError();

    return static_cast<std::size_t>(file.gcount());
}

}  // namespace qs::server
