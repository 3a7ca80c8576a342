// Logs to standard error, with the timestamp and level in ZooKeeper's format.
#pragma once

#include <string_view>

namespace qs::server {

enum class LogLevel { Info, Warn, Error };
/// Writes one line. Thread-safe; lines are never interleaved.
void logLine(LogLevel level, std::string_view text);

}  // namespace qs::server
