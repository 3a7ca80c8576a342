// Saves are atomic, as on Linux. This implementation does not check who owns the path, and a replaced file keeps its
// permissions but not its owner.
#include <fcntl.h>
#include <unistd.h>

#include <utility>

#include "engine/base/io/output_file.h"

namespace qs::io {

namespace fs = std::filesystem;

namespace {

constexpr int WriteFlags = O_WRONLY | O_CLOEXEC;

}  // namespace

Result<OutputFile> OutputFile::create(const fs::path& path, FileAccess access) {
    std::error_code missing;
    const fs::file_status old = fs::status(path, missing);
    std::optional<mode_t> mode;
    if (fs::exists(old)) {
        // Opening the file also verifies that it is writable.
        const int fd = ::open(path.c_str(), WriteFlags);
        if (fd < 0) return systemError(path);
        OutputFile direct(fd, path);
        if (!fs::is_regular_file(old)) return direct;
        mode = static_cast<mode_t>(old.permissions() & fs::perms::all);
    }
    if (access == FileAccess::OwnerOnly) mode = 0600;
    Result<DirectoryEntry> target = DirectoryEntry::resolve(path);
    QS_TRY(target);
    return replace(path, std::move(target).value(), randomTemporaryName(), mode);
}

Result<OutputFile> OutputFile::replace(const fs::path& path, DirectoryEntry target, const std::string& temporary,
                                       std::optional<mode_t> mode) {
    const fs::path file = target.directoryPath() / temporary;
    const int fd = ::open(file.c_str(), WriteFlags | O_CREAT | O_EXCL, mode.value_or(0666));
    if (fd < 0) return systemError(path);
    std::error_code ignored;  // The umask can only have made the permissions stricter.
    if (mode) fs::permissions(file, static_cast<fs::perms>(*mode), ignored);
    return OutputFile(fd, path, std::move(target), temporary);
}

Result<void> OutputFile::commit() {
    if (m_temporary.empty()) return {};
    if (::fsync(m_fd) != 0 || !m_target->renameFile(m_temporary, m_target->name())) return systemError(m_path);
    m_temporary.clear();
    return {};
}

bool syncPath(const fs::path& path) {
    const int fd = ::open(path.c_str(), WriteFlags);
    const bool synced = fd >= 0 && ::fsync(fd) == 0;
    if (fd >= 0) ::close(fd);
    return synced;
}

}  // namespace qs::io
