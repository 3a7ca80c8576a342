#include "engine/base/io/standard_streams.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <iostream>
#include <string>

namespace qs::io {

void prepareStandardStreams() {
    for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        if (::fcntl(fd, F_GETFD) >= 0) continue;
        // open() returns the lowest free descriptor, which is `fd`. The access mode is the opposite of the stream's.
        if (::open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY) != fd) ::_exit(OutputFailedExitCode);
    }
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
}

bool isOutputClosed() {
    pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
    return ::poll(&output, 1, 0) > 0;
}

int finishStandardOutput(std::string_view program, int exitCode, int writeError) {
    if (writeError == EINTR) writeError = 0;  // The user has ended the command while the pipe was full.
    if (std::fflush(stdout) != 0) writeError = errno;
    const bool hasLostOutput = writeError != 0 || std::ferror(stdout) != 0;
    if (!hasLostOutput || isOutputClosed()) return exitCode;

    // std::cout writes through stdout. If only an earlier write failed, its errno is no longer known.
    const std::string reason = writeError != 0 ? std::string(": ") + std::strerror(writeError) : std::string();
    std::cerr << program << ": cannot write to standard output" << reason << "\n";
    return exitCode == 0 ? OutputFailedExitCode : exitCode;
}

}  // namespace qs::io
