#include "app/backend/local/server_process.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <QFile>
#include <QFileInfo>
#include <QSocketNotifier>
#include <cerrno>
#include <cstring>

#include "app/common/strings/to_qstring.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/platform.h"
#include "engine/server/control/session_secret.h"

namespace qs::backend {

using namespace Qt::StringLiterals;

namespace {

constexpr int StartTimeoutMs = 5'000;
constexpr int ExitTimeoutMs = 5'000;
constexpr int MaxConsecutiveReads = 16;  ///< maximum number of reads before yielding to the event loop
/// The socket takes a command of this size whole or not at all. A partial frame would corrupt the stream.
constexpr std::size_t MaxCommandBytes = 16384;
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
    : m_process(this), m_log(log) {
    m_process.setWorkingDirectory(directory);
    m_process.setProgram(program);
    m_process.setArguments(arguments);
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_process.setStandardOutputFile(QProcess::nullDevice());
    m_process.setStandardErrorFile(log, QIODevice::Append);
    connect(&m_process, &QProcess::finished, this, &ServerProcess::onFinished);
}

ServerProcess::~ServerProcess() {
    kill();
}

Result<void> ServerProcess::start(const std::vector<control::ControlCommand>& commands,
                                  const std::string& sessionSecret) {
    m_hasShutDown = false;
    m_channel = std::make_unique<Channel>();
    if (!m_channel->ok()) return Error{"cannot create the control channel", std::strerror(errno)};

    auto traceQueue = control::TraceQueue::create();
    QS_TRY(traceQueue);
    m_traceQueue = std::move(traceQueue).value();

    QByteArray frames;
    for (const control::ControlCommand& each : commands)
        frames.append(control::CommandCodec::encode(each));

    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QString::fromLatin1(control::DescriptorEnvVar), QString::number(m_channel->childFd()));
    environment.insert(QString::fromLatin1(control::TraceLevelEnvVar), u"protocol"_s);
    environment.insert(QString::fromLatin1(control::TraceDescriptorEnvVar),
                       QString::number(m_traceQueue->descriptor()));
    environment.insert(QString::fromLatin1(control::CommandsEnvVar), QString::fromLatin1(frames.toHex()));
    environment.insert(QString::fromLatin1(control::SessionSecretEnvVar), toQString(sessionSecret));
    m_process.setProcessEnvironment(environment);

    // Runs in the child between fork and exec, so it must not allocate.
    m_process.setChildProcessModifier(
        [childFd = m_channel->childFd(), traceFd = m_traceQueue->descriptor(), parent = ::getpid()] {
            platform::exitWithParent(parent);
            ::fcntl(childFd, F_SETFD, 0);
            ::fcntl(traceFd, F_SETFD, 0);
            ::umask(S_IRWXG | S_IRWXO);  // Logs and snapshots contain every znode, whatever its ACL.
        });
    m_process.start();
    if (!m_process.waitForStarted(StartTimeoutMs)) return Error{{}, m_process.errorString().toStdString()};

    m_channel->closeChildFd();
    m_channel->notifier = std::make_unique<QSocketNotifier>(m_channel->parentFd(), QSocketNotifier::Read);
    connect(m_channel->notifier.get(), &QSocketNotifier::activated, this, &ServerProcess::readReports);

    m_reader = {};
    m_commandsSent = 0;
    m_channelBroken = false;
    m_isExitExpected = false;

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

void ServerProcess::readReports() {
    for (int i = 0; i < MaxConsecutiveReads; ++i)
        if (!readSome()) return;
}

bool ServerProcess::readTrace(std::size_t enoughBytes) {
    const auto deliver = [this](std::string_view sections) { emit traceReceived(sections); };
    return m_traceQueue && m_traceQueue->read(enoughBytes, deliver);
}

/// Drops the command if the control channel is full, which can happen while the child is frozen, or if it is
/// oversized.
std::uint64_t ServerProcess::sendCommand(const control::ControlCommand& controlCommand) {
    const std::string frame = control::CommandCodec::encode(controlCommand);
    if (frame.size() > MaxCommandBytes) return m_commandsSent;

    if (::send(m_channel->parentFd(), frame.data(), frame.size(), MSG_DONTWAIT | MSG_NOSIGNAL) > 0) ++m_commandsSent;
    return m_commandsSent;
}

/// An Apache server leads a process group that includes its proxy.
void ServerProcess::sendSignal(int number) const {
    const auto id = static_cast<pid_t>(pid());
    if (id > 0 && ::kill(-id, number) != 0) ::kill(id, number);
}

void ServerProcess::kill() {
    if (!isAlive()) return;

    m_isExitExpected = true;
    sendSignal(SIGKILL);
    m_process.waitForFinished(ExitTimeoutMs);
    m_isExitExpected = false;
}

bool ServerProcess::isStoppedBySignal() const {
    siginfo_t info{};
    const int result = ::waitid(P_PID, static_cast<id_t>(pid()), &info, WSTOPPED | WNOHANG | WNOWAIT | __WALL);
    return result == 0 && info.si_pid != 0;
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
    m_isExitExpected = true;
    m_process.terminate();
}

void ServerProcess::waitForExit(const QDeadlineTimer& deadline) {
    if (isAlive() && !m_frozen) m_process.waitForFinished(static_cast<int>(deadline.remainingTime()));
}

bool ServerProcess::readSome() {
    if (!m_channel || m_channelBroken) return false;

    char buffer[4096];
    const ssize_t count = ::recv(m_channel->parentFd(), buffer, sizeof buffer, MSG_DONTWAIT);
    if (count < 0 && errno == EAGAIN) return false;
    if (count <= 0) {
        breakChannel();  // The child is exiting; onFinished() gets the exit status.
        // If only the proxy of an Apache server has exited, the server is unreachable and must exit too.
        if (isAlive()) sendSignal(SIGKILL);
        return false;
    }

    m_reader.feed({buffer, static_cast<std::size_t>(count)});
    for (;;) {
        const auto message = m_reader.next();
        if (!message) {
            breakChannel();
            return false;
        }
        if (!*message) return true;
        handle(**message);
    }
}

void ServerProcess::handle(const control::Report& message) {
    std::visit(overload{
                   [this](const control::Status& status) { setStatus(status); },
                   [this](const control::CommandsCompleted& done) { emit commandsAcknowledged(done.commandCount); },
                   [this](const control::Paused&) { emit paused(); },
                   [this](const control::ClientWaiting& client) { emit admissionRequested(client.connection); },
                   [this](const control::Untraced&) {
                       readTrace(SIZE_MAX);
                       emit traceEnded();
                   },
               },
               message);
}

void ServerProcess::breakChannel() {
    m_channelBroken = true;
    if (m_channel->notifier) m_channel->notifier->setEnabled(false);
}

void ServerProcess::onFinished(int exitCode, QProcess::ExitStatus exitStatus) {
    constexpr int JavaSigtermCode = 128 + SIGTERM;
    m_hasShutDown = exitStatus == QProcess::NormalExit && (exitCode == 0 || exitCode == JavaSigtermCode);
    m_frozen = false;

    // Deliver everything that the child has sent before reporting its exit.
    while (readSome()) {
    }
    readTrace(SIZE_MAX);
    m_traceQueue.reset();
    m_channel.reset();

    setStatus({});
    if (m_isExitExpected) return;
    emit exitedUnexpectedly(exitStatus == QProcess::CrashExit ? makeText<Phrase::ProcessWasKilled>()
                                                              : makeText<Phrase::ExitStatus>(exitCode));
}

void ServerProcess::setStatus(const control::Status& status) {
    if (m_status == status) return;
    m_status = status;
    emit statusChanged();
}

}  // namespace qs::backend

#include "moc_server_process.cpp"
