#include "app/backend/daemon/daemon_server.h"

#include <QDeadlineTimer>
#include <QFileInfo>
#include <QPointer>

#include "app/backend/daemon/daemon_socket.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/platform.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 SendChunkBytes = qint64{1} << 20;
constexpr int SocketCheckIntervalMs = 5'000;
constexpr int FlushTimeoutMs = 1'000;  ///< maximum time that the destructor spends flushing messages

/// Returns true if the peer process belongs to the current user. This supplements the socket file's permissions.
bool isSameUser(const QLocalSocket& socket) {
    return platform::isPeerSameUser(static_cast<int>(socket.socketDescriptor()));
}

}  // namespace

DaemonServer::DaemonServer(const QString& directory, const trace::EnsembleSettings& settings, BackendHandle& backend,
                           CommandDispatcher& dispatcher, qint64 maxBytes)
    : m_directory(directory),
      m_backend(backend),
      m_dispatcher(dispatcher),
      m_spool(directory, settings, maxBytes),
      m_clockOrigin(backend.backend().clockOrigin()) {
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, &DaemonServer::accept);
    connect(&m_socketCheckTimer, &QTimer::timeout, this, &DaemonServer::restoreSocketFile);
    const Backend* from = &backend.backend();
    connect(from, &Backend::endpointsChanged, this, [this](const QList<ReplicaEndpoint>& endpoints) {
        m_endpoints = {endpoints};
        broadcast(m_endpoints);
    });
    connect(from, &Backend::leaderChanged, this, [this](NodeId leader) {
        m_leader = {leader};
        broadcast(m_leader);
    });
    connect(from, &Backend::readTracingChanged, this, [this](bool on) {
        m_readTracing = {on};
        broadcast(m_readTracing);
    });
    connect(from, &Backend::rateMeasured, this,
            [this](double records, double) { broadcast(daemon_protocol::RecordRate{records}); });
    connect(from, &Backend::usageMeasured, this,
            [this](const QList<ReplicaUsage>& usage) { broadcast(daemon_protocol::UsageReport{usage}); });
    connect(from, &Backend::messageLogged, this,
            [this](const Text& line) { broadcast(daemon_protocol::LogLine{line}); });
    connect(from, &Backend::failed, this,
            [this](const Text& reason) { broadcast(daemon_protocol::ClusterFailed{reason}); });
}

DaemonServer::~DaemonServer() {
    const QDeadlineTimer deadline(FlushTimeoutMs);
    for (const auto& [socket, subscriber] : m_subscribers) {
        socket->disconnect(this);
        while (socket->bytesToWrite() > 0 && !deadline.hasExpired())
            if (!socket->waitForBytesWritten(static_cast<int>(deadline.remainingTime()))) break;
    }
}

Text DaemonServer::listen() {
    if (m_server.isListening()) return {};
    const QString path = daemonSocketPath(m_directory);
    if (path.isEmpty()) return makeText<Phrase::DaemonHasNoDirectory>();
    if (!m_lock) {
        m_lock = std::make_unique<QLockFile>(path + u".lock"_s);
        m_lock->setStaleLockTime(0);
        if (!m_lock->tryLock()) return makeText<Phrase::ClusterAlreadyRunning>(m_directory.toStdString());
    }
    QLocalServer::removeServer(path);  // Removes a stale socket file left by a killed process.
    if (!m_server.listen(path))
        return makeText<Phrase::DaemonSocketError>(path.toStdString(), m_server.errorString().toStdString());
    m_socketCheckTimer.start(SocketCheckIntervalMs);
    return {};
}

void DaemonServer::close() {
    m_socketCheckTimer.stop();
    m_server.close();
}

/// Recreates the socket file if it is missing. The system removes a user's runtime files at logout, and this process
/// may outlive the login session.
void DaemonServer::restoreSocketFile() {
    if (QFileInfo::exists(m_server.fullServerName())) return;
    m_server.close();
    m_lock.reset();
    (void)listen();
}

void DaemonServer::accept() {
    while (QLocalSocket* socket = m_server.nextPendingConnection()) {
        if (!isSameUser(*socket)) {
            socket->deleteLater();
            continue;
        }
        m_subscribers[socket];
        connect(socket, &QLocalSocket::readyRead, this, [this, socket] { readMessages(socket); });
        connect(socket, &QLocalSocket::bytesWritten, this, [this, socket] { sendTrace(socket); });
        // Use a queued connection, because the slot modifies m_subscribers and the signal can be emitted while
        // m_subscribers is being iterated.
        connect(
            socket, &QLocalSocket::disconnected, this,
            [this, socket] {
                m_subscribers.erase(socket);
                socket->deleteLater();
            },
            Qt::QueuedConnection);
        sendHandshake(socket);
    }
}

void DaemonServer::sendHandshake(QLocalSocket* socket) {
    socket->write(daemon_protocol::encode(daemon_protocol::Hello{}));
    if (m_clockOrigin) socket->write(daemon_protocol::encode(daemon_protocol::ClockOrigin{*m_clockOrigin}));
    socket->write(daemon_protocol::encode(m_endpoints));
    socket->write(daemon_protocol::encode(m_leader));
    socket->write(daemon_protocol::encode(m_readTracing));
    sendTrace(socket);
}

void DaemonServer::readMessages(QLocalSocket* socket) {
    const QPointer<QLocalSocket> alive(socket);
    m_subscribers.at(socket).decoder.feed(socket->readAll());
    while (alive && socket->state() == QLocalSocket::ConnectedState) {
        const auto message = m_subscribers.at(socket).decoder.next();
        if (!message) return socket->abort();
        if (!*message) return;
        handleRequestMessage(socket, **message);
    }
}

void DaemonServer::handleRequestMessage(QLocalSocket* socket, const daemon_protocol::Message& message) {
    const QPointer<QLocalSocket> requester(socket);
    const CommandDispatcher::ResponseCallback respond = [requester](bool ok, const Text& text) {
        if (requester) requester->write(daemon_protocol::encode(daemon_protocol::Response{ok, text}));
    };
    if (std::holds_alternative<daemon_protocol::ShutdownRequest>(message)) return emit shutdownRequested();
    if (const auto* tracing = std::get_if<daemon_protocol::ReadTracing>(&message))
        return m_backend.call(&ReadTracingControl::setReadTracing, tracing->isOn);
    const auto* request = std::get_if<daemon_protocol::Request>(&message);
    if (!request) return socket->abort();
    if (request->command.isEmpty()) return m_dispatcher.reportStatus(respond);
    const auto command = command::parse(request->command.toStdString());
    // Call reportStatus() only so that the parse error is sent after the responses to earlier requests.
    if (!command) {
        const Text reason = command.error().message();
        return m_dispatcher.reportStatus([respond, reason](bool, const Text&) { respond(false, reason); });
    }
    m_dispatcher.execute(command.value(), trace::CommandSource::User, respond);
}

void DaemonServer::feed(const trace::Batch& batch) {
    const bool hasData = !batch.records.empty() || !batch.texts.empty() || !batch.txns.empty();
    if (hasData) m_spool.append(batch);
    for (const auto& [socket, subscriber] : m_subscribers) {
        if (hasData) {
            sendTrace(socket);
        } else if (subscriber.sentBytes == m_spool.size() && socket->bytesToWrite() == 0 && subscriber.sentBytes > 0 &&
                   !subscriber.hasLostTrace) {
            socket->write(daemon_protocol::encode(daemon_protocol::TraceChunk{batch.endTime, {}}));
        }
    }
}

void DaemonServer::sendTrace(QLocalSocket* socket) {
    const auto subscriber = m_subscribers.find(socket);
    if (subscriber == m_subscribers.end() || subscriber->second.hasLostTrace) return;
    if (const Text reason = m_spool.unavailableReason(subscriber->second.sentBytes); !reason.empty()) {
        subscriber->second.hasLostTrace = true;
        socket->write(daemon_protocol::encode(daemon_protocol::TraceUnavailable{reason}));
        return;
    }
    while (subscriber->second.sentBytes < m_spool.size() && socket->bytesToWrite() < SendChunkBytes) {
        const QByteArray messages = m_spool.read(subscriber->second.sentBytes, SendChunkBytes);
        if (messages.isEmpty()) return socket->abort();  // the stored trace cannot be read
        subscriber->second.sentBytes += messages.size();
        socket->write(messages);
    }
}

void DaemonServer::broadcast(const daemon_protocol::Message& message) {
    const QByteArray bytes = daemon_protocol::encode(message);
    for (const auto& [socket, subscriber] : m_subscribers)
        socket->write(bytes);
}

}  // namespace qs::app

#include "moc_daemon_server.cpp"
