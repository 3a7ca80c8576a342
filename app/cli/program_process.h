// The program that `quorumscope run` starts, together with all processes that it starts in turn.
#pragma once

#include <QProcess>
#include <QSocketNotifier>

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
    /// Kills the processes that are still running.
    ~ProgramProcess() override;

    /// Requires: this is the first call.
    Result<void> start(const Options& options);
    /// Returns true while the process that start() has started is running.
    bool isRunning() const { return m_firstPid != 0; }
    /// Returns true while any of the program's processes is running.
    bool hasProcesses() const { return m_reaper.state() != QProcess::NotRunning; }
    /// Sends SIGTERM to the first process and then to the others, and kills them after five seconds each. Processes
    /// events while it waits, but does not emit exited().
    void terminate();
    /// Returns how the first process or one that outlived it has failed, or an empty string. The usual reactions to
    /// terminate() are not failures.
    const std::string& failure() const { return m_failure; }

signals:
    /// Emitted when the first process or a later one has exited, and when hasProcesses() becomes false.
    void exited();

private:
    void readReports();
    void onExit(int pid, int status);
    std::vector<qint64> descendants() const;
    void kill();

    ProgramUnderTest m_tree;  ///< The reaper and its descendants.
    std::string m_name;
    std::string m_failure;
    int m_firstPid = 0;  ///< 0 unless the first process is running.
    bool m_isTerminating = false;
    QSocketNotifier m_reports{QSocketNotifier::Read};
    QProcess m_reaper;
};

}  // namespace qs::app
