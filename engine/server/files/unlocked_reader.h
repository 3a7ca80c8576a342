// Reads snapshots and transaction logs without locking, checking or changing their directories. Unlike DataDirectory,
// it can read the files of a running server, or a backup.
#pragma once

#include <filesystem>
#include <map>

#include "engine/server/storage/recover.h"

namespace qs::server {

class UnlockedReader : public storage::DirectoryReader {
public:
    /// Adds the regular files that `directory` has now. Adds nothing if the directory cannot be listed.
    void addDirectory(const std::filesystem::path& directory);
    /// Makes the file at `path` readable as `name`. It replaces an earlier file of that name.
    void addFile(const std::string& name, const std::filesystem::path& path);

    Result<std::vector<std::string>> fileNames() const override;
    Result<std::size_t> read(const std::string& name, std::uint64_t offset, std::span<char> into) const override;

private:
    std::map<std::string, std::filesystem::path> m_paths;
};

}  // namespace qs::server
