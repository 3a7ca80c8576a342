// Reads what other people's programs print. These are heuristics for the common languages and client libraries.
#pragma once

#include <QString>

namespace qs::testing {

/// Returns true for a log record, and for a line about connections or retries. A fault changes these legitimately.
bool isLogLine(const QString& line);
/// Returns the message of the last stack trace, or an empty string if there is none.
QString lastExceptionOf(const QString& output);
/// Returns the line that most likely names an exception or an error, or an empty string if there is none.
QString errorLineOf(const QString& output);
/// Returns the last line that is neither part of a stack trace nor a log record, or an empty string if there is none.
QString lastMessageOf(const QString& output);
/// Returns true if the last error, or an exception that has caused it, is a lost connection or an expired session.
bool reportsLostConnection(const QString& output);

}  // namespace qs::testing
