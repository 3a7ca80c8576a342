// Writes the log of a server process to standard error, with time and level in the format of ZooKeeper's logs.
#pragma once

#include <string_view>

namespace qs::host {

enum class Level { Info, Warn, Error };
/// Writes one line. May be called from any thread; lines of several threads do not mix.
void logLine(Level level, std::string_view text);

}  // namespace qs::host
