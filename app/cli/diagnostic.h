// Writes diagnostics to standard error. They often quote external text, so control characters are escaped.
#pragma once

#include <QString>
#include <string_view>

namespace qs::app {

/// Writes `line` and a line feed.
void printDiagnostic(const QString& line);
/// Writes "quorumscope: ", `message` and a line feed.
void printError(std::string_view message);
/// Prints the error and returns `exitCode`. The default means bad input or a write error.
int failWith(std::string_view message, int exitCode = 2);
/// Escapes Qt's own warnings from now on. They can quote file names and text from servers.
void escapeQtMessages();

}  // namespace qs::app
