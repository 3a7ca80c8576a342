#include "engine/base/io/output_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "engine/base/io/trusted_path.h"
#include "engine/base/parse_integer.h"

namespace qs::io {

namespace fs = std::filesystem;

namespace {

bool refersTo(int fd, const struct stat& file) {
    struct stat opened {};
    return ::fstat(fd, &opened) == 0 && opened.st_dev == file.st_dev && opened.st_ino == file.st_ino;
}

/// Returns the descriptor of the standard stream that writes to `file`, or nullopt if neither does.
std::optional<int> standardStreamOf(const struct stat& file) {
    for (const int fd : {STDOUT_FILENO, STDERR_FILENO}) {
        if (refersTo(fd, file)) return fd;
    }
    return std::nullopt;
}

/// Returns the descriptor that `link` names if this process inherited it for writing to `file`, or nullopt otherwise.
std::optional<int> inheritedDescriptor(const DirectoryEntry& link, const struct stat& file) {
    const int fd = parseInteger<int>(link.name()).value_or(-1);
    const bool isInherited = refersTo(fd, file) && (::fcntl(fd, F_GETFD) & FD_CLOEXEC) == 0;
    return isInherited && (::fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY ? std::optional(fd) : std::nullopt;
}

/// Returns true if `file` is in a world-writable directory and belongs to another user, who could have planted it
/// there.
bool mayBePlanted(const DirectoryEntry& entry, const struct stat& file) {
    struct stat directory {};
    return !isTrustedOwner(file.st_uid) && ::fstatat(entry.directoryFd(), ".", &directory, 0) == 0 &&
           (directory.st_mode & S_IWOTH) != 0;
}

bool syncAt(int directory, const char* name) {
    const int fd = ::openat(directory, name, O_RDONLY | O_CLOEXEC);
    const bool synced = fd >= 0 && ::fsync(fd) == 0;
    if (fd >= 0) ::close(fd);
    return synced;
}

/// Gives the file `fd` the owner, group and permissions of `old` as far as possible, but never widens access.
void copyAccess(int fd, const struct stat& old) {
    const bool hasGroup = ::fchown(fd, old.st_uid, old.st_gid) == 0 || ::fchown(fd, ::geteuid(), old.st_gid) == 0;
    ::fchmod(fd, old.st_mode & (hasGroup ? ACCESSPERMS : S_IRWXU | S_IRWXO));
}

}  // namespace

Result<OutputFile> OutputFile::create(const fs::path& path, FileAccess access) {
    struct stat old {};
    const auto duplicate = [&](int original) -> Result<OutputFile> {
        if (access == FileAccess::OwnerOnly && S_ISREG(old.st_mode))
            return Error{path.string(), "refusing to write secrets to a redirected file; name the file instead"};
        const int fd = ::fcntl(original, F_DUPFD_CLOEXEC, 0);
        if (fd < 0) return systemError(path);
        return OutputFile(fd, path);
    };
    if (const std::optional<int> stream = ::stat(path.c_str(), &old) == 0 ? standardStreamOf(old) : std::nullopt)
        return duplicate(*stream);
    Result<DirectoryEntry> resolved = DirectoryEntry::resolve(path);
    QS_TRY(resolved);
    DirectoryEntry target = std::move(resolved).value();
    const char* name = target.name().c_str();
    if (target.isFdLink()) {
        if (::fstatat(target.directoryFd(), name, &old, 0) != 0) return systemError(path);
        if (const std::optional<int> fd = inheritedDescriptor(target, old)) return duplicate(*fd);
        return Error{path.string(), "this descriptor was not passed to the program for writing"};
    }
    const bool exists = ::fstatat(target.directoryFd(), name, &old, AT_SYMLINK_NOFOLLOW) == 0;
    if (exists && mayBePlanted(target, old))
        return Error{path.string(), "refusing to write to a file that another user created in a shared directory"};
    if (exists && access == FileAccess::OwnerOnly && !isTrustedOwner(old.st_uid))
        return Error{path.string(), "refusing to write secrets to a file that another user owns"};
    if (exists && !S_ISREG(old.st_mode)) {
        const int fd = ::openat(target.directoryFd(), name, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);
        if (fd < 0) return systemError(path);
        OutputFile direct(fd, path);
        if (!refersTo(fd, old)) return Error{path.string(), "the file was replaced while it was being opened"};
        return direct;
    }
    if (exists && ::faccessat(target.directoryFd(), name, W_OK, 0) != 0) return systemError(path);
    const bool startsPrivate = exists || access == FileAccess::OwnerOnly;
    Result<OutputFile> out = replace(path, std::move(target), randomTemporaryName(),
                                     startsPrivate ? std::optional<mode_t>(S_IRUSR | S_IWUSR) : std::nullopt);
    if (out && exists && access == FileAccess::Default) copyAccess(out->m_fd, old);
    return out;
}

Result<OutputFile> OutputFile::replace(const fs::path& path, DirectoryEntry target, const std::string& temporary,
                                       std::optional<mode_t> mode) {
    const int fd = ::openat(target.directoryFd(), temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                            mode.value_or(DEFFILEMODE));
    if (fd < 0) return systemError(path);
    // A failure of fchmod() is harmless, because the umask can only have made the permissions stricter.
    if (mode) ::fchmod(fd, *mode);
    return OutputFile(fd, path, std::move(target), temporary);
}

Result<void> OutputFile::commit() {
    if (m_temporary.empty()) return {};
    const int directory = m_target->directoryFd();
    if (::fsync(m_fd) != 0 || !m_target->renameFile(m_temporary, m_target->name())) return systemError(m_path);
    m_temporary.clear();
    // Some file systems cannot sync a directory (EINVAL), and a write-only directory cannot be opened for reading
    // (EACCES).
    if (syncAt(directory, ".") || errno == EINVAL || errno == EACCES) return {};
    return systemError(m_path);
}

bool syncPath(const fs::path& path) {
    return syncAt(AT_FDCWD, path.c_str());
}

}  // namespace qs::io
