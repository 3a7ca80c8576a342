#include "engine/simulation/cli/scenario_files.h"

#include <filesystem>

#include "engine/base/io/output_file.h"
#include "engine/base/io/read_text.h"
#include "engine/base/platform/installation.h"

namespace qs::cli {

OptionValue parameterOverride(scenario::ParameterOverrides& out) {
    const auto store = [&out](const std::string& text) {
        const auto equals = text.find('=');
        if (equals == std::string::npos || equals == 0) return false;
        out.insert_or_assign(text.substr(0, equals), text.substr(equals + 1));
        return true;
    };
    return {store, "NAME=VALUE"};
}

std::filesystem::path findResourceDirectory(const std::string& name) {
    namespace fs = std::filesystem;
    const fs::path inSourceTree = fs::path("resources") / name;
    const fs::path root = platform::installationRoot();
    std::vector<fs::path> candidates{inSourceTree, root / "share/quorumscope" / name};
    for (fs::path ancestor = root; ancestor.has_relative_path(); ancestor = ancestor.parent_path())
        candidates.push_back(ancestor / inSourceTree);

    std::error_code error;
    for (const fs::path& candidate : candidates)
        if (fs::is_directory(candidate, error)) return candidate;
    return candidates.front();
}

Result<scenario::Scenario> readScenario(const std::string& file, const scenario::ParameterOverrides& parameters) {
    const auto text = io::readText(file, scenario::MaxScenarioBytes, io::PipePolicy::Allow);
    QS_TRY(text);
    return scenario::parse(*text, file, parameters);
}

Result<std::string> saveScenario(const std::string& directory, const std::string& name, const std::string& text) {
    std::error_code error;
    std::filesystem::create_directories(directory, error);
    if (error) return Error{directory, error.message()};

    const std::string path = directory + "/" + name;
    QS_TRY(io::saveFile(path, text));
    return path;
}

}  // namespace qs::cli
