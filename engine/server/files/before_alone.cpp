#include "engine/server/files/before_alone.h"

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

constexpr std::string_view SetAside = "ensemble";
constexpr const char* AloneName = "alone";
constexpr const char* Beside = ".alone";         ///< ends the name of a folder version-2 that was replaced
constexpr std::string_view Leaving = "leaving";  ///< marks a takeBack() under way, and holds the inventory before it

}  // namespace

BeforeAlone::BeforeAlone(const std::string& dataDir, const std::string& dataLogDir)
    : m_directories(versionDirectories(dataDir, dataLogDir)) {}

/// Undoes the first steps of an interrupted takeBack(). To be called if a server that does not know of them, such as
/// Apache's, has used the disk since.
std::string BeforeAlone::abandon() const {
    std::error_code error;
    const bool leaves = fs::exists(m_directories.back() / Leaving, error);
    for (const fs::path& directory : m_directories) {
        const fs::path next = directory.string() + ".next";
        if (!fs::exists(next, error)) continue;
        fs::rename(next, leaves ? directory / SetAside : freeNameBeside(directory, Beside), error);
        if (error) return problemWith(next, error);
    }
    fs::remove(m_directories.back() / Leaving, error);
    return problemWith(m_directories.back() / Leaving, error);
}

std::string BeforeAlone::finish() const {
    std::error_code error;
    const fs::path& data = m_directories.back();
    const bool leaves = fs::exists(data / Leaving, error);
    // The last directory to be exchanged holds the mark, and is missing between the two renames.
    const bool made = !leaves && fs::exists(data, error) && fs::exists(data.string() + ".next", error);
    if (made || (leaves && hasMore(inventoryOf(m_directories), textOf(data / Leaving)))) return abandon();
    for (const fs::path& directory : m_directories) {
        const fs::path next = directory.string() + ".next";
        if (leaves && fs::exists(directory / SetAside, error)) fs::rename(directory / SetAside, next, error);
        if (error) return problemWith(directory / SetAside, error);
        if (!fs::exists(next, error)) continue;
        if (fs::exists(directory, error)) fs::rename(directory, freeNameBeside(directory, Beside), error);
        if (!error) fs::rename(next, directory, error);
        if (error) return problemWith(directory, error);
        if (!io::syncPath(directory.parent_path())) return directory.parent_path().string() + ": fsync failed";
    }
    return {};
}

bool BeforeAlone::wasMember() const {
    std::error_code ignored;
    return fs::exists(m_directories.back() / storage::AcceptedEpochName, ignored) ||
           fs::exists(m_directories.back() / storage::CurrentEpochName, ignored);
}

/// Whether a log or snapshot continues the history of the ensemble where it ended before this server ran alone.
bool BeforeAlone::wentOn(const Alone& alone) const {
    const auto isLater = [&alone](const fs::path& file) {
        const std::string name = file.filename().string();
        const auto log = storage::zxidOf(name, storage::LogPrefix);
        const auto zxid = log ? log : storage::zxidOf(name, storage::SnapshotPrefix);
        return zxid && *zxid > alone.before.lastZxid && zxid->epoch() < alone.first;
    };
    return std::ranges::any_of(m_directories, [&isLater](const fs::path& directory) {
        std::error_code ignored;
        const fs::directory_iterator files(directory, ignored);
        return std::any_of(fs::begin(files), fs::end(files), isLater);
    });
}

/// The mark, unless a server, this one or Apache's, has been a member since. A member writes currentEpoch or continues
/// the history; a standalone server does neither.
Result<std::optional<BeforeAlone::Alone>> BeforeAlone::read() const {
    const fs::path file = m_directories.back() / AloneName;
    std::error_code error;
    if (!fs::exists(file, error)) return std::optional<Alone>();
    std::istringstream numbers(textOf(file));
    Alone out;
    if (!(numbers >> out.before.currentEpoch.value >> out.before.lastZxid.value >> out.first.value))
        return Error{file.string(), "expected three numbers"};
    return currentEpoch() != out.before.currentEpoch || wentOn(out) ? std::optional<Alone>() : out;
}

std::string BeforeAlone::write(const Alone& alone) const {
    return replaceFile(m_directories.back() / AloneName,
                       fmt::format("{} {} {}\n", alone.before.currentEpoch, alone.before.lastZxid.value, alone.first));
}

/// The epoch that the disk names; 0: none.
Epoch BeforeAlone::currentEpoch() const {
    Epoch out;
    std::istringstream(textOf(m_directories.back() / storage::CurrentEpochName)) >> out.value;
    return out;
}

std::string BeforeAlone::setAside(const zab::DurableState& found) const {
    const auto known = read();
    if (!known) return known.error().message();
    if (*known || !wasMember()) return {};
    for (const fs::path& directory : m_directories)
        if (std::string failed = linkAll(directory, directory / SetAside, AloneName); !failed.empty()) return failed;
    return write({{currentEpoch(), found.history.lastZxid()}, Epoch{found.acceptedEpoch.value + 1}});
}

Result<std::optional<zab::HistoryEnd>> BeforeAlone::end(const zab::DurableState& found) const {
    std::optional<zab::HistoryEnd> out;
    if (QS_MUTANT(AloneHistoryMixes)) return out;
    const auto known = read();
    if (!known) return known.error();
    if (*known) out = (*known)->before;
    if (!*known && !wasMember()) out.emplace();
    return out && out->lastZxid == found.history.lastZxid() ? std::nullopt : out;
}

std::string BeforeAlone::join(const zab::DurableState& found) const {
    std::error_code error;
    if (!found.beforeAlone) {  // a failure to remove what was set aside costs only disk space
        fs::remove(m_directories.back() / AloneName, error);
        for (const fs::path& directory : m_directories)
            fs::remove_all(directory / SetAside, error);
        return {};
    }
    const auto known = read();
    if (!known) return known.error().message();
    if (*known) return {};
    for (const fs::path& directory : m_directories) {
        fs::create_directory(directory / SetAside, error);
        if (error) return problemWith(directory / SetAside, error);
    }
    return write({});
}

std::string BeforeAlone::takeBack() const {
    const std::string failed = replaceFile(m_directories.back() / Leaving, inventoryOf(m_directories));
    return failed.empty() ? finish() : failed;
}

}  // namespace qs::host
