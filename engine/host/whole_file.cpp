#include "engine/host/whole_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "engine/files/read_file.h"

namespace qs::host {

namespace fs = std::filesystem;

bool syncPath(const fs::path& path) {
    const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool synced = fd >= 0 && ::fsync(fd) == 0;
    if (fd >= 0) ::close(fd);
    return synced;
}

std::string textOf(const fs::path& path) {
    constexpr std::size_t MaxBytes = std::size_t{256} << 20U;
    auto text = files::readFile(path.string(), MaxBytes);
    return text ? std::move(text).value() : std::string();
}

std::string replaceFile(const fs::path& path, const std::string& text, const fs::path& like) {
    std::error_code error;
    if (fs::exists(path, error) && textOf(path) == text) return {};
    const fs::path beside = path.string() + ".tmp";
    {
        std::ofstream out(beside, std::ios::binary | std::ios::trunc);
        const fs::perms rights = fs::status(like, error).permissions();
        if (!error && rights != fs::perms::unknown) fs::permissions(beside, rights, error);
        out << text << std::flush;
        if (!out) return path.string() + ": " + std::strerror(errno);
    }
    if (!syncPath(beside)) return beside.string() + ": " + std::strerror(errno);
    fs::rename(beside, path, error);
    if (error) return path.string() + ": " + error.message();
    if (!syncPath(path.parent_path())) return path.string() + ": " + std::strerror(errno);
    return {};
}

std::string replaceFile(const fs::path& path, const std::string& text) {
    return replaceFile(path, text, path);
}

}  // namespace qs::host
