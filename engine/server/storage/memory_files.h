// MemoryFiles: a directory in memory that can lose what was not synced, as a file system may.
// Source: the persistence model of ALICE (OSDI'14). After a loss of power, a file has its synced content and some
// prefix of its later changes. Any sectors of the appended bytes may read as zeros, because a disk writes sectors in an
// order of its own, and the new size can survive without them. The directory has its synced names and any subset of its
// later changes.
#pragma once

#include <memory>

#include "engine/base/persistent_vector.h"
#include "engine/base/rng.h"
#include "engine/server/storage/file_op.h"

namespace qs::storage {

/// Copies share file contents.
class MemoryFiles {
public:
    /// Requires: the files that the operation names exist (the target of Create and Rename need not).
    void execute(const FileOp& op);
    /// All files as a process sees them. A crash of the process alone does not change them.
    Files read() const;
    /// Fault: replaces the bytes of a file, durably and without a file operation. Requires: the file exists.
    void overwrite(const std::string& name, std::string bytes);
    /// Fault: removes a file, durably and without a file operation. No loss of power brings back this file, nor an
    /// earlier file of the same name. Requires: the file exists.
    void loseFile(const std::string& name);
    /// Fault: loses power. The files that remain are durable.
    void losePower(Rng& rng);

private:
    using Bytes = PersistentVector<std::shared_ptr<const std::string>>;
    struct Change {
        std::shared_ptr<const std::string> appended;  ///< bytes appended; null: the file is truncated to `size`
        std::uint64_t size = 0;
    };
    struct Inode {
        Bytes synced;
        std::vector<Change> changes;  ///< changes since the last Fsync, in their order
    };
    /// One change of the directory.
    struct Entry {
        std::string removed;  ///< name removed; empty: none
        std::string added;    ///< name added, for `inode`; empty: none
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
    std::vector<Entry> m_changes;  ///< changes of the directory since the last SyncDirectory
};

}  // namespace qs::storage
