// The directories that this process has synced. The campaign of operators.h needs them to know which names a loss of
// power keeps.
#pragma once

#include <filesystem>

namespace qs::campaign {

/// Notes each directory and file that is given to fsync() while it exists. Requires: there is no other one.
class SyncedNames {
public:
    SyncedNames();
    ~SyncedNames();
    SyncedNames(const SyncedNames&) = delete;
    SyncedNames& operator=(const SyncedNames&) = delete;
    bool contains(const std::filesystem::path& path) const;
};

}  // namespace qs::campaign
