// An in-memory directory that can lose unsynced changes, like a real file system.
// Source: the persistence model of ALICE (OSDI'14). After a power failure, a file has its synced content plus some
// prefix of its later changes. Any appended sector may read as zeros, because a disk can reorder sector writes and the
// new size can survive without them. The directory has its synced names plus any subset of its later changes.
#pragma once

#include <memory>

#include "engine/base/persistent_vector.h"
#include "engine/base/rng.h"
#include "engine/server/storage/file_op.h"

namespace qs::storage {

/// Copies share file contents.
class MemoryFiles {
public:
    /// Executes `op`. The files it names must exist, except for the target of Create or Rename.
    void execute(const FileOp& op);
    /// Returns all files as a process sees them. A process crash does not change them.
    FileContentMap readAllFiles() const;
    /// Injects a fault by durably replacing the contents of an existing file.
    void overwrite(const std::string& name, std::string bytes);
    /// Injects a fault by durably removing an existing file. A later power failure restores neither this file nor an
    /// earlier one with the same name.
    void simulateFileLoss(const std::string& name);
    /// Simulates a power failure. Whatever survives is durable.
    void simulatePowerFailure(Rng& rng);

private:
    using Bytes = PersistentVector<std::shared_ptr<const std::string>>;
    struct Change {
        /// Appended bytes, or null if this change truncates the file to `size`
        std::shared_ptr<const std::string> appended;
        std::uint64_t size = 0;
    };
    struct Inode {
        Bytes synced;
        std::vector<Change> changes;  ///< changes since the last Fsync, in order
    };
    /// One change to the directory.
    struct Entry {
        std::string removed;  ///< name removed, if any
        std::string added;    ///< name added for `inode`, if any
        std::uint32_t inode = 0;
    };
    using Directory = std::map<std::string, std::uint32_t>;

    static void apply(const Change& change, Bytes& bytes);
    static void apply(const Entry& entry, Directory& directory);
    static void losePower(Inode& inode, Rng& rng);
    static void loseSectors(Bytes& bytes, std::size_t synced, Rng rng);
    Inode& inodeOf(const std::string& name);
    void change(const Entry& entry);
    void dropOrphans();

    std::map<std::uint32_t, Inode> m_inodes;
    std::uint32_t m_lastInode = 0;
    Directory m_synced;
    Directory m_written;
    std::vector<Entry> m_changes;  ///< directory changes since the last SyncDirectory
};

}  // namespace qs::storage
