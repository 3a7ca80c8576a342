#include "engine/simulation/cli/scenario_files.h"

#include <filesystem>

#include "engine/base/io/output_file.h"
#include "engine/simulation/cli/input_file.h"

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

Result<scenario::Scenario> readScenario(const std::string& file, const scenario::ParameterOverrides& parameters) {
    const auto text = InputFile::open(file, "scenario", scenario::MaxScenarioBytes);
    if (!text) return text.error();
    return scenario::parse(text->bytes(), file, parameters);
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
