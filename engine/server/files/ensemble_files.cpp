#include "engine/server/files/ensemble_files.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/whole_file.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::server {

namespace {

namespace fs = std::filesystem;

/// Writes the active configuration and points zoo.cfg at its file.
Result<void> saveActive(const fs::path& file, NodeId self, const zab::Ensemble& ensemble) {
    const fs::path active = fmt::format("{}.dynamic.{:x}", file.string(), ensemble.version());
    QS_TRY(replaceFile(active, ensemble.serverList.lines()));
    const std::string before = readFileOrEmpty(file);
    if (before.empty()) return Error{file.string(), "cannot read file"};
    const fs::path backup = file.string() + ".bak";
    std::error_code error;
    if (!fs::exists(backup, error)) QS_TRY(replaceFile(backup, before, file));
    const auto& servers = ensemble.serverList.servers;
    const bool portInList = servers.contains(self) && servers.at(self).clientAddress;
    return replaceFile(file, config::withoutServerList(before, portInList) +
                                 "dynamicConfigFile=" + config::escapedProperty(active.string()) + "\n");
}

fs::path fallbackFile(const config::ZooConfig& config) {
    return versionDirectory(config.dataDir) / (fs::path(config.filePath).filename().string() + ".kept");
}

/// Returns the header of the fallback file: the server list from zoo.cfg that the saved configuration overrides.
std::string fallbackHeader(const config::ZooConfig& config) {
    return config.ensemble.text() + "\n\n";
}

/// Reads zoo.cfg again, because saveEnsemble() may have changed it.
Result<config::ZooConfig> reread(const config::ZooConfig& config) {
    const auto read = [](const std::string& path) -> Result<std::string> { return readFileOrEmpty(path); };
    return config::parseZooConfig(readFileOrEmpty(config.filePath), config.filePath, read, config.isApache);
}

/// The contents of the configVersions file.
struct ConfigVersions {
    std::uint64_t inherited = 0;
    std::uint64_t newest = 0;
    std::string serverList;
};

fs::path versionsFile(const config::ZooConfig& config) {
    return versionDirectory(config.dataDir) / "configVersions";
}

ConfigVersions loadVersions(const config::ZooConfig& config) {
    ConfigVersions out;
    std::istringstream in(readFileOrEmpty(versionsFile(config)));
    std::getline(in >> out.inherited >> out.newest >> std::ws, out.serverList, '\0');
    return out;
}

/// Writes `now`, but never lowers a version. A truncated configuration stays in the log until the truncation is
/// durable.
Result<void> saveVersions(const config::ZooConfig& config, const ConfigVersions& now) {
    const ConfigVersions before = loadVersions(config);
    return replaceFile(versionsFile(config), fmt::format("{}\n{}\n{}", std::max(before.inherited, now.inherited),
                                                         std::max(before.newest, now.newest), now.serverList));
}

/// Returns the configuration with the highest version in the history, or null if there is none.
zab::EnsemblePtr newestEnsembleIn(const zab::History& history) {
    const tree::Znode* znode = history.baseSnapshot().tree.find(tree::ConfigZnodePath);
    zab::EnsemblePtr out = znode && znode->data ? zab::parseEnsemble(*znode->data) : nullptr;
    for (std::size_t i = 0; i < history.log().size(); ++i) {
        const zab::EnsemblePtr logged = zab::parseEnsemble(*history.log()[i]);
        if (logged && (!out || logged->version() > out->version())) out = logged;
    }
    return out;
}

}  // namespace

Result<void> saveEnsemble(const config::ZooConfig& config, NodeId self, const zab::EnsembleChanged& ensemble) {
    std::error_code error;
    const fs::path file = fs::weakly_canonical(config.filePath, error);
    if (error) return Error{config.filePath, error.message()};
    const fs::path next = file.string() + ".dynamic.next";
    Result<void> ofActive;
    if (ensemble.activeEnsemble->version() != 0) ofActive = saveActive(file, self, *ensemble.activeEnsemble);
    if (!ensemble.proposedEnsemble) {
        if (ofActive.ok()) fs::remove(next, error);
        return ofActive;
    }
    const Result<void> ofNext = replaceFile(next, ensemble.proposedEnsemble->text);
    return ofActive.ok() ? ofNext : ofActive;
}

Result<void> saveEnsembleFallback(const config::ZooConfig& config, const zab::Ensemble& active) {
    if (QS_MUTANT(ConfigurationForgotten)) return {};
    const auto now = reread(config);
    return now ? replaceFile(fallbackFile(config), fallbackHeader(*now) + active.text) : now.error();
}

zab::EnsemblePtr loadEnsembleFallback(const config::ZooConfig& config) {
    const std::string text = readFileOrEmpty(fallbackFile(config));
    const std::string begin = fallbackHeader(config);
    return text.starts_with(begin) ? zab::parseEnsemble(std::string_view(text).substr(begin.size())) : nullptr;
}

std::uint64_t findInheritedConfigVersion(const config::ZooConfig& config, const zab::History& history) {
    const ConfigVersions saved = loadVersions(config);
    const zab::EnsemblePtr newest = newestEnsembleIn(history);
    if (!newest || QS_MUTANT(BackupMembersAdopted)) return saved.inherited;
    const zab::EnsemblePtr fallback = loadEnsembleFallback(config);
    const config::ServerList& active = fallback ? fallback->serverList : config.ensemble;
    // Apache ZooKeeper does not write configVersions, but it saves a proposed configuration before logging it.
    std::error_code ignored;
    const zab::EnsemblePtr next =
        zab::parseEnsemble(readFileOrEmpty(fs::weakly_canonical(config.filePath, ignored).string() + ".dynamic.next"));
    const bool isOwn = newest->text == active.text() || (next && newest->text == next->text) ||
                       (saved.serverList == config.ensemble.text() && newest->version() <= saved.newest);
    // A configuration below the active one has no effect, whichever ensemble wrote it.
    return std::max(saved.inherited, isOwn || newest->version() < active.version ? 0 : newest->version());
}

Result<void> saveConfigVersions(const config::ZooConfig& config, const zab::DurableState& state) {
    const zab::EnsemblePtr newest = newestEnsembleIn(state.history);
    return saveVersions(config, {state.inheritedConfigVersion, newest ? newest->version() : 0, config.ensemble.text()});
}

Result<void> saveConfigVersions(const config::ZooConfig& config, const zab::EnsembleChanged& ensemble) {
    const zab::EnsemblePtr& newest = ensemble.proposedEnsemble ? ensemble.proposedEnsemble : ensemble.activeEnsemble;
    const auto now = reread(config);
    return saveVersions(config, {0, newest->version(), (now ? *now : config).ensemble.text()});
}

}  // namespace qs::server
