// Simulates a full disk for the current process.
#pragma once

#include <sys/resource.h>

#include <csignal>

namespace qs::test {

/// While this object exists, a write fails if it would make a regular file longer than `freeBytes`. Do not print in the
/// meantime, because the test's output may be such a file.
class FullDisk {
public:
    explicit FullDisk(rlim_t freeBytes = 0) : m_handler(std::signal(SIGXFSZ, SIG_IGN)) {
        ::getrlimit(RLIMIT_FSIZE, &m_limit);
        const rlimit full{freeBytes, m_limit.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &full);
    }
    ~FullDisk() {
        ::setrlimit(RLIMIT_FSIZE, &m_limit);
        std::signal(SIGXFSZ, m_handler);
    }
    FullDisk(const FullDisk&) = delete;
    FullDisk& operator=(const FullDisk&) = delete;

private:
    void (*m_handler)(int);
    rlimit m_limit{};
};

/// Calls `action` while the disk is full and returns its result.
template <class Action>
auto onFullDisk(Action action, rlim_t freeBytes = 0) {
    const FullDisk full(freeBytes);
    return action();
}

}  // namespace qs::test
