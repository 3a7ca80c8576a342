// File operations represented as values, which a driver executes in order. Names are relative to dataDir/version-2,
// although a driver may keep the logs in dataLogDir/version-2. After a power failure, changes to a file are preserved
// up to its last Fsync, and changes to names up to the last SyncDirectory. Any of the later changes may or may not
// survive.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "engine/base/overload.h"

namespace qs::storage {

/// Creates an empty file, replacing any existing file with that name.
struct Create {
    std::string name;
};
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
/// Renames a file, atomically replacing any file named `to`.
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
    return isOneOf<Fsync, SyncDirectory>(op);
}
inline bool createsFile(const FileOp& op) {
    return std::holds_alternative<Create>(op);
}
/// Returns true if the operation needs free space and therefore fails on a full disk.
inline bool needsSpace(const FileOp& op) {
    return createsFile(op) || std::holds_alternative<Append>(op);
}

struct FileStep {
    FileOp op;
    /// Once this operation completes, all disk writes up to this ID are durable. The value is 0 if the operation
    /// completes no disk write.
    std::uint64_t durablePersistId = 0;
};
using FileSteps = std::vector<FileStep>;

/// The contents of all files in the directory, by name.
using FileContentMap = std::map<std::string, std::string>;

}  // namespace qs::storage
