// File operations as values; a driver carries them out in order. All names are relative to dataDir/version-2, but a
// driver may keep the logs in dataLogDir/version-2. A loss of power keeps the changes to a file up to its last Fsync,
// and the changes to names up to the last SyncDirectory. It may keep all, some or none of the later changes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

namespace qs::storage {

/// Creates an empty file, which replaces an existing file of that name.
struct Create {
    std::string name;
};
/// Adds bytes at the end of the file.
struct Append {
    std::string name;
    std::string bytes;
};
struct Truncate {
    std::string name;
    std::uint64_t size = 0;
};
struct Fsync {
    std::string name;
};
/// Renames a file, and replaces a file named `to` atomically.
struct Rename {
    std::string from;
    std::string to;
};
struct Remove {
    std::string name;
};
struct SyncDirectory {};
using FileOp = std::variant<Create, Append, Truncate, Fsync, Rename, Remove, SyncDirectory>;

inline bool isSync(const FileOp& op) {
    return std::holds_alternative<Fsync>(op) || std::holds_alternative<SyncDirectory>(op);
}
inline bool createsFile(const FileOp& op) {
    return std::holds_alternative<Create>(op);
}
/// Whether the operation needs free space, so that it fails on a full disk.
inline bool needsSpace(const FileOp& op) {
    return createsFile(op) || std::holds_alternative<Append>(op);
}

struct Step {
    FileOp op;
    /// Once the operation is done, every zab::Persist with an id up to this one is durable; 0: the operation makes none
    /// durable.
    std::uint64_t durable = 0;
};
using Steps = std::vector<Step>;

/// All files of the directory, by name.
using Files = std::map<std::string, std::string>;

}  // namespace qs::storage
