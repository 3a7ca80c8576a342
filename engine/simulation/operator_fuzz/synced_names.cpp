#include "engine/simulation/operator_fuzz/synced_names.h"

#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <optional>
#include <set>
#include <utility>

#include "engine/base/check.h"

namespace {

using FileNumber = std::pair<dev_t, ino_t>;

thread_local std::optional<std::set<FileNumber>> synced;  ///< nullopt: nobody wants to know

}  // namespace

/// Stands before the function of the system, and notes the file.
extern "C" int fsync(int fd) {
    struct stat is {};
    if (synced && ::fstat(fd, &is) == 0) synced->emplace(is.st_dev, is.st_ino);
    return static_cast<int>(::syscall(SYS_fsync, fd));
}

namespace qs::campaign {

SyncedNames::SyncedNames() {
    QS_CHECK(!synced);
    synced.emplace();
}

SyncedNames::~SyncedNames() {
    synced.reset();
}

bool SyncedNames::contains(const std::filesystem::path& path) const {
    struct stat is {};
    return ::stat(path.c_str(), &is) == 0 && synced->contains({is.st_dev, is.st_ino});
}

}  // namespace qs::campaign
