// A server's files on a real disk: dataDir/version-2, plus dataLogDir/version-2 for transaction logs. Executes the file
// operations from storage/ in order.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "engine/base/result.h"
#include "engine/server/files/file_system.h"
#include "engine/server/storage/file_op.h"
#include "engine/server/storage/recover.h"

namespace qs::server {

/// Returns the subdirectory of dataDir or dataLogDir that holds the files.
std::filesystem::path versionDirectory(const std::string& directory);

class DataDirectory : public storage::DirectoryReader {
public:
    using ContentWriter = std::function<void(const std::function<bool(std::string_view)>& sink)>;

    /// Creates the two directories if necessary and locks them, without modifying any file.
    /// - `forceSync`: sync logs, and bypass the page cache if the file system allows it.
    /// - `preallocBytes`: space to reserve past the end of a log. It does not count toward the file size, but the last
    ///   sector of an open log may be padded with zeros.
    /// - `timeout`: how long to wait for another server to release the directory.
    /// - `fileSystem`: used to sync the parent directories.
    /// Returns an error if a directory cannot be created or read, is still in use, or is missing its logs.
    static Result<DataDirectory> open(const std::string& dataDir, const std::string& dataLogDir, bool forceSync,
                                      std::uint64_t preallocBytes = 0, std::chrono::milliseconds timeout = {},
                                      FileSystem& fileSystem = posixFileSystem());
    DataDirectory(DataDirectory&&) noexcept;
    DataDirectory& operator=(DataDirectory&&) noexcept;
    ~DataDirectory() override;

    /// Prepares the files for execute() and frees space preallocated by a killed process.
    Result<void> prepare();

    /// Returns the names of the store's files, excluding stale markers (inventory.h). Returns an error if a directory
    /// is unreadable, or if a file is in dataDir instead of dataLogDir or vice versa.
    Result<std::vector<std::string>> fileNames() const override;
    Result<std::size_t> read(const std::string& name, std::uint64_t offset, std::span<char> into) const override;
    /// Returns true if logs are synced to disk. If they are not, the operating system decides when to write them.
    bool syncsLogs() const;
    /// Returns the size of the largest snapshot in bytes, or 0 if there is none.
    std::uint64_t largestSnapshotBytes() const;
    /// Writes and syncs a complete new file. Safe to call while another thread is in execute(). `fill` passes the
    /// content to its sink, which returns false after a write error.
    Result<void> writeNewFile(const std::string& name, const ContentWriter& fill) const;
    /// Executes one operation. After an error, the disk
    /// contents are unknown until the next start.
    Result<void> execute(const storage::FileOp& op);

private:
    struct Impl;
    explicit DataDirectory(std::unique_ptr<Impl> open);
    std::unique_ptr<Impl> m_open;
};

}  // namespace qs::server
