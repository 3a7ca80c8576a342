#include "engine/server/files/ensemble_files.h"

#include <filesystem>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/whole_file.h"

namespace qs::host {

namespace {

namespace fs = std::filesystem;

/// Writes the active configuration and points zoo.cfg at its file.
std::string saveActive(const fs::path& file, NodeId self, const zab::Ensemble& ensemble) {
    const fs::path active = fmt::format("{}.dynamic.{:x}", file.string(), ensemble.version());
    if (std::string problem = replaceFile(active, ensemble.serverList.lines()); !problem.empty()) return problem;
    const std::string before = readFileOrEmpty(file);
    if (before.empty()) return file.string() + ": cannot read file";
    const fs::path backup = file.string() + ".bak";
    std::error_code error;
    if (!fs::exists(backup, error)) {
        if (std::string problem = replaceFile(backup, before, file); !problem.empty()) return problem;
    }
    const auto& servers = ensemble.serverList.servers;
    const bool portInList = servers.contains(self) && servers.at(self).clientAddress;
    return replaceFile(file,
                       config::withoutServerList(before, portInList) + "dynamicConfigFile=" + active.string() + "\n");
}

fs::path fallbackFile(const config::ZooConfig& config) {
    return versionDirectory(config.dataDir) / (fs::path(config.filePath).filename().string() + ".kept");
}

/// Returns the header of the fallback file: the server list from zoo.cfg that the saved configuration overrides.
std::string fallbackHeader(const config::ZooConfig& config) {
    return config.ensemble.text() + "\n\n";
}

}  // namespace

std::string saveEnsemble(const config::ZooConfig& config, NodeId self, const zab::EnsembleChanged& ensemble) {
    std::error_code error;
    const fs::path file = fs::weakly_canonical(config.filePath, error);
    if (error) return config.filePath + ": " + error.message();
    const fs::path next = file.string() + ".dynamic.next";
    std::string problem;
    if (ensemble.activeEnsemble->version() != 0) problem = saveActive(file, self, *ensemble.activeEnsemble);
    if (!ensemble.proposedEnsemble) {
        if (problem.empty()) fs::remove(next, error);
        return problem;
    }
    const std::string ofNext = replaceFile(next, ensemble.proposedEnsemble->text);
    return problem.empty() ? ofNext : problem;
}

std::string saveEnsembleFallback(const config::ZooConfig& config, const zab::Ensemble& active) {
    if (QS_MUTANT(ConfigurationForgotten)) return {};
    const auto read = [](const std::string& path) -> Result<std::string> { return readFileOrEmpty(path); };
    const auto now = config::parseZooConfig(readFileOrEmpty(config.filePath), config.filePath, read);
    return now ? replaceFile(fallbackFile(config), fallbackHeader(*now) + active.text) : now.error().message();
}

zab::EnsemblePtr loadEnsembleFallback(const config::ZooConfig& config) {
    const std::string text = readFileOrEmpty(fallbackFile(config));
    const std::string begin = fallbackHeader(config);
    return text.starts_with(begin) ? zab::parseEnsemble(std::string_view(text).substr(begin.size())) : nullptr;
}

}  // namespace qs::host
