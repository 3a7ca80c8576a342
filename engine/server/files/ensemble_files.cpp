#include "engine/server/files/ensemble_files.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/whole_file.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::host {

namespace {

namespace fs = std::filesystem;

/// Returns the server list without its version, which is part of the dynamic file's name.
std::string linesOf(const config::ServerList& list) {
    const std::string text = list.text();
    return text.substr(0, text.rfind("version="));
}

/// Returns the text of zoo.cfg with the server list replaced by a dynamicConfigFile entry. If `portInList` is true,
/// `dynamicConfigFile` contains the client port, so clientPort and clientPortAddress are removed.
std::string withDynamicConfigFile(const std::string& zooCfg, const fs::path& dynamicFile, bool portInList) {
    constexpr std::string_view Whitespace = " \t\f";
    std::istringstream lines(zooCfg);
    std::string out;
    bool dropped = false;
    bool isContinuation = false;  // this line continues the previous property
    for (std::string line; std::getline(lines, line);) {
        if (!isContinuation) {
            const std::size_t begin = std::min(line.find_first_not_of(Whitespace), line.size());
            const std::string_view rest = std::string_view(line).substr(begin);
            const std::string_view key = rest.substr(0, rest.find_first_of("= :\t\f"));
            const bool ofPort = key == "clientPort" || key == "clientPortAddress";
            dropped = config::ServerList::isServerListKey(key) || key == "dynamicConfigFile" || (portInList && ofPort);
            isContinuation = !rest.starts_with('#') && !rest.starts_with('!') && config::continuesOnNextLine(line);
        } else {
            isContinuation = config::continuesOnNextLine(line);
        }
        if (!dropped) out += line + "\n";
    }
    return out + "dynamicConfigFile=" + dynamicFile.string() + "\n";
}

/// Writes the active configuration and points zoo.cfg at its file.
std::string saveActive(const fs::path& file, NodeId self, const zab::Ensemble& ensemble) {
    const fs::path active = fmt::format("{}.dynamic.{:x}", file.string(), ensemble.version());
    if (std::string problem = replaceFile(active, linesOf(ensemble.serverList)); !problem.empty()) return problem;
    const std::string before = readFileOrEmpty(file);
    if (before.empty()) return file.string() + ": cannot read file";
    const fs::path backup = file.string() + ".bak";
    std::error_code error;
    if (!fs::exists(backup, error)) {
        if (std::string problem = replaceFile(backup, before, file); !problem.empty()) return problem;
    }
    const auto& servers = ensemble.serverList.servers;
    const bool portInList = servers.contains(self) && servers.at(self).clientAddress;
    return replaceFile(file, withDynamicConfigFile(before, active, portInList));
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
