// Reads a whole file that comes from outside the program. A device such as /dev/zero cannot exhaust memory, and a
// FIFO cannot block the caller.
#pragma once

#include <string>

#include "engine/base/result.h"

namespace qs::io {

/// The size limit for configuration files, such as zoo.cfg and myid.
inline constexpr std::size_t MaxConfigBytes = 1UZ << 20U;

/// Whether readFile() accepts a pipe. Allow pipes only for paths given on the command line, because reading a pipe
/// blocks until the writer closes it.
enum class PipePolicy { Refuse, Allow };

/// Returns the content of a regular file. Fails if the file cannot be read, is of another type, or is larger than
/// `maxBytes`. Errors name the path. Requires: `maxBytes` is a multiple of 1 MiB.
Result<std::string> readFile(const std::string& path, std::size_t maxBytes, PipePolicy pipes = PipePolicy::Refuse);
/// Reads standard input to its end, with the same limit. Fails if it is closed.
Result<std::string> readStandardInput(std::size_t maxBytes);

}  // namespace qs::io
