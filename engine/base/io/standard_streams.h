// Keeps a program's exit code accurate when its standard streams are closed or not writable.
#pragma once

#include <string_view>

namespace qs::io {

/// Exit code of a program that would have succeeded, but could not write its output.
inline constexpr int OutputFailed = 2;

/// Call this first in main(). Occupies each of the descriptors 0, 1 and 2 that is closed, so that no file or socket
/// receives its number. Using such a stream still fails with EBADF. Also ignores SIGXFSZ, so that exceeding the file
/// size limit is an ordinary write error.
void prepareStandardStreams();

/// Call this last in main(). Flushes standard output and reports on standard error if any output was lost. Returns
/// `exitCode`, or OutputFailed if `exitCode` is 0 and output was lost.
[[nodiscard]] int finishStandardOutput(std::string_view program, int exitCode);

}  // namespace qs::io
