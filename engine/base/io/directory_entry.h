// A name in an open directory. Operations on it are unaffected if another user later renames a parent directory or
// replaces it with a symbolic link. This avoids the race between checking a path and using it (TOCTOU).
#pragma once

#include <filesystem>
#include <string>

#include "engine/base/result.h"

namespace qs::io {

class DirectoryEntry {
public:
    /// Walks `path` one component at a time. Follows symbolic links, including the last component, but fails at a link
    /// that another user owns. The last component need not exist. Errors name `path`.
    static Result<DirectoryEntry> resolve(const std::filesystem::path& path);
    /// Opens the parent of `path` without any checks. Does not follow the last component.
    static Result<DirectoryEntry> inParentOf(const std::filesystem::path& path);

    DirectoryEntry(DirectoryEntry&& other) noexcept;
    DirectoryEntry& operator=(DirectoryEntry&& other) noexcept;
    ~DirectoryEntry();

    /// The directory, for openat() and related calls. It is opened with O_PATH.
    int directory() const { return m_directory; }
    const std::string& name() const { return m_name; }
    /// True if the name is the kernel's link to an open file, as in /dev/fd/3. Only the kernel can follow such a link.
    /// Callers must not follow any other entry.
    bool isDescriptor() const { return m_isDescriptor; }
    /// Returns true if `path` names the directory of this entry.
    bool isIn(const std::filesystem::path& path) const;

private:
    explicit DirectoryEntry(int directory) : m_directory(directory) {}

    int m_directory;
    std::string m_name;
    bool m_isDescriptor = false;
};

}  // namespace qs::io
