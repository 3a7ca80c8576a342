// Writes diagnostics to standard error. They often quote external text, so control characters are escaped.
#pragma once

#include <QString>
#include <string_view>

#include "engine/base/result.h"

namespace qs::process {

// The exit codes other than 0.
inline constexpr int ExitRefused = 1;   ///< The command was refused, or an expectation failed.
inline constexpr int ExitBadInput = 2;  ///< The input is invalid, or the output cannot be written.
inline constexpr int ExitViolation = 3;

/// Writes `line` and a line feed.
void printDiagnostic(const QString& line);
/// Writes "quorumscope: ", `message` and a line feed, or a structured error (app/common/process/command_error.h).
void printError(std::string_view message);
/// Prints the error and returns `exitCode`.
int failWith(std::string_view message, int exitCode = ExitBadInput);
inline int failWith(const Error& error, int exitCode = ExitBadInput) {
    return failWith(error.message(), exitCode);
}
/// Returns 0 on success. Otherwise, prints the error and returns `exitCode`.
inline int exitCodeOf(const Result<void>& result, int exitCode = ExitBadInput) {
    return result.ok() ? 0 : failWith(result.error(), exitCode);
}
/// Installs a handler that escapes control characters in Qt's warnings, which can quote file names and text from
/// servers.
void escapeQtMessages();

}  // namespace qs::process
