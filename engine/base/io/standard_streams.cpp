#include "engine/base/io/standard_streams.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <iostream>
#include <string>

namespace qs::io {

void prepareStandardStreams() {
#ifndef _WIN32
    for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        if (::fcntl(fd, F_GETFD) >= 0) continue;
        // open() returns the lowest free descriptor, which is `fd`. The access mode is the opposite of the stream's.
        if (::open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY) != fd) ::_exit(OutputFailedExitCode);
    }
    std::signal(SIGXFSZ, SIG_IGN);
#endif
}

int finishStandardOutput(std::string_view program, int exitCode) {
    // std::cout writes through stdout. If only an earlier write failed, its errno is no longer known.
    const std::string reason = std::fflush(stdout) != 0 ? std::string(": ") + std::strerror(errno) : std::string();
    if (std::ferror(stdout) == 0) return exitCode;
    std::cerr << program << ": cannot write to standard output" << reason << "\n";
    return exitCode == 0 ? OutputFailedExitCode : exitCode;
}

}  // namespace qs::io
