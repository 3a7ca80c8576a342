// A name in an open directory. Operations on it are unaffected if another user later renames a parent directory or
// replaces it with a symbolic link. This avoids the race between checking a path and using it (TOCTOU).
#pragma once

#include <filesystem>
#include <string>

#include "engine/base/result.h"

namespace qs::io {

class DirectoryEntry {
public:
    /// Resolves `path` one component at a time, following symbolic links even in the last component. Fails if another
    /// user owns one of the links. The last component need not exist. Error messages include `path`.
    static Result<DirectoryEntry> resolve(const std::filesystem::path& path);
    /// Opens the parent of `path` without any checks. Does not follow the last component.
    static Result<DirectoryEntry> openInParentDirectory(const std::filesystem::path& path);

    DirectoryEntry(DirectoryEntry&& other) noexcept;
    DirectoryEntry& operator=(DirectoryEntry&& other) noexcept;
    ~DirectoryEntry();

    /// The directory, for openat() and related calls. It is opened with O_PATH.
    int directoryFd() const { return m_directory; }
    const std::string& name() const { return m_name; }
    /// Whether this entry is a procfs link to an open file, such as /dev/fd/3. Only the kernel can follow such a link.
    /// Callers must not follow any other kind of link.
    bool isFdLink() const { return m_isDescriptor; }
    /// Whether `path` is the directory that contains this entry.
    bool isInDirectory(const std::filesystem::path& path) const;

private:
    explicit DirectoryEntry(int directory) : m_directory(directory) {}

    int m_directory;
    std::string m_name;
    bool m_isDescriptor = false;
};

}  // namespace qs::io
