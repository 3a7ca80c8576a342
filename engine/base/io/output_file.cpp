#include "engine/base/io/output_file.h"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <random>
#include <utility>

#include "engine/base/io/standard_streams.h"

namespace qs::io {

namespace fs = std::filesystem;

Error OutputFile::systemError(const fs::path& path) {
    const int code = errno;
    return {path.string(), std::strerror(code)};
}

std::string OutputFile::randomTemporaryName() {
    std::random_device random;
    return ".quorumscope-" + std::to_string(random()) + std::to_string(random());
}

Result<OutputFile> OutputFile::replace(const fs::path& path, const fs::path& temporary, std::optional<mode_t> mode) {
    Result<DirectoryEntry> target = DirectoryEntry::openInParentDirectory(path);
    QS_TRY(target);
    return replace(path, std::move(target).value(), temporary.filename().string(), mode);
}

OutputFile::OutputFile(int fd, fs::path path, std::optional<DirectoryEntry> target, std::string temporary)
    : m_fd(fd), m_path(std::move(path)), m_target(std::move(target)), m_temporary(std::move(temporary)) {}

OutputFile::OutputFile(OutputFile&& other) noexcept
    : m_fd(std::exchange(other.m_fd, -1)),
      m_path(std::move(other.m_path)),
      m_target(std::move(other.m_target)),
      m_temporary(std::exchange(other.m_temporary, {})) {}

OutputFile::~OutputFile() {
    if (m_fd >= 0) ::close(m_fd);
    if (!m_temporary.empty()) m_target->removeFile(m_temporary);
}

Result<void> OutputFile::write(std::string_view bytes) {
    while (!bytes.empty()) {
        const ssize_t count = ::write(m_fd, bytes.data(), bytes.size());
        if (count < 0 && errno == EPIPE && isOutputClosed()) break;  // The file is /dev/stdout.
        if (count < 0 && errno != EINTR) return systemError(m_path);
        if (count > 0) bytes.remove_prefix(static_cast<std::size_t>(count));
    }
    return {};
}

Result<void> saveFile(const fs::path& path, std::string_view bytes, FileAccess access) {
    Result<OutputFile> created = OutputFile::create(path, access);
    QS_TRY(created);
    OutputFile file = std::move(created).value();
    QS_TRY(file.write(bytes));
    return file.commit();
}

}  // namespace qs::io
