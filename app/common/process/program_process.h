// The program that `quorumscope run` starts, together with all processes that it starts in turn.
#pragma once

#include <QProcess>
#include <QSocketNotifier>
#include <array>
#include <map>

#include "app/common/net/peer_program.h"
#include "app/common/process/process_failure.h"
#include "engine/base/result.h"

namespace qs::process {

/// Sends SIGKILL to all of the program's processes, including those that they start meanwhile.
void killProcesses(const ProgramUnderTest& program);
/// Sends SIGSTOP in the same way.
void freezeProcesses(const ProgramUnderTest& program);
void thawProcesses(const ProgramUnderTest& program);
/// Returns our environment with these changes and the marker of this run. A null value removes its variable.
QProcessEnvironment environmentWith(const std::map<std::string, QString>& variables);

class OutputStream;

class ProgramProcess : public QObject {
    Q_OBJECT
public:
    /// Where the program's standard output goes. Its standard error goes to ours, except with Captured.
    enum class Output { StandardOutput, StandardError, CapturedOutput, Captured };
    static constexpr qsizetype MaxCapturedBytes = qsizetype{256} << 10U;
    struct Options {
        QStringList arguments;                          ///< The program and its arguments.
        std::map<std::string, QString> variables = {};  ///< Changes to our environment. A null value removes one.
        bool readsInput = false;                        ///< The program gets this process's standard input.
        QByteArray input = {};  ///< The program's whole standard input, unless `readsInput` is set.
        Output output = Output::StandardError;
        bool hasOwnSession = true;  ///< Signals to its process group do not reach this process, and vice versa.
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
    /// Does the first step of terminate(), so that several programs can exit at the same time.
    void beginTermination();
    void freeze();
    void thaw();
    /// Sends SIGTERM to the first process, and returns immediately.
    void requestExit() const;
    /// Kills all processes and waits for them. Does not emit exited().
    void kill();
    /// Returns a captured channel. If that exceeds MaxCapturedBytes, its middle is left out.
    const QByteArray& captured(QProcess::ProcessChannel channel) const { return m_captured.at(channel); }
    /// Returns how the first process has failed, or nullopt. The usual reactions to
    /// terminate() are not failures.
    const std::optional<ProcessFailure>& failure() const { return m_failure; }
    /// Like failure(), for the processes that have outlived the first one.
    const std::optional<ProcessFailure>& lateFailure() const { return m_lateFailure; }
    /// Like failure(), for a daemon that has exited before the first process, and since the last call.
    std::optional<ProcessFailure> takeDaemonFailure() { return std::exchange(m_daemonFailure, {}); }

signals:
    /// Emitted when the first process or a later one has exited, and when hasProcesses() becomes false.
    void exited();

private:
    /// The descriptors to which a program writes.
    struct OutputDescriptors {
        int output = 1;
        int errors = 2;
    };

    OutputDescriptors beginRelays(Output mode);
    void endRelays();
    void readReports();
    void onExit(int pid, int status);
    bool isExpected(const ProcessFailure& failure) const;
    std::vector<qint64> descendants() const;

    ProgramUnderTest m_tree;  ///< The reaper and its descendants.
    std::string m_name;
    std::optional<ProcessFailure> m_failure;
    std::optional<ProcessFailure> m_lateFailure;
    std::optional<ProcessFailure> m_daemonFailure;
    std::array<QByteArray, 2> m_captured;
    int m_firstPid = 0;                   ///< 0 unless the first process is running.
    std::vector<OutputStream*> m_relays;  ///< The streams through which the output passes.
    bool m_isFrozen = false;
    /// Set by beginTermination() or kill(). From then on, exits are expected, and exited() is not emitted.
    bool m_isTerminating = false;
    QSocketNotifier m_reports{QSocketNotifier::Read};
    QProcess m_reaper;
};

}  // namespace qs::process
