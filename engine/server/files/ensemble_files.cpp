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

/// The server list without its version, which a dynamic file has in its name.
std::string linesOf(const config::ServerList& list) {
    const std::string text = list.text();
    return text.substr(0, text.rfind("version="));
}

/// The text of zoo.cfg with `dynamicFile` as dynamicConfigFile in place of the servers. `portInList`: `dynamicFile`
/// contains the client port, so clientPort and clientPortAddress are left out.
std::string naming(const std::string& zooCfg, const fs::path& dynamicFile, bool portInList) {
    constexpr std::string_view Blanks = " \t\f";
    std::istringstream lines(zooCfg);
    std::string out;
    bool dropped = false;
    bool within = false;  // this line continues the property of the line before
    for (std::string line; std::getline(lines, line);) {
        if (!within) {
            const std::size_t begin = std::min(line.find_first_not_of(Blanks), line.size());
            const std::string_view rest = std::string_view(line).substr(begin);
            const std::string_view key = rest.substr(0, rest.find_first_of("= :\t\f"));
            const bool ofPort = key == "clientPort" || key == "clientPortAddress";
            dropped = config::ServerList::hasKey(key) || key == "dynamicConfigFile" || (portInList && ofPort);
            within = !rest.starts_with('#') && !rest.starts_with('!') && config::isContinued(line);
        } else {
            within = config::isContinued(line);
        }
        if (!dropped) out += line + "\n";
    }
    return out + "dynamicConfigFile=" + dynamicFile.string() + "\n";
}

/// Writes the configuration in force, and names its file in zoo.cfg.
std::string saveInForce(const fs::path& file, NodeId self, const zab::Ensemble& ensemble) {
    const fs::path inForce = fmt::format("{}.dynamic.{:x}", file.string(), ensemble.version());
    if (std::string problem = replaceFile(inForce, linesOf(ensemble.list)); !problem.empty()) return problem;
    const std::string before = textOf(file);
    if (before.empty()) return file.string() + ": cannot read file";
    const fs::path backup = file.string() + ".bak";
    std::error_code error;
    if (!fs::exists(backup, error)) {
        if (std::string problem = replaceFile(backup, before, file); !problem.empty()) return problem;
    }
    const auto& servers = ensemble.list.servers;
    const bool portInList = servers.contains(self) && servers.at(self).client;
    return replaceFile(file, naming(before, inForce, portInList));
}

fs::path fallbackFile(const config::ZooConfig& config) {
    return versionDirectory(config.dataDir) / (fs::path(config.file).filename().string() + ".kept");
}

/// The beginning of a kept file: the servers in zoo.cfg, which the configuration after it replaces.
std::string replaced(const config::ZooConfig& config) {
    return config.ensemble.text() + "\n\n";
}

}  // namespace

std::string saveEnsemble(const config::ZooConfig& config, NodeId self, const zab::EnsembleChanged& ensemble) {
    std::error_code error;
    const fs::path file = fs::weakly_canonical(config.file, error);
    if (error) return config.file + ": " + error.message();
    const fs::path next = file.string() + ".dynamic.next";
    std::string problem;
    if (ensemble.inForce->version() != 0) problem = saveInForce(file, self, *ensemble.inForce);
    if (!ensemble.proposed) {
        if (problem.empty()) fs::remove(next, error);
        return problem;
    }
    const std::string ofNext = replaceFile(next, ensemble.proposed->text);
    return problem.empty() ? ofNext : problem;
}

std::string keepEnsemble(const config::ZooConfig& config, const zab::Ensemble& inForce) {
    if (QS_MUTANT(ConfigurationForgotten)) return {};
    const auto read = [](const std::string& path) -> Result<std::string> { return textOf(path); };
    const auto now = config::parseZooConfig(textOf(config.file), config.file, read);
    return now ? replaceFile(fallbackFile(config), replaced(*now) + inForce.text) : now.error().message();
}

zab::EnsemblePtr loadEnsembleFallback(const config::ZooConfig& config) {
    const std::string text = textOf(fallbackFile(config));
    const std::string begin = replaced(config);
    return text.starts_with(begin) ? zab::readEnsemble(std::string_view(text).substr(begin.size())) : nullptr;
}

}  // namespace qs::host
