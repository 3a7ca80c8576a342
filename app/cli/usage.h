// Checks the combinations of options that a command was given.
#pragma once

#include <QString>
#include <initializer_list>

#include "engine/base/cli/command_line.h"

namespace qs::cli {

/// Thrown by the parsers of the commands, and caught by parseArguments().
struct UsageError {
    QString message;
};

/// The end of the help of the commands that have no exit codes of their own.
inline constexpr const char* ExitCodesHelp =
    "\n\nExit codes:\n"
    "  0  Success\n"
    "  1  The command was refused, or an expectation failed\n"
    "  2  The input is invalid, or the output cannot be written\n"
    "  3  An invariant was violated";

bool isGiven(Command command, const char* option);

// The following functions throw a UsageError.

void requireThat(bool condition, const QString& message);
/// Returns the selected subcommand of `command`.
Command requireSubcommand(Command command);
/// Rejects each of the options. `context` completes the sentence "--seed cannot be used with ...".
void forbid(Command command, std::initializer_list<const char*> options, const QString& context);
/// Rejects each of the options if it names the file `input`.
void forbidOverwriting(Command command, std::initializer_list<const char*> options, const QString& input);

}  // namespace qs::cli
