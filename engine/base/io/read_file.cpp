#include "engine/base/io/read_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <system_error>

namespace qs::io {

namespace {

constexpr int ReadFlags = O_RDONLY | O_CLOEXEC | O_NOCTTY;

Error readError(const std::string& path) {
    return {path, "cannot be read: " + std::generic_category().message(errno)};
}

Error tooLargeError(const std::string& path, std::size_t maxBytes) {
    return {path, "larger than the limit of " + std::to_string(maxBytes >> 20U) + " MiB"};
}

Result<std::string> readToEnd(int fd, const std::string& path, std::size_t maxBytes, std::size_t expectedBytes) {
    std::string out;
    out.reserve(expectedBytes);
    // The size is only a hint. Pipes and files in /proc report 0, and a regular file can grow.
    std::array<char, 65536> buffer{};
    for (;;) {
        const ssize_t count = ::read(fd, buffer.data(), buffer.size());
        if (count == 0) return out;
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return readError(path);
        if (static_cast<std::size_t>(count) > maxBytes - out.size()) return tooLargeError(path, maxBytes);
        out.append(buffer.data(), static_cast<std::size_t>(count));
    }
}

Result<std::string> readOpenFile(int fd, const std::string& path, std::size_t maxBytes, PipePolicy pipes) {
    struct stat status {};
    if (::fstat(fd, &status) != 0) return readError(path);
    if (S_ISDIR(status.st_mode)) return Error{path, "is a directory"};
    if (!S_ISREG(status.st_mode) && !(S_ISFIFO(status.st_mode) && pipes == PipePolicy::Allow))
        return Error{path, "not a regular file"};
    const auto size = static_cast<std::size_t>(status.st_size);
    if (size > maxBytes) return tooLargeError(path, maxBytes);
    return readToEnd(fd, path, maxBytes, size);
}

}  // namespace

Result<std::string> readFile(const std::string& path, std::size_t maxBytes, PipePolicy pipes) {
    // Without O_NONBLOCK, opening a FIFO waits for a writer.
    const int fd = ::open(path.c_str(), ReadFlags | (pipes == PipePolicy::Allow ? 0 : O_NONBLOCK));
    if (fd < 0) return readError(path);
    Result<std::string> out = readOpenFile(fd, path, maxBytes, pipes);
    ::close(fd);
    return out;
}

Result<std::string> readStandardInput(std::size_t maxBytes) {
    return readToEnd(STDIN_FILENO, "standard input", maxBytes, 0);
}

}  // namespace qs::io
