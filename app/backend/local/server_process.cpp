#include "app/backend/local/server_process.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QFile>
#include <QFileInfo>
#include <QSocketNotifier>
#include <cerrno>
#include <cstring>

#include "engine/base/phrases.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int StartTimeoutMs = 5'000;
constexpr int ExitTimeoutMs = 5'000;
constexpr int MaxConsecutiveReads = 16;  ///< maximum number of reads before yielding to the event loop
constexpr qint64 MaxServerLogBytes = qint64{4} << 20;

}  // namespace

/// The control channel, which is a socket pair. Once the child has started, only the child holds childFd().
class ServerProcess::Channel {
public:
    Channel() { m_ok = ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, m_fds) == 0; }
    ~Channel() {
        closeChildFd();
        if (m_ok) ::close(m_fds[0]);
    }
    Channel(const Channel&) = delete;
    Channel& operator=(const Channel&) = delete;
    bool ok() const { return m_ok; }
    int parentFd() const { return m_fds[0]; }
    int childFd() const { return m_fds[1]; }
    void closeChildFd() {
        if (m_ok && m_fds[1] >= 0) ::close(m_fds[1]);
        m_fds[1] = -1;
    }
    std::unique_ptr<QSocketNotifier> notifier;

private:
    int m_fds[2] = {-1, -1};
    bool m_ok = false;
};

ServerProcess::ServerProcess(const QString& program, const QStringList& arguments, const QString& directory,
                             const QString& log)
    : m_process(this), m_log(log), m_readPause(this) {
    m_process.setWorkingDirectory(directory);
    m_process.setProgram(program);
    m_process.setArguments(arguments);
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_process.setStandardOutputFile(QProcess::nullDevice());
    m_process.setStandardErrorFile(log, QIODevice::Append);
    connect(&m_process, &QProcess::finished, this, &ServerProcess::onFinished);
    m_readPause.setSingleShot(true);
    connect(&m_readPause, &QTimer::timeout, this, &ServerProcess::readReports);
}

ServerProcess::~ServerProcess() {
    kill();
}

Result<void> ServerProcess::start(const std::vector<control::ControlCommand>& commands) {
    m_channel = std::make_unique<Channel>();
    if (!m_channel->ok()) return Error{"cannot create the control channel", std::strerror(errno)};
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QString::fromLatin1(control::DescriptorEnvVar), QString::number(m_channel->childFd()));
    environment.insert(QString::fromLatin1(control::TraceLevelEnvVar), u"protocol"_s);
    QStringList lines;
    for (const control::ControlCommand& each : commands)
        lines << QString::fromStdString(control::toLine(each));
    environment.insert(QString::fromLatin1(control::CommandsEnvVar), lines.join(u';'));
    m_process.setProcessEnvironment(environment);
    // Runs in the child between fork and exec, so it must not allocate.
    m_process.setChildProcessModifier([childFd = m_channel->childFd(), parent = ::getpid()] {
        platform::exitWithParent(parent);
        ::fcntl(childFd, F_SETFD, 0);
        ::umask(::umask(0) | S_IWGRP | S_IWOTH);  // Data that others can modify would be refused at the next start.
    });
    m_process.start();
    if (!m_process.waitForStarted(StartTimeoutMs)) return Error{{}, m_process.errorString().toStdString()};
    m_channel->closeChildFd();
    m_channel->notifier = std::make_unique<QSocketNotifier>(m_channel->parentFd(), QSocketNotifier::Read);
    connect(m_channel->notifier.get(), &QSocketNotifier::activated, this, &ServerProcess::readReports);
    m_reader = {};
    m_commandsSent = 0;
    m_channelBroken = false;
    m_isReadEnabled = true;
    m_killing = false;
    control::Status initial;
    initial.role = trace::Role::Looking;
    setStatus(initial);
    return {};
}

/// Copies and truncates the log while the child has it open. The child writes in append mode, so it continues at the
/// new end of the file. Lines written between the copy and the truncation are lost.
void ServerProcess::rotateLog() {
    if (QFileInfo(m_log).size() <= MaxServerLogBytes) return;
    const QString backup = m_log + u".1"_s;
    QFile::remove(backup);
    if (QFile::copy(m_log, backup)) QFile::resize(m_log, 0);
}

void ServerProcess::setReadEnabled(bool on) {
    m_isReadEnabled = on;
    updateNotifier();
}

void ServerProcess::updateNotifier() {
    if (m_channel && m_channel->notifier)
        m_channel->notifier->setEnabled(m_isReadEnabled && !m_channelBroken && !m_readPause.isActive());
}

/// A child reports each step before it sends the step's messages, so waking this process for every report would delay
/// them. Reading therefore pauses after a small amount of data. A busier child could fill the channel during a pause.
void ServerProcess::readReports() {
    constexpr std::size_t SmallBytes = std::size_t{32} << 10U;
    constexpr int PauseMs = 4;
    const std::size_t count = m_channel && m_isReadEnabled && !m_channelBroken ? read() : 0;
    if (count > 0 && count < SmallBytes) m_readPause.start(PauseMs);
    updateNotifier();
}

/// Drops the command if the control channel is full, which can happen while the child is frozen.
std::uint64_t ServerProcess::sendCommand(const control::ControlCommand& controlCommand) {
    const std::string line = control::toLine(controlCommand) + '\n';
    if (::send(m_channel->parentFd(), line.data(), line.size(), MSG_DONTWAIT | MSG_NOSIGNAL) > 0) ++m_commandsSent;
    return m_commandsSent;
}

/// An Apache server leads a process group that includes its proxy.
void ServerProcess::sendSignal(int number) const {
    const auto id = static_cast<pid_t>(pid());
    if (id > 0 && ::kill(-id, number) != 0) ::kill(id, number);
}

void ServerProcess::kill() {
    if (!isAlive()) return;
    m_killing = true;
    sendSignal(SIGKILL);
    m_process.waitForFinished(ExitTimeoutMs);
    m_killing = false;
}

void ServerProcess::freeze() {
    sendSignal(SIGSTOP);
    m_frozen = true;
}

void ServerProcess::thaw() {
    sendSignal(SIGCONT);
    m_frozen = false;
}

void ServerProcess::terminate() {
    if (!isAlive() || m_frozen) return;
    m_killing = true;
    m_process.terminate();
}

/// Keeps reading the child's reports, because unread reports could block the child and prevent it from exiting.
void ServerProcess::waitForExit(const QDeadlineTimer& deadline) {
    constexpr int PollIntervalMs = 5;
    while (isAlive() && !m_frozen && !deadline.hasExpired()) {
        if (!m_process.waitForFinished(PollIntervalMs)) read();
    }
}

/// Returns the number of bytes read.
std::size_t ServerProcess::read() {
    std::size_t total = 0;
    for (int i = 0; i < MaxConsecutiveReads && m_channel; ++i) {
        const std::size_t count = readSome();
        if (count == 0) break;
        total += count;
    }
    return total;
}

/// Reads once and returns the number of bytes, which is 0 if no data is available or the channel is broken.
std::size_t ServerProcess::readSome() {
    char buffer[64 * 1024];
    const ssize_t count = ::recv(m_channel->parentFd(), buffer, sizeof buffer, MSG_DONTWAIT);
    if (count < 0 && errno == EAGAIN) return 0;
    if (count <= 0) {
        m_channelBroken = true;  // The child is exiting; onFinished() gets the exit status.
        // If only the proxy of an Apache server has exited, the server is unreachable and must exit too.
        if (isAlive()) sendSignal(SIGKILL);
        updateNotifier();
        return 0;
    }
    m_reader.feed({buffer, static_cast<std::size_t>(count)});
    for (;;) {
        auto message = m_reader.next();
        if (!message) {
            m_channelBroken = true;
            updateNotifier();
            return 0;
        }
        if (!*message) return static_cast<std::size_t>(count);
        if (const auto* status = std::get_if<control::Status>(&**message)) {
            setStatus(*status);
        } else if (const auto* done = std::get_if<control::ChannelReader::CommandsCompleted>(&**message)) {
            emit commandsAcknowledged(done->commandCount);
        } else if (std::holds_alternative<control::ChannelReader::Paused>(**message)) {
            emit paused();
        } else if (const auto* client = std::get_if<control::ChannelReader::ClientWaiting>(&**message)) {
            emit admissionRequested(client->connection);
        } else {
            emit traceReceived(std::get<control::ChannelReader::TraceSections>(**message).bytes);
        }
    }
}

void ServerProcess::onFinished(int exitCode, QProcess::ExitStatus exitStatus) {
    m_frozen = false;
    while (m_channel && readSome() > 0) {
    }
    m_channel.reset();
    setStatus({});
    if (m_killing) return;
    emit exitedUnexpectedly(exitStatus == QProcess::CrashExit ? makeText<Phrase::ProcessWasKilled>()
                                                              : makeText<Phrase::ExitStatus>(exitCode));
}

void ServerProcess::setStatus(const control::Status& status) {
    if (m_status == status) return;
    m_status = status;
    emit statusChanged();
}

}  // namespace qs::app

#include "moc_server_process.cpp"
