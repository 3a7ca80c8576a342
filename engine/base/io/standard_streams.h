// Keeps a program's exit code accurate when its standard streams are closed or not writable.
#pragma once

#include <string_view>

namespace qs::io {

/// Exit code of a program that would have succeeded, but could not write its output.
inline constexpr int OutputFailedExitCode = 2;

/// Call this first in main(). Opens /dev/null on any of the descriptors 0, 1 and 2 that is closed, so that no file or
/// socket is later assigned that descriptor. I/O on such a stream still fails with EBADF. Also ignores SIGPIPE and
/// SIGXFSZ, so that a closed pipe or socket and exceeding the file size limit are ordinary write errors.
void prepareStandardStreams();

/// Returns true if standard output is a pipe whose reader has exited, as `head` does when it has enough. This is not an
/// error. A command that would keep printing must end.
bool isOutputClosed();

/// Call this last in main(). Flushes standard output and reports on standard error if any output was lost, unless
/// isOutputClosed(). `writeError` is the errno value of a failed write that has bypassed stdio, or 0. Returns
/// `exitCode`, or OutputFailedExitCode if `exitCode` is 0 and a loss was reported.
[[nodiscard]] int finishStandardOutput(std::string_view program, int exitCode, int writeError = 0);

}  // namespace qs::io
