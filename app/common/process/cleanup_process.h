// A child process that cleans up after a run, so that nothing is left even if the run is killed with SIGKILL.
#pragma once

#include <QString>

namespace qs::process {

/// Makes the calling process the leader of a new session, and closes all its descriptors from `first` on, except
/// `kept`. They would keep the pipes of the caller's parent open.
void detachFromSession(int first, int kept);

class CleanupProcess {
public:
    /// When this object or this process ends, the child kills the run's program and deletes `directory`, unless that is
    /// empty. Requires: this process has only one thread.
    explicit CleanupProcess(const QString& directory);
    /// Waits until the child has finished.
    ~CleanupProcess();
    CleanupProcess(const CleanupProcess&) = delete;
    CleanupProcess& operator=(const CleanupProcess&) = delete;

    /// Makes the child thaw this process and its descendants, which it does not kill. `process` is a process key.
    void thawAtExit(qint64 process) const;

private:
    int m_pid = -1;   ///< -1 if the child could not be started. The run then still cleans up when it ends normally.
    int m_pipe = -1;  ///< The child waits for this to be closed.
};

}  // namespace qs::process
