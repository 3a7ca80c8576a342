#include "engine/server/files/pre_standalone_backup.h"

#include <algorithm>
#include <sstream>

#include "engine/base/format.h"
#include "engine/base/io/output_file.h"
#include "engine/base/mutant.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/inventory.h"
#include "engine/server/files/linked_copy.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/storage/names.h"

namespace qs::host {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view BackupDirName = "ensemble";
constexpr const char* MarkerName = "alone";
constexpr const char* ReplacedSuffix = ".alone";  ///< appended to a version-2 directory that was replaced
constexpr std::string_view RestoreMarkerName =
    /// Name of the file that marks a restore in progress and holds the file inventory from before the restore.
    "leaving";

}  // namespace

PreStandaloneBackup::PreStandaloneBackup(const std::string& dataDir, const std::string& dataLogDir)
    : m_directories(versionDirectories(dataDir, dataLogDir)) {}

/// Rolls back an interrupted restore(). This is needed if another server, such as Apache ZooKeeper, has since used the
/// disk without completing the restore.
std::string PreStandaloneBackup::rollBackRestore() const {
    std::error_code error;
    const bool isRestoring = fs::exists(m_directories.back() / RestoreMarkerName, error);
    for (const fs::path& directory : m_directories) {
        const fs::path next = directory.string() + ".next";
        if (!fs::exists(next, error)) continue;
        fs::rename(next, isRestoring ? directory / BackupDirName : unusedSiblingPath(directory, ReplacedSuffix), error);
        if (error) return formatFileError(next, error);
    }
    fs::remove(m_directories.back() / RestoreMarkerName, error);
    return formatFileError(m_directories.back() / RestoreMarkerName, error);
}

std::string PreStandaloneBackup::finishRestore() const {
    std::error_code error;
    const fs::path& data = m_directories.back();
    const bool isRestoring = fs::exists(data / RestoreMarkerName, error);
    // The data directory is swapped last and holds the restore marker. It is briefly absent between the two renames of
    // the swap.
    const bool made = !isRestoring && fs::exists(data, error) && fs::exists(data.string() + ".next", error);
    if (made || (isRestoring &&
                 inventoryHasGrown(formatFileInventory(m_directories), readFileOrEmpty(data / RestoreMarkerName))))
        return rollBackRestore();
    for (const fs::path& directory : m_directories) {
        const fs::path next = directory.string() + ".next";
        if (isRestoring && fs::exists(directory / BackupDirName, error))
            fs::rename(directory / BackupDirName, next, error);
        if (error) return formatFileError(directory / BackupDirName, error);
        if (!fs::exists(next, error)) continue;
        if (fs::exists(directory, error)) fs::rename(directory, unusedSiblingPath(directory, ReplacedSuffix), error);
        if (!error) fs::rename(next, directory, error);
        if (error) return formatFileError(directory, error);
        if (!io::syncPath(directory.parent_path())) return directory.parent_path().string() + ": fsync failed";
    }
    return {};
}

bool PreStandaloneBackup::wasEnsembleMember() const {
    std::error_code ignored;
    return fs::exists(m_directories.back() / storage::AcceptedEpochName, ignored) ||
           fs::exists(m_directories.back() / storage::CurrentEpochName, ignored);
}

/// Returns true if a log or snapshot continues the ensemble's history from before standalone mode.
bool PreStandaloneBackup::historyContinued(const Marker& marker) const {
    const auto isLater = [&marker](const fs::path& file) {
        const std::string name = file.filename().string();
        const auto log = storage::zxidFromName(name, storage::LogPrefix);
        const auto zxid = log ? log : storage::zxidFromName(name, storage::SnapshotPrefix);
        return zxid && *zxid > marker.before.lastZxid && zxid->epoch() < marker.first;
    };
    return std::ranges::any_of(m_directories, [&isLater](const fs::path& directory) {
        std::error_code ignored;
        const fs::directory_iterator files(directory, ignored);
        return std::any_of(fs::begin(files), fs::end(files), isLater);
    });
}

/// Reads the marker file that records standalone mode. Returns nullopt if this server or Apache ZooKeeper has since run
/// as an ensemble member. Only a member writes currentEpoch or continues the ensemble's history.
Result<std::optional<PreStandaloneBackup::Marker>> PreStandaloneBackup::read() const {
    const fs::path file = m_directories.back() / MarkerName;
    std::error_code error;
    if (!fs::exists(file, error)) return std::optional<Marker>();
    std::istringstream numbers(readFileOrEmpty(file));
    Marker out;
    if (!(numbers >> out.before.currentEpoch.value >> out.before.lastZxid.value >> out.first.value))
        return Error{file.string(), "expected three numbers"};
    return currentEpoch() != out.before.currentEpoch || historyContinued(out) ? std::optional<Marker>() : out;
}

std::string PreStandaloneBackup::write(const Marker& marker) const {
    return replaceFile(m_directories.back() / MarkerName, fmt::format("{} {} {}\n", marker.before.currentEpoch,
                                                                      marker.before.lastZxid.value, marker.first));
}

/// Returns the epoch stored on disk, or 0 if there is none.
Epoch PreStandaloneBackup::currentEpoch() const {
    Epoch out;
    std::istringstream(readFileOrEmpty(m_directories.back() / storage::CurrentEpochName)) >> out.value;
    return out;
}

std::string PreStandaloneBackup::create(const zab::DurableState& found) const {
    const auto known = read();
    if (!known) return known.error().message();
    if (*known || !wasEnsembleMember()) return {};
    for (const fs::path& directory : m_directories)
        if (std::string failed = hardLinkDirectory(directory, directory / BackupDirName, MarkerName); !failed.empty())
            return failed;
    return write({{currentEpoch(), found.history.lastZxid()}, Epoch{found.acceptedEpoch.value + 1}});
}

Result<std::optional<zab::HistoryEnd>> PreStandaloneBackup::loadHistoryEnd(const zab::DurableState& found) const {
    std::optional<zab::HistoryEnd> out;
    if (QS_MUTANT(AloneHistoryMixes)) return out;
    const auto known = read();
    if (!known) return known.error();
    if (*known) out = (*known)->before;
    if (!*known && !wasEnsembleMember()) out.emplace();
    return out && out->lastZxid == found.history.lastZxid() ? std::nullopt : out;
}

std::string PreStandaloneBackup::joinEnsemble(const zab::DurableState& found) const {
    std::error_code error;
    if (!found.preStandaloneHistoryEnd) {  // failing to remove the backup only wastes disk space
        fs::remove(m_directories.back() / MarkerName, error);
        for (const fs::path& directory : m_directories)
            fs::remove_all(directory / BackupDirName, error);
        return {};
    }
    const auto known = read();
    if (!known) return known.error().message();
    if (*known) return {};
    for (const fs::path& directory : m_directories) {
        fs::create_directory(directory / BackupDirName, error);
        if (error) return formatFileError(directory / BackupDirName, error);
    }
    return write({});
}

std::string PreStandaloneBackup::restore() const {
    const std::string failed =
        replaceFile(m_directories.back() / RestoreMarkerName, formatFileInventory(m_directories));
    return failed.empty() ? finishRestore() : failed;
}

}  // namespace qs::host
