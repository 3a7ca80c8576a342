// One quorumscope-replica as a child process. The child does not outlive this process: the kernel kills it when the
// thread that started it ends, and it ends by itself when its control channel closes. To be used from one thread only.
#pragma once

#include <QDeadlineTimer>
#include <QObject>
#include <QProcess>
#include <memory>

#include "engine/base/text.h"
#include "engine/server/control/channel.h"
#include "engine/server/control/control_command.h"
#include "engine/trace/record/level.h"

namespace qs::app {

class ServerProcess : public QObject {
    Q_OBJECT
public:
    /// `log`: the file to which the child's standard error is appended.
    ServerProcess(const QString& program, const QString& config, const QString& log, QObject* parent = nullptr);
    ~ServerProcess() override;

    bool alive() const { return m_process.state() != QProcess::NotRunning; }
    bool frozen() const { return m_frozen; }
    /// The last status that the child reported. While the child is dead, its role is Down.
    const control::Status& status() const { return m_status; }
    qint64 pid() const { return m_process.processId(); }

    /// Starts the child. `orders`: the faults in force from its first moment on. Returns an empty string, or why the
    /// child could not be started. Requires: !alive().
    QString start(const std::vector<control::ControlCommand>& commands);
    /// Empties a log that has become too long, after copying it to a second file. To be called regularly.
    void rotateLog();
    /// False: leaves the child's reports unread. The child waits once too many are unread.
    void setReadEnabled(bool on);
    /// Sends an order; a frozen child obeys once it is thawed. The order is lost if the channel is full. Returns the
    /// number of orders sent since the child's start. Requires: alive().
    std::uint64_t sendCommand(const control::ControlCommand& controlCommand);
    /// Sends SIGKILL. The child is dead when this returns.
    void kill();
    /// Requires: alive().
    void freeze();
    void thaw();
    /// Sends SIGTERM, unless the child is frozen.
    void terminate();
    /// Waits until the child has ended or `deadline` has expired; does not wait for a frozen one.
    void waitForExit(const QDeadlineTimer& deadline);

signals:
    void statusChanged();
    /// The child has carried out its first `orders` orders.
    void commandsAcknowledged(std::uint64_t count);
    /// The child has reported sections of its trace (engine/server/control/channel.h). All of them come before
    /// statusChanged reports its death.
    void traceReceived(const std::string& sections);
    /// The child has ended, and not by kill() or terminate(). `why` says how.
    void exitedUnexpectedly(const qs::Text& reason);

private:
    class Channel;

    void read();
    bool readSome();
    void onFinished(int exitCode, QProcess::ExitStatus exitStatus);
    void setStatus(const control::Status& status);

    QProcess m_process;
    const QString m_log;
    std::unique_ptr<Channel> m_channel;
    control::ChannelReader m_reader;
    control::Status m_status;
    std::uint64_t m_commandsSent = 0;  ///< number of orders sent since the child's start
    bool m_channelBroken = false;      ///< the channel is closed, or cannot be decoded any further
    bool m_frozen = false;
    bool m_killing = false;
};

}  // namespace qs::app
