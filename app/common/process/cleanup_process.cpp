#include "app/common/process/cleanup_process.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <QDir>
#include <QThread>
#include <csignal>
#include <set>

#include "app/common/net/peer_program.h"
#include "app/common/process/program_process.h"

namespace qs::process {

void detachFromSession(int first, int kept) {
    ::setsid();
    const QDir descriptors(QStringLiteral("/proc/self/fd"));
    for (const QString& name : descriptors.entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot))
        if (const int fd = name.toInt(); fd >= first && fd != kept) ::close(fd);
}

CleanupProcess::CleanupProcess(const QString& directory) {
    constexpr int MaxAttempts = 100;
    constexpr int RetryDelayMs = 20;
    const ProgramUnderTest program{.run = net::processKeyOf(::getpid())};

    int ends[2] = {-1, -1};
    if (::pipe(ends) != 0) return;
    m_pipe = ends[1];
    ::fcntl(m_pipe, F_SETFD, FD_CLOEXEC);

    m_pid = ::fork();
    ::close(m_pid == 0 ? m_pipe : ends[0]);
    if (m_pid != 0) return;

    // Only the child gets here. It must survive the signals that end the run.
    for (const int number : {SIGHUP, SIGINT, SIGTERM})
        std::signal(number, SIG_IGN);
    detachFromSession(STDIN_FILENO, ends[0]);

    // The loop ends when the run closes its end of the pipe, or dies.
    std::set<qint64> frozen;
    for (qint64 process = 0; ::read(ends[0], &process, sizeof process) == sizeof process;)
        frozen.insert(process);

    for (const qint64 process : frozen)
        thawProcesses({.root = process, .run = process});
    killProcesses(program);

    // The kernel is killing the servers at the same time, so they can still create files.
    for (int i = 0; i < MaxAttempts && !directory.isEmpty() && !QDir(directory).removeRecursively(); ++i)
        QThread::msleep(RetryDelayMs);
    ::_exit(0);
}

void CleanupProcess::thawAtExit(qint64 process) const {
    [[maybe_unused]] const auto count = ::write(m_pipe, &process, sizeof process);
}

CleanupProcess::~CleanupProcess() {
    ::close(m_pipe);
    if (m_pid > 0) ::waitpid(m_pid, nullptr, 0);
}

}  // namespace qs::process
