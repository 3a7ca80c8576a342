// Keeps a program's exit code accurate when its standard streams are closed or not writable.
#pragma once

#include <string_view>

namespace qs::io {

/// Exit code of a program that would have succeeded, but could not write its output.
inline constexpr int OutputFailedExitCode = 2;

/// Call this first in main(). Opens /dev/null on any of the descriptors 0, 1 and 2 that is closed, so that no file or
/// socket is later assigned that descriptor. I/O on such a stream still fails with EBADF. Also ignores SIGXFSZ, so that
/// exceeding the file size limit is an ordinary write error.
void prepareStandardStreams();

/// Call this last in main(). Flushes standard output and reports on standard error if any output was lost. Returns
/// `exitCode`, or OutputFailedExitCode if `exitCode` is 0 and output was lost.
[[nodiscard]] int finishStandardOutput(std::string_view program, int exitCode);

}  // namespace qs::io
