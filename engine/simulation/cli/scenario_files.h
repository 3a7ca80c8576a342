// Reads and saves the scenario files of the subcommands.
#pragma once

#include <filesystem>
#include <string>

#include "engine/base/cli/command_line.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::cli {

/// Accepts NAME=VALUE, which overrides a `param` statement.
OptionValue parameterOverride(scenario::ParameterOverrides& out);

/// Returns the directory `name` of the built-in files, such as "scenarios". Searches the current directory, then the
/// installed data directory, then the source tree that contains the executable.
std::filesystem::path findResourceDirectory(const std::string& name);

Result<scenario::Scenario> readScenario(const std::string& file, const scenario::ParameterOverrides& parameters = {});
/// Saves `text` as the file `name` in `directory`, which is created if necessary. Returns the path of the file.
Result<std::string> saveScenario(const std::string& directory, const std::string& name, const std::string& text);

}  // namespace qs::cli
