// The subcommands of `quorumscope` that need only the engine. Each has its own source file and its own options type.
// The test driver in main.cpp offers the same subcommands in builds without Qt.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/cli/command_line.h"

namespace qs::cli {

// The exit codes other than 0.
inline constexpr int ExitFailed = 1;     ///< An expectation failed, or nothing was tested.
inline constexpr int ExitBadInput = 2;   ///< The input is invalid, or the output cannot be written.
inline constexpr int ExitViolation = 3;  ///< An invariant was violated, or a QS_CHECK failed.

/// Does the work of a subcommand with the parsed options, and returns its exit code. An error stands for ExitBadInput.
using Action = std::function<Result<int>()>;

struct Subcommand {
    Command command;
    Action action;
};

struct CompareCommand {
    Subcommand subcommand;
    std::shared_ptr<const std::vector<std::string>> deployments;  ///< The values of --sites, once they are parsed.
};

CompareCommand addCompareCommand(Command program);
Subcommand addFuzzCommand(Command program);
Subcommand addModelCheckCommand(Command program);
Subcommand addListCommand(Command program);

/// Runs the action with control characters escaped in standard output, and returns the exit code. Prints an error or a
/// failed QS_CHECK after the name of the `program`.
int runAction(std::string_view program, const Action& action);

}  // namespace qs::cli
