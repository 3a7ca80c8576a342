// The files of one server on a real disk: dataDir/version-2, and dataLogDir/version-2 for the logs. Carries out the
// file operations of storage/ in order.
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

namespace qs::host {

/// The directory within dataDir or dataLogDir that holds the files.
std::filesystem::path versionDirectory(const std::string& directory);

class DataDirectory : public storage::DirectoryReader {
public:
    using Fill = std::function<void(const std::function<bool(std::string_view)>& sink)>;

    /// Creates the two directories if they are missing, and locks them. Changes no file. `forceSync`: logs are synced,
    /// and bypass the page cache where the file system allows it. `preallocBytes`: bytes of disk space to reserve
    /// behind the end of a log, so that it grows in few steps. The reserve does not count in the file's size, but the
    /// last sector of a growing log may be filled up with zeros. `patience`: how long to wait for another server that
    /// uses the directory. Errors name the path: it cannot be made or read, another server still uses it, or the logs
    /// are missing. `fileSystem` syncs the parents of the directories.
    static Result<DataDirectory> open(const std::string& dataDir, const std::string& dataLogDir, bool forceSync,
                                      std::uint64_t preallocBytes = 0, std::chrono::milliseconds timeout = {},
                                      FileSystem& fileSystem = posixFileSystem());
    DataDirectory(DataDirectory&&) noexcept;
    DataDirectory& operator=(DataDirectory&&) noexcept;
    ~DataDirectory() override;

    /// Prepares the files for execute(), and frees the disk space that a killed process had reserved. Returns the same
    /// as execute().
    std::string prepare();

    /// Names of the files that belong to the store, without marks that are void (inventory.h). Errors: a directory
    /// cannot be read, or holds a file that belongs in the other one.
    Result<std::vector<std::string>> names() const override;
    Result<std::size_t> read(const std::string& name, std::uint64_t offset, std::span<char> into) const override;
    /// Whether logs are synced to the disk. If not, the system writes them at a time of its own choice.
    bool syncsLogs() const;
    /// Bytes of the largest snapshot; 0: there is none.
    std::uint64_t largestSnapshotBytes() const;
    /// Writes a whole new file and syncs it. May run while another thread is in execute(). `fill` passes the content
    /// to its sink, which returns false once writing has failed. Returns the same as execute().
    std::string writeNewFile(const std::string& name, const Fill& fill) const;
    /// Carries out one operation. Returns the file and the system's error message; empty: success. After an error the
    /// content of the disk is unknown until the next start.
    std::string execute(const storage::FileOp& op);

private:
    struct Impl;
    explicit DataDirectory(std::unique_ptr<Impl> open);
    std::unique_ptr<Impl> m_open;
};

}  // namespace qs::host
