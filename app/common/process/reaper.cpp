#include "app/common/process/reaper.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "engine/base/platform/platform.h"

namespace qs::process {

namespace {

/// The child reports a failed exec through a pipe. A successful exec closes the pipe, which leaves the status 0.
ReaperReport startProgram(char** program, const sigset_t& signalMask) {
    int errors[2] = {-1, -1};
    if (::pipe(errors) != 0) return {0, errno};

    ReaperReport out{::fork()};
    if (out.pid < 0) return {0, errno};
    ::close(errors[out.pid == 0 ? 0 : 1]);

    if (out.pid == 0) {
        ::fcntl(errors[1], F_SETFD, FD_CLOEXEC);
        ::sigprocmask(SIG_SETMASK, &signalMask, nullptr);
        ::execvp(program[0], program);
        out.status = errno;
        [[maybe_unused]] const auto count = ::write(errors[1], &out.status, sizeof out.status);
        ::_exit(1);
    }

    [[maybe_unused]] const auto count = ::read(errors[0], &out.status, sizeof out.status);
    return out;
}

}  // namespace

int runReaper(int descriptor, char** program) {
    const auto report = [descriptor](const ReaperReport& what) {
        [[maybe_unused]] const auto count = ::write(descriptor, &what, sizeof what);
    };
    ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    platform::adoptOrphans();

    // A signal to the process group is meant for the program.
    sigset_t all;
    sigset_t inherited;
    ::sigfillset(&all);
    ::sigprocmask(SIG_SETMASK, &all, &inherited);
    const ReaperReport started = startProgram(program, inherited);

    // Leave the group, so that the cleanup finds the orphans through this process even after SIGKILL to the group.
    // Leave the session too. Otherwise, the program's exit can orphan the caller's group, to which the kernel then
    // sends SIGHUP if any member is suspended (POSIX, _exit()).
    ::setsid();
    report(started);

    for (ReaperReport ended; (ended.pid = ::wait(&ended.status)) > 0;)
        report(ended);
    return 0;
}

}  // namespace qs::process
