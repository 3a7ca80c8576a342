// Writes diagnostics to standard error. They often quote external text, so control characters are escaped.
#pragma once

#include <QString>
#include <string_view>

namespace qs::app {

/// Writes `line` and a line feed.
void printDiagnostic(const QString& line);
/// Writes "quorumscope: ", `message` and a line feed.
void printError(std::string_view message);
/// Prints the error and returns `exitCode`. The default exit code indicates bad input or a write error.
int failWith(std::string_view message, int exitCode = 2);
/// Installs a handler that escapes control characters in Qt's warnings, which can quote file names and text from
/// servers.
void escapeQtMessages();

}  // namespace qs::app
