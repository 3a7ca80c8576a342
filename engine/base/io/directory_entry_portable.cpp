#include <cerrno>

#include "engine/base/io/directory_entry.h"

namespace qs::io {

namespace fs = std::filesystem;

Result<DirectoryEntry> DirectoryEntry::resolve(const fs::path& path) {
    std::error_code error;
    const fs::path resolved = fs::weakly_canonical(path, error);
    if (error) return Error{path.string(), error.message()};
    return openInParentDirectory(resolved);
}

Result<DirectoryEntry> DirectoryEntry::openInParentDirectory(const fs::path& path) {
    DirectoryEntry out(-1);
    out.m_directoryPath = path.parent_path();
    out.m_name = path.filename().string();
    return out;
}

bool DirectoryEntry::renameFile(const std::string& from, const std::string& to) const {
    std::error_code error;
    fs::rename(m_directoryPath / from, m_directoryPath / to, error);
    errno = error.value();
    return !error;
}

void DirectoryEntry::removeFile(const std::string& name) const {
    std::error_code ignored;
    fs::remove(m_directoryPath / name, ignored);
}

DirectoryEntry::DirectoryEntry(DirectoryEntry&&) noexcept = default;
DirectoryEntry& DirectoryEntry::operator=(DirectoryEntry&&) noexcept = default;
DirectoryEntry::~DirectoryEntry() = default;

}  // namespace qs::io
