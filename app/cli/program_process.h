// The program that `quorumscope run` starts, together with all processes that it starts in turn.
#pragma once

#include <QProcess>
#include <QTimer>

#include "app/backend/net/peer_program.h"
#include "engine/base/result.h"

namespace qs::app {

/// Sends SIGKILL to all of the program's processes, including those that they start meanwhile.
void killProcesses(const ProgramUnderTest& program);

class ProgramProcess : public QObject {
    Q_OBJECT
public:
    struct Options {
        QStringList arguments;       ///< The program and its arguments.
        QString hosts;               ///< The value of ZOOKEEPER_HOSTS.
        bool readsInput = true;      ///< The program gets this process's standard input.
        bool writesOutput = true;    ///< If this is false, the program's standard output goes to standard error.
        bool hasOwnSession = false;  ///< Signals to its process group do not reach this process.
    };

    ProgramProcess();

    Result<void> start(const Options& options);
    /// Returns true while the process that start() has started is running.
    bool isRunning() const { return m_process.state() != QProcess::NotRunning; }
    /// Returns true while any of the program's processes is running.
    bool hasProcesses() const { return isRunning() || m_childTimer.isActive(); }
    /// Sends SIGTERM to the first process and then to the others, and kills them after five seconds each. Processes
    /// events while it waits, but does not emit exited().
    void terminate();
    /// Returns how the program failed, or an empty string. The usual reactions to terminate() are not failures.
    const std::string& failure() const { return m_failure; }

signals:
    /// Emitted when isRunning() or hasProcesses() becomes false.
    void exited();

private:
    void onFinished(int code, QProcess::ExitStatus status);

    ProgramUnderTest m_tree;
    std::string m_failure;
    bool m_isTerminating = false;
    QTimer m_childTimer;  ///< Runs while only the program's children are left.
    QProcess m_process;
};

}  // namespace qs::app
