#include "engine/server/files/data_directory.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <iterator>
#include <sstream>
#include <thread>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/server/files/append_file.h"
#include "engine/server/files/inventory.h"
#include "engine/server/files/log.h"
#include "engine/server/files/other_writers.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/storage/names.h"

namespace qs::server {

namespace fs = std::filesystem;

namespace {

constexpr std::chrono::milliseconds LockRetryInterval{10};
constexpr std::string_view InventoryName = "inventory";  ///< name of the inventory file in the snapshot directory
/// Name of a file in the snapshot directory that exists if the logs are stored elsewhere. The file holds the log
/// directory's path and the number of server starts.
constexpr std::string_view LogsName = "logsAreIn";
/// Name of the file in a separate log directory that holds the number of server starts.
constexpr std::string_view StartsName = "starts";

bool isLog(const std::string& name) {
    return name.starts_with(storage::LogPrefix) || name.starts_with(storage::InstallLogPrefix);
}

bool belongsToStore(const std::string& name) {
    return isLog(name) || name.starts_with(storage::SnapshotPrefix) ||
           name.starts_with(storage::InstallSnapshotPrefix) || name.starts_with(storage::TruncatePrefix) ||
           name == storage::AcceptedEpochName || name == storage::CurrentEpochName ||
           name == storage::StandaloneEpochName || name == storage::EnsembleIdName ||
           name.ends_with(storage::TemporarySuffix);
}

/// Returns true if the file marks a truncation or history replacement in progress.
bool isMarker(const std::string& name) {
    return (name.starts_with(storage::InstallSnapshotPrefix) || name.starts_with(storage::TruncatePrefix)) &&
           !name.ends_with(storage::TemporarySuffix);
}

/// Returns true if the operation creates a marker file.
bool createsMarker(const storage::FileOp& op) {
    const auto* create = std::get_if<storage::Create>(&op);
    const auto* rename = std::get_if<storage::Rename>(&op);
    return (create && create->name.starts_with(storage::TruncatePrefix)) || (rename && isMarker(rename->to));
}

/// Creates a directory and any missing parents. Also syncs the parent, since a power failure could otherwise lose the
/// directory and all its files. The sync happens even if the directory exists, because its creator may have died before
/// syncing. `path` must be absolute.
void makeDirectory(FileSystem& fileSystem, const fs::path& path, std::error_code& error) {
    const fs::path parent = path.parent_path();
    if (!fs::is_directory(parent, error)) makeDirectory(fileSystem, parent, error);
    if (!error) fs::create_directory(path, error);
    if (!error && !QS_MUTANT(NewDirectoryNotSynced)) error = fileSystem.syncDirectory(parent);
}

bool holdsLogs(const fs::path& directory) {
    std::error_code error;
    const fs::directory_iterator files(directory, error);
    return std::any_of(begin(files), end(files),
                       [](const auto& file) { return isLog(file.path().filename().string()); });
}

/// Returns true if a directory contains server files but no logs.
bool hasDataButNoLogs(const fs::path& directory) {
    std::error_code error;
    const fs::directory_iterator files(directory, error);
    return !holdsLogs(directory) && std::any_of(begin(files), end(files), [](const auto& file) {
        return belongsToStore(file.path().filename().string());
    });
}

/// Returns the number of server starts recorded in a log directory, or 0 if it is unknown.
std::uint64_t lastStartOf(const fs::path& logs) {
    std::uint64_t out = 0;
    std::istringstream(readFileOrEmpty(logs / StartsName)) >> out;
    return out;
}

struct LogLocation {
    std::string directory;     ///< path of the log directory, or empty if none was recorded
    std::uint64_t starts = 0;  ///< number of server starts, or 0 if unknown
};

LogLocation readLogLocation(const fs::path& data) {
    std::istringstream lines(readFileOrEmpty(data / LogsName));
    LogLocation out;
    std::getline(lines, out.directory);
    lines >> out.starts;
    return out;
}

/// Increments the number of server starts recorded in the data and log directories. The log directory is updated first,
/// so that a power failure between the two writes does not make the logs look stale.
Result<void> recordStart(const fs::path& data, const fs::path& logs) {
    const std::string number = std::to_string(std::max(lastStartOf(logs), readLogLocation(data).starts) + 1);
    QS_TRY(replaceFile(logs / StartsName, number));
    return replaceFile(data / LogsName, fs::absolute(logs).string() + '\n' + number);
}

/// Returns an error if the logs are missing, because starting without them would lose acknowledged writes. Apache
/// ZooKeeper does not record where its logs are.
Result<void> checkLogsPresent(const fs::path& data, const fs::path& logs) {
    std::error_code error;
    const LogLocation location = readLogLocation(data);
    const fs::path recorded = location.directory;
    const bool elsewhere = !recorded.empty() && recorded != fs::absolute(logs) && !holdsLogs(logs);
    if (elsewhere && (!fs::exists(recorded, error) || holdsLogs(recorded)))
        return Error{
            logs.string(),
            fmt::format("the transaction logs are missing. They were last in {}. Set dataLogDir in zoo.cfg to the "
                        "parent of that directory, or move the logs here. To start without them, remove {}",
                        recorded.string(), (data / LogsName).string())};
    // The data and log directories are created together. If only the log directory is missing, its disk may not be
    // mounted.
    if (!fs::exists(logs, error) && hasDataButNoLogs(data))
        return Error{logs.string(), "directory not found, but " + data.string() +
                                        " contains data. Check that the log disk is mounted"};
    // Use the recorded number of starts to detect old logs left under an unmounted mount point. Logs that were moved by
    // hand may have no such number.
    const std::uint64_t starts = lastStartOf(logs);
    const bool moved = recorded != fs::absolute(logs) && starts == 0;
    if (starts < location.starts && !moved)
        return Error{logs.string(),
                     fmt::format("these transaction logs are older than those used at the last start. Check that the "
                                 "log disk is mounted. To start with these logs anyway, remove {}",
                                 (data / LogsName).string())};
    return {};
}

/// Evicts a log from the page cache. After a failed sync, the cache may hold data that is not on disk, and the next
/// sync would succeed without writing it.
void dropPageCache(const fs::path& path) {
    const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    ::fdatasync(file.get());  // dirty pages cannot be evicted; a failure shows up when the log is read
    ::posix_fadvise(file.get(), 0, 0, POSIX_FADV_DONTNEED);
}

/// Frees the space that a killed process preallocated past the end of a log.
void trimPreallocatedSpace(const fs::path& path) {
    struct stat info {};
    constexpr std::uint64_t BlockBytes = 512;  // unit of st_blocks
    if (::stat(path.c_str(), &info) != 0) return;
    const auto size = static_cast<std::uint64_t>(info.st_size);
    const auto taken = static_cast<std::uint64_t>(info.st_blocks) * BlockBytes;
    if (taken <= size + static_cast<std::uint64_t>(info.st_blksize)) return;
    // Harmless on failure, because the space merely stays reserved.
    if (::truncate(path.c_str(), info.st_size) != 0) return;
}

Error systemError(const std::string& path, const char* what) {
    return {path, std::string(what) + ": " + std::strerror(errno)};
}

}  // namespace

fs::path versionDirectory(const std::string& directory) {
    return fs::path(directory) / "version-2";
}

struct DataDirectory::Impl {
    fs::path data;
    fs::path logs;
    bool forceSync = true;
    std::uint64_t preallocBytes = 0;
    FileDescriptor dataFd;
    FileDescriptor logsFd;  ///< unset if `logs` is the same directory as `data`
    AppendFile log;         ///< the current transaction log
    AppendFile other;       ///< the most recently written file other than a transaction log
    std::vector<std::string> staleMarkers;

    fs::path pathOf(const std::string& name) const { return (isLog(name) ? logs : data) / name; }
    static bool grows(const std::string& name) { return name.starts_with(storage::LogPrefix); }
    AppendFile& fileFor(const std::string& name) { return grows(name) ? log : other; }

    /// Opens the file `name` unless it is already open. Returns null and sets errno on failure.
    AppendFile* use(const std::string& name, int flags = 0) {
        AppendFile& file = fileFor(name);
        if (file.name() == name && (flags & O_TRUNC) == 0) return &file;
        const bool direct = grows(name) && forceSync;
        const auto mode = direct ? AppendFile::IoMode::Direct : AppendFile::IoMode::PageCache;
        return file.open(name, pathOf(name), flags, mode) ? &file : nullptr;
    }
    void forget(const std::string& name) {
        AppendFile& file = fileFor(name);
        if (file.name() == name) file.close();
    }
    bool append(const storage::Append& op) {
        AppendFile* file = use(op.name);
        return file && file->append(op.bytes, grows(op.name) ? preallocBytes : 0);
    }
    bool sync(const storage::Fsync& op) {
        if (!forceSync && isLog(op.name)) return true;
        AppendFile* file = use(op.name);
        return file && file->sync();
    }
    /// Records which files exist. Call this before creating a marker for an operation that removes files.
    Result<void> takeInventory() const { return replaceFile(data / InventoryName, formatFileInventory({data, logs})); }
    /// Returns true if the markers of an interrupted truncation or history replacement are stale. This happens when a
    /// server that ignores markers, such as Apache ZooKeeper, has since used the disk (inventory.h).
    bool markersAreStale() const {
        return inventoryHasGrown(formatFileInventory({data, logs}), readFileOrEmpty(data / InventoryName));
    }
    bool syncDirectories() const {
        return ::fsync(dataFd.get()) == 0 && (!logsFd.isValid() || ::fsync(logsFd.get()) == 0);
    }
};

DataDirectory::DataDirectory(std::unique_ptr<Impl> open) : m_open(std::move(open)) {}
DataDirectory::DataDirectory(DataDirectory&&) noexcept = default;
DataDirectory& DataDirectory::operator=(DataDirectory&&) noexcept = default;
DataDirectory::~DataDirectory() = default;

Result<DataDirectory> DataDirectory::open(const std::string& dataDir, const std::string& dataLogDir, bool forceSync,
                                          std::uint64_t preallocBytes, std::chrono::milliseconds timeout,
                                          FileSystem& fileSystem) {
    auto out = std::make_unique<Impl>();
    out->data = versionDirectory(dataDir);
    out->logs = dataLogDir.empty() ? out->data : versionDirectory(dataLogDir);
    out->forceSync = forceSync;
    out->preallocBytes = preallocBytes;
    std::error_code error;
    QS_TRY(checkLogsPresent(out->data, out->logs));
    for (const fs::path& each : {out->data, out->logs}) {
        makeDirectory(fileSystem, fs::absolute(each), error);
        if (error) return Error{each.string(), "cannot create directory: " + error.message()};
    }
    if (fs::equivalent(out->data, out->logs, error)) out->logs = out->data;  // two paths to the same directory
    const auto until = std::chrono::steady_clock::now() + timeout;
    const auto take = [until](const fs::path& path, FileDescriptor& fd) -> Result<void> {
        fd = FileDescriptor(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (!fd.isValid()) return systemError(path.string(), "cannot open directory");
        while (::flock(fd.get(), LOCK_EX | LOCK_NB) != 0) {
            if (errno != EWOULDBLOCK) return systemError(path.string(), "cannot lock directory");
            if (std::chrono::steady_clock::now() >= until)
                return Error{path.string(), "directory is in use by another server"};
            std::this_thread::sleep_for(LockRetryInterval);
        }
        return {};
    };
    QS_TRY(take(out->data, out->dataFd));
    if (out->logs != out->data) QS_TRY(take(out->logs, out->logsFd));
    DataDirectory opened(std::move(out));
    // Errors are ignored here, because recover() calls fileNames() again and reports them.
    const auto names = opened.fileNames();
    for (const std::string& name : names ? *names : std::vector<std::string>()) {
        const fs::path path = opened.m_open->pathOf(name);
        while (hasOtherWriter(path)) {
            if (std::chrono::steady_clock::now() >= until)
                return Error{path.string(), "file is open for writing in another process" + writerPidSuffix(path)};
            std::this_thread::sleep_for(LockRetryInterval);
        }
        if (isLog(name) && forceSync) dropPageCache(path);
    }
    if (names && std::ranges::any_of(*names, isMarker) && opened.m_open->markersAreStale())
        std::ranges::copy_if(*names, std::back_inserter(opened.m_open->staleMarkers), isMarker);
    return opened;
}

Result<void> DataDirectory::prepare() {
    Impl& o = *m_open;
    for (const std::string& name : std::exchange(o.staleMarkers, {})) {
        logLine(
            LogLevel::Warn,
            o.pathOf(name).string() +
                " is stale and will be removed, because another server has used this directory since it was written");
        QS_TRY(execute(storage::Remove{name}));
    }
    const fs::path location = o.data / LogsName;
    if (o.logs != o.data) {
        QS_TRY(recordStart(o.data, o.logs));
    } else if (::unlink(location.c_str()) != 0 && errno != ENOENT) {
        return Error{location.string(), std::strerror(errno)};
    }
    const auto found = fileNames();
    for (const std::string& name : found ? *found : std::vector<std::string>())
        if (isLog(name)) trimPreallocatedSpace(o.pathOf(name));
    return {};
}

Result<std::vector<std::string>> DataDirectory::fileNames() const {
    std::vector<std::string> out;
    for (const bool logs : {false, true}) {
        const fs::path& directory = logs ? m_open->logs : m_open->data;
        std::error_code error;
        for (const auto& entry : fs::directory_iterator(directory, error)) {
            const std::string name = entry.path().filename().string();
            if (!entry.is_regular_file() || !belongsToStore(name)) continue;
            if (std::ranges::contains(m_open->staleMarkers, name)) continue;
            if (m_open->logs != m_open->data && isLog(name) != logs) {
                return Error{entry.path().string(),
                             logs ? "unexpected snapshot or epoch file in the transaction log directory"
                                  : "unexpected transaction log in the snapshot directory"};
            }
            if (isLog(name) == logs) out.push_back(name);
        }
        if (error) return Error{directory.string(), "cannot read directory: " + error.message()};
    }
    return out;
}

Result<std::size_t> DataDirectory::read(const std::string& name, std::uint64_t offset, std::span<char> into) const {
    const std::string path = m_open->pathOf(name).string();
    const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.isValid()) return systemError(path, "cannot be read");
    std::size_t count = 0;
    while (count < into.size()) {
        const ssize_t n =
            ::pread(file.get(), into.data() + count, into.size() - count, static_cast<off_t>(offset + count));
        if (n < 0 && errno != EINTR) return systemError(path, "cannot be read");
        if (n == 0) break;
        if (n > 0) count += static_cast<std::size_t>(n);
    }
    return count;
}

bool DataDirectory::syncsLogs() const {
    return m_open->forceSync;
}

std::uint64_t DataDirectory::largestSnapshotBytes() const {
    std::uint64_t largest = 0;
    const auto found = fileNames();
    for (const std::string& name : found ? *found : std::vector<std::string>()) {
        struct stat info {};
        if (name.starts_with(storage::SnapshotPrefix) && ::stat(m_open->pathOf(name).c_str(), &info) == 0)
            largest = std::max(largest, static_cast<std::uint64_t>(info.st_size));
    }
    return largest;
}

Result<void> DataDirectory::writeNewFile(const std::string& name, const ContentWriter& fill) const {
    const std::string path = m_open->pathOf(name).string();
    AppendFile file;
    bool good = file.open(name, path, O_CREAT | O_TRUNC, AppendFile::IoMode::PageCache);
    if (good) fill([&](std::string_view bytes) { return good = good && file.append(bytes, 0); });
    if (good && file.sync()) return {};
    return Error{path, std::strerror(errno)};
}

Result<void> DataDirectory::execute(const storage::FileOp& op) {
    Impl& o = *m_open;
    if (createsMarker(op)) QS_TRY(o.takeInventory());
    std::string name;
    const bool done = std::visit(overload{
                                     [&](const storage::Create& e) {
                                         name = e.name;
                                         return o.use(e.name, O_CREAT | O_TRUNC) != nullptr;
                                     },
                                     [&](const storage::Append& e) {
                                         name = e.name;
                                         return o.append(e);
                                     },
                                     [&](const storage::Truncate& e) {
                                         name = e.name;
                                         o.forget(e.name);
                                         return ::truncate(o.pathOf(e.name).c_str(), static_cast<off_t>(e.size)) == 0;
                                     },
                                     [&](const storage::Fsync& e) {
                                         name = e.name;
                                         return o.sync(e);
                                     },
                                     [&](const storage::Rename& e) {
                                         name = e.from;
                                         o.forget(e.from);
                                         o.forget(e.to);
                                         return ::rename(o.pathOf(e.from).c_str(), o.pathOf(e.to).c_str()) == 0;
                                     },
                                     [&](const storage::Remove& e) {
                                         name = e.name;
                                         o.forget(e.name);
                                         // prepare() may have reused a leftover temporary file.
                                         return ::unlink(o.pathOf(e.name).c_str()) == 0 || errno == ENOENT;
                                     },
                                     [&](const storage::SyncDirectory&) { return o.syncDirectories(); },
                                 },
                                 op);
    if (done) return {};
    const fs::path path = name.empty() ? o.data : o.pathOf(name);
    return Error{path.string(), std::strerror(errno)};
}

}  // namespace qs::server
