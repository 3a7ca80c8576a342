#include "app/cluster/daemon/daemon_backend.h"

#include <QFile>
#include <utility>

#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/daemon/socket_address.h"
#include "app/cluster/directory/cluster_history.h"
#include "app/common/process/command_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/installation.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;

namespace {

constexpr int RetryIntervalMs = 16;
constexpr int MaxAttempts = 20'000 / RetryIntervalMs;  ///< connection attempts while a daemon starts
constexpr int RestartCheckIntervalMs = 250;
constexpr int SilenceWarningMs = 2'000;  ///< a warning is logged if Hello does not arrive within this time
constexpr qint64 ReadChunkBytes = qint64{1} << 20;
constexpr qint64 ReadBufferBytes = 4 * ReadChunkBytes;

qint64 daemonPidOf(const Cluster& cluster) {
    return FileLock::holderOf(cluster.daemonLockPath()).value_or(FileLock::Holder{}).pid;
}

client::ResponseWithClientName toResponse(const daemon_protocol::ClientResponse& m) {
    client::ResponseWithClientName out{m.client, m.requestNumber, m.error, m.connectionLoss, m.path, m.data, {}, {}};
    out.withdrawn = m.withdrawn;
    return out;
}

}  // namespace

QString quorumscopeProgramPath() {
    return QFile::decodeName(platform::siblingProgram("quorumscope").c_str());
}

DaemonBackend::DaemonBackend(DaemonBackendOptions options) : m_options(std::move(options)) {}

DaemonBackend::~DaemonBackend() {
    if (m_socket) m_socket->disconnect(this);
}

void DaemonBackend::start() {
    m_socket = std::make_unique<QLocalSocket>();
    m_socket->setReadBufferSize(ReadBufferBytes);
    m_timer = std::make_unique<QTimer>(this);
    m_timer->setObjectName(u"retryTimer"_s);
    m_timer->setSingleShot(true);

    connect(m_socket.get(), &QLocalSocket::connected, this, &DaemonBackend::onConnected);
    connect(m_socket.get(), &QLocalSocket::readyRead, this, &DaemonBackend::read);
    connect(m_socket.get(), &QLocalSocket::disconnected, this, &DaemonBackend::onDisconnected);
    connect(m_socket.get(), &QLocalSocket::errorOccurred, this, [this] {
        if (m_state == State::Connecting) onRefused();
    });
    connect(m_timer.get(), &QTimer::timeout, this, &DaemonBackend::onTimer);

    if (!m_options.startCommand.isEmpty() && m_options.cluster.state() != Cluster::State::Running) launch();
    onTimer();
}

void DaemonBackend::launch() {
    m_launcher = std::make_unique<QProcess>();
    process::requestStructuredError(*m_launcher);
    m_launcher->start(quorumscopeProgramPath(), QStringList{u"cluster"_s} + m_options.startCommand);
}

void DaemonBackend::onTimer() {
    if (m_state == State::Connecting) return m_socket->connectToServer(SocketAddress(m_options.cluster).path());
    if (m_state != State::Stopped) return read();

    // The connection has ended. Report the removal of the cluster once, and a new daemon as soon as there is one.
    const bool wasRemoved = std::exchange(m_isRemoved, !QFile::exists(m_options.cluster.directory()));
    if (m_isRemoved && !wasRemoved) emit failed(tr("the cluster was removed").toStdString());

    const qint64 pid = daemonPidOf(m_options.cluster);
    if (pid == 0 || pid == m_daemonPid) return m_timer->start(RestartCheckIntervalMs);
    emit serverSignals.clusterRestarted();
}

void DaemonBackend::onConnected() {
    if (m_state != State::Connecting) return;

    m_state = State::Connected;
    m_daemonPid = daemonPidOf(m_options.cluster);
    QTimer::singleShot(SilenceWarningMs, m_socket.get(), [this] {
        if (m_state == State::Connected) emit messageLogged(makeText<Phrase::DaemonUnresponsive>());
    });
}

/// Retries the connection while a daemon is starting, and fails otherwise.
void DaemonBackend::onRefused() {
    if (m_state == State::Stopped) return;

    m_state = State::Connecting;
    const bool isLaunching = m_launcher && m_launcher->state() != QProcess::NotRunning;
    const auto notRunning = DaemonConnection::checkRunning(m_options.cluster).failure();
    const bool mayAcceptSoon = isLaunching || !notRunning;
    if (mayAcceptSoon && ++m_attempts < MaxAttempts) return m_timer->start(RetryIntervalMs);

    m_daemonPid = daemonPidOf(m_options.cluster);
    const QString error = m_launcher ? process::readStructuredError(*m_launcher) : QString();
    if (!error.isEmpty()) return failWithReason(error.toStdString());
    failWithReason(notRunning ? notRunning->text : makeText<Phrase::DaemonUnreachable>());
}

void DaemonBackend::onDisconnected() {
    if (m_state == State::Connected) return onRefused();  // the daemon accepted the connection while it was exiting

    // Handle the messages that are still buffered.
    while (readOnce()) {
    }
    failWithReason(makeText<Phrase::DaemonExited>());
}

void DaemonBackend::failWithReason(const Text& reason) {
    if (m_state == State::Stopped) return;
    m_state = State::Stopped;
    m_timer->start(RestartCheckIntervalMs);
    failPendingRequests();
    emit endpointsChanged({});
    emit failed(reason);
}

void DaemonBackend::completeNextRequest(bool ok, const Text& text) {
    if (m_pending.isEmpty()) return;

    const PendingRequest request = m_pending.dequeue();
    if (request.asksForStatus) {
        emit statusReported(toQString(text.english));
    } else {
        emit commandFinished(request.command, ok, text);
    }
}

void DaemonBackend::failPendingRequests() {
    while (!m_pending.isEmpty())
        completeNextRequest(false, makeText<Phrase::EnsembleNotRunning>());
}

void DaemonBackend::stop() {
    m_state = State::Stopped;
    m_timer.reset();
    m_launcher.reset();
    failPendingRequests();

    if (!m_socket) return;
    m_socket->disconnect(this);
    m_socket->flush();
    m_socket.reset();
}

void DaemonBackend::sendIfReady(const daemon_protocol::Message& message) {
    if (m_state == State::Ready) m_socket->write(daemon_protocol::encode(message));
}

void DaemonBackend::resumeServer(NodeId server) {
    sendIfReady(daemon_protocol::ResumeServer{server});
}

void DaemonBackend::setReadTracing(bool on) {
    sendIfReady(daemon_protocol::ReadTracing{on});
}

/// Sends the command to the daemon with its plaintext password.
void DaemonBackend::execute(const command::Command& command, trace::CommandSource) {
    sendRequest({daemon_protocol::Request{toQString(command::format(command))}, redacted(command)});
}

void DaemonBackend::reportStatus() {
    sendRequest({.message = daemon_protocol::Request{}, .asksForStatus = true});
}

/// Sends the request, or queues it until the daemon's Hello arrives. A request sent earlier could be lost, because a
/// daemon that is about to exit still accepts connections.
void DaemonBackend::sendRequest(const PendingRequest& request) {
    m_pending.enqueue(request);
    if (m_state == State::Stopped) return failPendingRequests();
    sendIfReady(request.message);
}

void DaemonBackend::read() {
    while (m_socket && m_state != State::Stopped) {
        if (isConsumerBehind()) return m_timer->start(RetryIntervalMs);
        if (!readOnce()) return;
    }
}

/// Handles one message from the daemon, or reads more bytes from the socket. Returns false if no input is available.
bool DaemonBackend::readOnce() {
    if (m_state == State::Stopped) return false;

    auto message = m_decoder.next();
    if (!message) {
        failWithReason(message.error().message());
        return false;
    }
    if (*message) {
        handleMessage(**message);
        return true;
    }

    const QByteArray bytes = m_socket->isOpen() ? m_socket->read(ReadChunkBytes) : QByteArray();
    if (bytes.isEmpty()) return false;
    m_decoder.feed(bytes.toStdString());
    return true;
}

void DaemonBackend::handleMessage(const daemon_protocol::Message& message) {
    using namespace daemon_protocol;
    std::visit(overload{
                   [this](const Hello& m) { handleHello(m); },
                   [this](const TraceStart& m) { openRecording(m); },
                   [this](const TraceBlock& m) { handleBlock(m.bytes); },
                   [this](const Response& m) { completeNextRequest(m.ok, m.text); },
                   [this](const EndpointsUpdate& m) { emit endpointsChanged(m.endpoints); },
                   [this](const LeaderUpdate& m) { emit leaderChanged(m.leader); },
                   [this](const RecordRate& m) { emit rateMeasured(m.recordsPerSecond); },
                   [this](const UsageReport& m) { emit serverSignals.usageMeasured(m.usage); },
                   [this](const ReadTracing& m) { emit serverSignals.readTracingChanged(m.isOn); },
                   [this](const LogLine& m) { emit messageLogged(m.text); },
                   [this](const ServerPaused& m) { emit serverSignals.serverPaused(m.server, m.time); },
                   [this](const ClientResponse& m) { emit serverSignals.clientResponseReceived(toResponse(m)); },
                   [this](const ClusterFailed& m) { failWithReason(m.reason); },
                   [this](const auto&) { failWithReason(makeText<Phrase::DaemonProtocolError>()); },
               },
               message);
}

void DaemonBackend::handleHello(const daemon_protocol::Hello& hello) {
    if (hello.version != daemon_protocol::Version) return failWithReason(makeText<Phrase::DaemonVersionMismatch>());

    if (m_state == State::Connected) {
        m_state = State::Ready;
        sendIfReady(daemon_protocol::Subscribe{m_options.readsHistory});
        for (const PendingRequest& each : std::as_const(m_pending))
            sendIfReady(each.message);
    }
    emit timeSignals.speedChanged(1.0, {});
}

void DaemonBackend::openRecording(const daemon_protocol::TraceStart& start) {
    m_clockOrigin = start.origin;
    std::size_t headerBytes = 0;
    const auto header = trace::decodeRecordingHeader(start.header.toStdString(), headerBytes);
    if (!header) return failWithReason(header.error().message());

    const Cluster& cluster = m_options.cluster;
    if (header->settings.membership != settingsOf(m_options).membership)
        return failWithReason(makeText<Phrase::ClusterMembershipDiffers>(cluster.directory().toStdString()));

    QStringList paths = m_options.readsHistory ? filesOfRun(cluster.historyDirectory(), *header) : QStringList();
    m_recording = takePartToContinue(paths, *header).recording;
}

void DaemonBackend::handleBlock(const QByteArray& block) {
    // Only the first block is appended here. The consumer then owns the recording, and appends the others.
    if (!m_recording) return emitBlock(block);

    const auto progress = m_recording->appendBlock(toStringView(block));
    if (!progress) return failWithReason(progress.error().message());

    emit recordingOpened(std::exchange(m_recording, nullptr), /*isGrowing=*/true);
}

trace::EnsembleSettings settingsOf(const DaemonBackendOptions& options) {
    trace::EnsembleSettings out = settingsOf(backend::LocalBackendOptions{options.servers});
    if (options.initialMembers) {
        out.membership.voters = options.initialMembers->voters;
        out.membership.observers = options.initialMembers->observers;
    }
    return out;
}

}  // namespace qs::cluster

#include "moc_daemon_backend.cpp"
