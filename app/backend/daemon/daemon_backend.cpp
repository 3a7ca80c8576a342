#include "app/backend/daemon/daemon_backend.h"

#include <signal.h>

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <algorithm>
#include <iterator>
#include <utility>

#include "app/backend/daemon/daemon_socket.h"
#include "app/backend/local/extra_config.h"
#include "app/common/save_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int RetryIntervalMs = 16;
/// Maximum number of connection attempts while a new daemon starts.
constexpr qint64 MaxAttempts = 20'000 / RetryIntervalMs;
/// Maximum number of connection attempts after the launched daemon has exited. A daemon exits if another daemon already
/// manages the cluster, so a later attempt may still succeed.
constexpr qint64 MaxAttemptsAfterExit = 4'000 / RetryIntervalMs;
constexpr int SilenceWarningMs = 2'000;  ///< a warning is logged if Hello does not arrive within this time
constexpr qint64 MaxDaemonLogBytes = qint64{1} << 20;
constexpr int ServerExitTimeoutMs = 5'000;  ///< time allowed for all servers to shut down gracefully
constexpr qint64 ReadChunkBytes = qint64{1} << 20;
constexpr qint64 ReadBufferBytes = 4 * ReadChunkBytes;
constexpr std::size_t RecordsPerBatch = 4096;

/// Returns the daemon's command-line arguments.
QStringList argumentsFor(const LocalBackendOptions& options) {
    QStringList out{u"--headless"_s, u"--detach"_s, u"--backend"_s, u"local"_s};
    const auto* managed = std::get_if<ManagedClusterOptions>(&options.servers);
    if (!managed) return out << u"--configs"_s << directoryOf(options);
    out << u"--data-dir"_s << managed->directory << u"--replicas"_s << QString::number(managed->voters)
        << u"--observers"_s << QString::number(managed->observers) << u"--client-port"_s
        << QString::number(managed->clientPort) << u"--listen"_s << options.listenAddress.toString();
    // The extra zoo.cfg lines can contain secrets, so they are passed in the environment. The empty --set prevents the
    // daemon from reusing the lines stored in the data directory.
    return out << u"--set"_s << QString();
}

}  // namespace

DaemonBackend::DaemonBackend(const LocalBackendOptions& options) : m_options(options), m_checker(settingsOf(options)) {}

DaemonBackend::~DaemonBackend() {
    if (m_socket) m_socket->disconnect(this);
}

QString DaemonBackend::daemonLogPath() const {
    return directoryOf(m_options) + u"/manager.log"_s;
}

void DaemonBackend::start() {
    m_socket = std::make_unique<QLocalSocket>();
    m_socket->setReadBufferSize(ReadBufferBytes);
    m_retryTimer = std::make_unique<QTimer>();
    m_retryTimer->setSingleShot(true);
    connect(m_socket.get(), &QLocalSocket::connected, this, &DaemonBackend::onConnected);
    connect(m_socket.get(), &QLocalSocket::readyRead, this, &DaemonBackend::read);
    connect(m_socket.get(), &QLocalSocket::disconnected, this, &DaemonBackend::onDisconnected);
    connect(m_socket.get(), &QLocalSocket::errorOccurred, this, [this] {
        if (m_state == State::Connecting) onRefused();
    });
    connect(m_retryTimer.get(), &QTimer::timeout, this, [this] { isConnected() ? read() : tryConnect(); });
    if (daemonSocketPath(directoryOf(m_options)).isEmpty())
        return failWithReason(qs::makeText<Phrase::DaemonHasNoDirectory>());
    tryConnect();
}

void DaemonBackend::tryConnect() {
    const QString found = findDaemonSocket(directoryOf(m_options));
    m_socket->connectToServer(found.isEmpty() ? daemonSocketPath(directoryOf(m_options)) : found);
}

void DaemonBackend::onConnected() {
    if (m_state != State::Connecting) return;
    m_state = State::Connected;
    QTimer::singleShot(SilenceWarningMs, m_socket.get(), [this] {
        if (m_state == State::Connected) emit messageLogged(qs::makeText<Phrase::DaemonUnresponsive>());
    });
}

void DaemonBackend::launchDaemon() {
    const auto* managed = std::get_if<ManagedClusterOptions>(&m_options.servers);
    const QString directory = directoryOf(m_options);
    std::optional<Error> unsafe =
        managed ? ServerFiles::claimDirectory(directory) : io::checkTrustedPath(nativePath(directory));
    if (!unsafe) unsafe = io::checkDirectoryTreeOwnership(nativePath(daemonLogPath()));
    if (unsafe) return failWithReason(unsafe->message());
    QProcess daemon;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QString::fromLatin1(ConfigLinesVariable), managed ? managed->extraConfig : QString());
    daemon.setProcessEnvironment(environment);
    daemon.setProgram(QCoreApplication::applicationFilePath());
    daemon.setArguments(argumentsFor(m_options));
    daemon.setStandardInputFile(QProcess::nullDevice());
    daemon.setStandardOutputFile(QProcess::nullDevice());
    if (QFileInfo(daemonLogPath()).size() > MaxDaemonLogBytes) QFile::remove(daemonLogPath());
    m_logStartOffset = QFileInfo(daemonLogPath()).size();
    daemon.setStandardErrorFile(daemonLogPath(), QIODevice::Append);
    if (!daemon.startDetached(&m_daemonPid)) failWithReason(daemon.errorString().toStdString());
}

/// Launches a daemon unless this object has already done so, then retries the connection or fails.
void DaemonBackend::onRefused() {
    if (m_state == State::Stopped) return;
    m_state = State::Connecting;
    if (m_daemonPid == 0) launchDaemon();
    const bool gone = m_daemonPid != 0 && ::kill(static_cast<pid_t>(m_daemonPid), 0) != 0;
    if (gone) ++m_attemptsAfterExit;
    if (m_state == State::Stopped) return;  // the daemon could not be launched
    if (++m_attempts < MaxAttempts && m_attemptsAfterExit < MaxAttemptsAfterExit)
        return m_retryTimer->start(RetryIntervalMs);
    QFile log(daemonLogPath());
    const bool read = log.open(QIODevice::ReadOnly) && log.seek(m_logStartOffset);
    const QStringList lines = read ? QString::fromUtf8(log.readAll()).trimmed().split(u'\n') : QStringList();
    const QString prefix = u"quorumscope: "_s;
    const QString last = lines.isEmpty() ? QString() : lines.last();
    failWithReason(last.startsWith(prefix) ? Text(last.mid(prefix.size()).toStdString())
                                           : qs::makeText<Phrase::DaemonUnreachable>());
}

void DaemonBackend::onDisconnected() {
    if (m_state == State::Connected) return onRefused();  // the daemon accepted the connection while it was exiting
    const bool expected = m_state == State::Stopping;
    while (readOnce()) {
    }
    failWithReason(expected ? qs::makeText<Phrase::ClusterStopped>() : qs::makeText<Phrase::DaemonExited>());
}

void DaemonBackend::failWithReason(const Text& reason) {
    if (m_state == State::Stopped) return;
    flushTrace();
    m_state = State::Stopped;
    m_retryTimer->stop();
    failPendingRequests();
    emit endpointsChanged({});
    emit failed(reason);
}

void DaemonBackend::completeNextRequest(bool ok, const Text& text) {
    const QString command = m_pending.isEmpty() ? QString() : m_pending.dequeue().redactedCommand;
    if (command.isEmpty()) {
        emit statusReported(QString::fromStdString(text.english));
    } else {
        emit commandFinished(command, ok, text);
    }
}

void DaemonBackend::failPendingRequests() {
    while (!m_pending.isEmpty())
        completeNextRequest(false, qs::makeText<Phrase::EnsembleNotRunning>());
}

void DaemonBackend::stop() {
    if (m_state == State::Stopping) m_socket->waitForDisconnected(ServerExitTimeoutMs);
    m_state = State::Stopped;
    m_retryTimer.reset();
    failPendingRequests();
    if (!m_socket) return;
    m_socket->disconnect(this);
    m_socket->flush();
    m_socket.reset();
}

void DaemonBackend::stopCluster() {
    if (!isConnected()) return;
    m_state = State::Stopping;
    m_socket->write(daemon_protocol::encode(daemon_protocol::ShutdownRequest{}));
}

void DaemonBackend::setReadTracing(bool on) {
    if (isConnected()) m_socket->write(daemon_protocol::encode(daemon_protocol::ReadTracing{on}));
}

/// Sends the command to the daemon with its plaintext password. The command text in commandFinished() is logged, so
/// that copy contains only the password hash.
void DaemonBackend::execute(const command::Command& command, trace::CommandSource) {
    sendRequest(
        {QString::fromStdString(command::format(command)), QString::fromStdString(command::formatRedacted(command))});
}

void DaemonBackend::reportStatus() {
    sendRequest({});
}

/// Sends the request, or queues it until the daemon's Hello arrives. A request sent earlier could be lost, because a
/// daemon that is about to exit still accepts connections.
void DaemonBackend::sendRequest(const PendingRequest& request) {
    m_pending.enqueue(request);
    if (m_state == State::Stopped) return failPendingRequests();
    if (m_state == State::Ready || m_state == State::Stopping)
        m_socket->write(daemon_protocol::encode(daemon_protocol::Request{request.command}));
}

void DaemonBackend::read() {
    while (m_socket && m_state != State::Stopped) {
        if (isConsumerBehind()) return m_retryTimer->start(RetryIntervalMs);
        if (!readOnce()) return;
    }
}

/// Handles one message from the daemon, or reads more bytes from the socket. If no input is available, emits the
/// buffered trace and returns false.
bool DaemonBackend::readOnce() {
    if (m_state == State::Stopped) return false;
    auto message = m_decoder.next();
    if (!message) return failWithReason(message.error().message()), false;
    if (*message) return handleMessage(**message);
    const QByteArray bytes = m_socket->isOpen() ? m_socket->read(ReadChunkBytes) : QByteArray();
    if (bytes.isEmpty()) return flushTrace(), false;
    m_decoder.feed(bytes);
    return true;
}

/// Handles one message. Returns false if reading must stop.
bool DaemonBackend::handleMessage(const daemon_protocol::Message& message) {
    return std::visit(
        overload{
            [this](const daemon_protocol::Hello& m) {
                if (m.version != daemon_protocol::Version) {
                    failWithReason(qs::makeText<Phrase::DaemonVersionMismatch>());
                    return false;
                }
                if (m_state == State::Connected) {
                    m_state = State::Ready;
                    for (const PendingRequest& each : std::as_const(m_pending))
                        m_socket->write(daemon_protocol::encode(daemon_protocol::Request{each.command}));
                }
                emit speedChanged(1.0, {});
                return true;
            },
            [this](const daemon_protocol::ClockOrigin& m) { return m_clockOrigin = m.origin, true; },
            [this](const daemon_protocol::TraceChunk& m) { return handleTrace(m); },
            [this](const daemon_protocol::Response& m) { return completeNextRequest(m.ok, m.text), true; },
            [this](const daemon_protocol::EndpointsUpdate& m) { return emit endpointsChanged(m.endpoints), true; },
            [this](const daemon_protocol::LeaderUpdate& m) { return emit leaderChanged(m.leader), true; },
            [this](const daemon_protocol::RecordRate& m) { return emit rateMeasured(m.recordsPerSecond, 1.0), true; },
            [this](const daemon_protocol::UsageReport& m) { return emit usageMeasured(m.usage), true; },
            [this](const daemon_protocol::ReadTracing& m) { return emit readTracingChanged(m.isOn), true; },
            [this](const daemon_protocol::LogLine& m) { return emit messageLogged(m.text), true; },
            [this](const daemon_protocol::TraceUnavailable& m) {
                emit speedChanged(0, m.reason);
                emit messageLogged(m.reason);
                return true;
            },
            [this](const daemon_protocol::ClusterFailed& m) { return failWithReason(m.reason), false; },
            [this](const auto&) { return failWithReason(qs::makeText<Phrase::DaemonProtocolError>()), false; },
        },
        message);
}

bool DaemonBackend::handleTrace(const daemon_protocol::TraceChunk& message) {
    m_sections.assign(message.sections.constData(), static_cast<std::size_t>(message.sections.size()));
    if (!m_reader) {
        auto reader = trace::StreamReader::open(m_sections);
        if (!reader) return failWithReason(reader.error().message()), false;
        m_reader = std::move(reader).value();
        if (m_reader->settings().membership != settingsOf(m_options).membership)
            return failWithReason(qs::makeText<Phrase::ClusterMembershipDiffers>(directoryOf(m_options).toStdString())),
                   false;
    } else {
        m_reader->continueWith(m_sections);
    }
    m_batch.endTime = message.endTime;
    for (;;) {
        auto batch = m_reader->next(RecordsPerBatch);
        if (!batch) return failWithReason(batch.error().message()), false;
        const bool last = batch->records.empty();
        std::ranges::move(batch->records, std::back_inserter(m_batch.records));
        std::ranges::move(batch->texts, std::back_inserter(m_batch.texts));
        std::ranges::move(batch->txns, std::back_inserter(m_batch.txns));
        if (last) break;
    }
    if (m_batch.records.size() >= RecordsPerBatch) flushTrace();
    return true;
}

void DaemonBackend::flushTrace() {
    const bool hasData = !m_batch.records.empty() || !m_batch.texts.empty() || !m_batch.txns.empty();
    if (!hasData && m_batch.endTime <= m_emittedUpTo) return;
    m_emittedUpTo = m_batch.endTime;
    m_checker.check(m_batch);
    emitBatch(std::make_shared<const trace::Batch>(std::exchange(m_batch, {})));
}

}  // namespace qs::app

#include "moc_daemon_backend.cpp"
