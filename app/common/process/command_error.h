// Passes the error of a `quorumscope cluster` command to the process that has started it. On request, the command
// writes the error to standard error as one line of JSON, {"error": MESSAGE}, which cannot be confused with other
// output.
#pragma once

#include <QProcess>
#include <optional>

namespace qs::process {

/// Call this before the process starts.
void requestStructuredError(QProcess& command);
/// Returns the line that reports `message`, or nullopt if the parent process has not asked for a structured error.
std::optional<QByteArray> encodeStructuredError(const QString& message);
/// Reads the error of a command that has failed. If it has reported none, as after a crash, returns all of its standard
/// error, which may be empty.
QString readStructuredError(QProcess& command);

}  // namespace qs::process
