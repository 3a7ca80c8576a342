// A quorumscope-replica or quorumscope-proxy child process. The child never outlives this process. The kernel kills the
// child when the parent thread exits, and the child also exits when its control channel closes. Not thread-safe.
#pragma once

#include <QDeadlineTimer>
#include <QObject>
#include <QProcess>
#include <memory>

#include "engine/base/result.h"
#include "engine/base/text.h"
#include "engine/server/control/channel.h"
#include "engine/server/control/control_command.h"
#include "engine/server/control/trace_queue.h"
#include "engine/trace/record/level.h"

namespace qs::backend {

class ServerProcess : public QObject {
    Q_OBJECT
public:
    /// The child runs in `directory`. Its standard error is appended to the file `log`.
    ServerProcess(const QString& program, const QStringList& arguments, const QString& directory, const QString& log);
    ~ServerProcess() override;

    bool isAlive() const { return m_process.state() != QProcess::NotRunning; }
    bool isFrozen() const { return m_frozen; }
    /// Asks the kernel whether a signal such as SIGSTOP has stopped the child, which must be running.
    bool isStoppedBySignal() const;
    /// Whether the last child has exited gracefully, as it does after a SIGTERM from any program.
    bool hasShutDown() const { return m_hasShutDown; }
    /// The last status that the child reported. The role is Down while the child is not running.
    const control::Status& status() const { return m_status; }
    qint64 pid() const { return m_process.processId(); }

    /// Starts the child with the faults in `commands` already active. The child must not be running.
    Result<void> start(const std::vector<control::ControlCommand>& commands, const std::string& sessionSecret);
    /// Rotates the log if it is too large. Call this periodically.
    void rotateLog();
    /// Handles the lines that have arrived on the control channel. The event loop also does that.
    void readReports();
    /// Emits traceReceived() for about `enoughBytes` of the child's trace. Returns true if more may be waiting.
    bool readTrace(std::size_t enoughBytes);
    /// Sends a control command and returns the number of commands sent since the child started. A frozen child executes
    /// the command when it is thawed. The command is dropped if the channel is full. The child must be running.
    std::uint64_t sendCommand(const control::ControlCommand& controlCommand);
    std::uint64_t sentCommandCount() const { return m_commandsSent; }
    /// Sends SIGKILL and waits for the child to exit.
    void kill();
    /// Suspends the child process, which must be running.
    void freeze();
    void thaw();
    /// Records that another program has suspended or resumed the child.
    void setFrozen(bool isFrozen) { m_frozen = isFrozen; }
    /// Sends SIGTERM, unless the child is frozen.
    void terminate();
    /// Waits until the child exits or `deadline` expires. Does not wait for a frozen child.
    void waitForExit(const QDeadlineTimer& deadline);

signals:
    void statusChanged();
    /// A trigger has paused the child.
    void paused();
    /// The child holds a client's request until it receives control::AdmitClient.
    void admissionRequested(qs::ConnectionId connection);
    /// The child has executed its first `count` control commands.
    void commandsAcknowledged(std::uint64_t count);
    /// The child has sent trace sections (engine/server/control/channel.h). All sections are delivered before
    /// statusChanged reports that the child has exited. `sections` is valid only during the call.
    void traceReceived(std::string_view sections);
    /// See control::Untraced. All sections have been delivered.
    void traceEnded();
    /// The child has exited without kill() or terminate() being called.
    void exitedUnexpectedly(const qs::Text& reason);

private:
    class Channel;

    void sendSignal(int number) const;
    /// Reads once. Returns false if no data is available or the channel is broken.
    bool readSome();
    void handle(const control::Report& message);
    void breakChannel();
    void onFinished(int exitCode, QProcess::ExitStatus exitStatus);
    void setStatus(const control::Status& status);

    QProcess m_process;
    const QString m_log;
    std::unique_ptr<Channel> m_channel;
    std::unique_ptr<control::TraceQueue> m_traceQueue;
    control::ReportCodec m_reader;
    control::Status m_status;
    std::uint64_t m_commandsSent = 0;  ///< number of control commands sent since the child started
    bool m_channelBroken = false;      ///< the channel is closed or contained undecodable data
    bool m_frozen = false;
    bool m_isExitExpected = false;  ///< kill() or terminate() has signaled the child
    bool m_hasShutDown = false;
};

}  // namespace qs::backend
