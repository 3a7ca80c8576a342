#include "app/backend/daemon/daemon_server.h"

#include <sys/socket.h>
#include <unistd.h>

#include <QDeadlineTimer>
#include <QFileInfo>
#include <QPointer>

#include "engine/base/phrases.h"

#include "app/backend/daemon/daemon_socket.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 SentAtOnce = qint64{1} << 20;
constexpr int LookMs = 5'000;
constexpr int FarewellMs = 1'000;  ///< longest time that the destructor spends on sending the last messages

/// True: the process at the other end belongs to this user. Checked in addition to the rights of the socket file.
bool isOurs(const QLocalSocket& socket) {
    ucred peer{};
    socklen_t size = sizeof peer;
    const auto fd = static_cast<int>(socket.socketDescriptor());
    return ::getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.uid == ::getuid();
}

}  // namespace

DaemonServer::DaemonServer(const QString& folder, const trace::EnsembleSettings& setting, BackendHandle& ensemble,
                           CommandDispatcher& dispatcher, qint64 maxBytes)
    : m_folder(folder), m_dispatcher(dispatcher), m_spool(folder, setting, maxBytes) {
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, &DaemonServer::accept);
    connect(&m_looking, &QTimer::timeout, this, &DaemonServer::listenAgain);
    const Backend* from = &ensemble.backend();
    connect(from, &Backend::endpointsChanged, this, [this](const QList<Endpoint>& endpoints) {
        m_endpoints = {endpoints};
        tellAll(m_endpoints);
    });
    connect(from, &Backend::leaderChanged, this, [this](NodeId leader) {
        m_leader = {leader};
        tellAll(m_leader);
    });
    connect(from, &Backend::rateMeasured, this,
            [this](double records, double) { tellAll(daemon_protocol::Rate{records}); });
    connect(from, &Backend::usageMeasured, this,
            [this](const QList<ReplicaUsage>& usage) { tellAll(daemon_protocol::Usage{usage}); });
    connect(from, &Backend::logged, this, [this](const Text& line) { tellAll(daemon_protocol::Line{line}); });
    connect(from, &Backend::failed, this, [this](const Text& why) { tellAll(daemon_protocol::Over{why}); });
}

DaemonServer::~DaemonServer() {
    const QDeadlineTimer enough(FarewellMs);
    for (const auto& [socket, window] : m_windows) {
        socket->disconnect(this);
        while (socket->bytesToWrite() > 0 && !enough.hasExpired())
            if (!socket->waitForBytesWritten(static_cast<int>(enough.remainingTime()))) break;
    }
}

Text DaemonServer::listen() {
    if (m_server.isListening()) return {};
    const QString path = daemonSocketPath(m_folder);
    if (path.isEmpty()) return makeText<Phrase::DaemonHasNoDirectory>();
    if (!m_lock) {
        m_lock = std::make_unique<QLockFile>(path + u".lock"_s);
        m_lock->setStaleLockTime(0);
        if (!m_lock->tryLock()) return makeText<Phrase::ClusterAlreadyRunning>(m_folder.toStdString());
    }
    QLocalServer::removeServer(path);  // the socket file of a process that was killed
    if (!m_server.listen(path))
        return makeText<Phrase::DaemonSocketError>(path.toStdString(), m_server.errorString().toStdString());
    m_looking.start(LookMs);
    return {};
}

void DaemonServer::close() {
    m_looking.stop();
    m_server.close();
}

/// Creates the socket file anew if it is gone: the system removes a user's runtime files at logout, while this process
/// may go on.
void DaemonServer::listenAgain() {
    if (QFileInfo::exists(m_server.fullServerName())) return;
    m_server.close();
    m_lock.reset();
    (void)listen();
}

void DaemonServer::accept() {
    while (QLocalSocket* socket = m_server.nextPendingConnection()) {
        if (!isOurs(*socket)) {
            socket->deleteLater();
            continue;
        }
        m_windows[socket];
        connect(socket, &QLocalSocket::readyRead, this, [this, socket] { hear(socket); });
        connect(socket, &QLocalSocket::bytesWritten, this, [this, socket] { pump(socket); });
        // Queued: a write in a loop over m_windows may emit this signal, and the slot changes m_windows.
        connect(
            socket, &QLocalSocket::disconnected, this,
            [this, socket] {
                m_windows.erase(socket);
                socket->deleteLater();
            },
            Qt::QueuedConnection);
        greet(socket);
    }
}

void DaemonServer::greet(QLocalSocket* socket) {
    socket->write(daemon_protocol::encode(daemon_protocol::Hello{}));
    socket->write(daemon_protocol::encode(m_endpoints));
    socket->write(daemon_protocol::encode(m_leader));
    if (m_spool.problem().empty()) return pump(socket);
    socket->write(daemon_protocol::encode(daemon_protocol::Unseen{m_spool.problem()}));
}

void DaemonServer::hear(QLocalSocket* socket) {
    const QPointer<QLocalSocket> alive(socket);
    m_windows.at(socket).said.feed(socket->readAll());
    while (alive && socket->state() == QLocalSocket::ConnectedState) {
        const auto message = m_windows.at(socket).said.next();
        if (!message) return socket->abort();
        if (!*message) return;
        obey(socket, **message);
    }
}

void DaemonServer::obey(QLocalSocket* socket, const daemon_protocol::Message& message) {
    const QPointer<QLocalSocket> asker(socket);
    const CommandDispatcher::ResponseCallback respond = [asker](bool ok, const Text& text) {
        if (asker) asker->write(daemon_protocol::encode(daemon_protocol::Response{ok, text}));
    };
    if (std::holds_alternative<daemon_protocol::End>(message)) return emit shutdownRequested();
    const auto* request = std::get_if<daemon_protocol::Request>(&message);
    if (!request) return socket->abort();
    if (request->command.isEmpty()) return m_dispatcher.reportStatus(respond);
    const auto command = command::parse(request->command.toStdString());
    if (!command) {  // reportStatus() keeps this answer behind those to earlier questions
        const Text why = command.error().message();
        return m_dispatcher.reportStatus([respond, why](bool, const Text&) { respond(false, why); });
    }
    m_dispatcher.execute(command.value(), trace::CommandSource::User, respond);
}

void DaemonServer::feed(const trace::Batch& batch) {
    const bool wasWell = m_spool.problem().empty();
    const bool isNews = !batch.records.empty() || !batch.texts.empty() || !batch.txns.empty();
    if (isNews && !m_spool.append(batch) && wasWell) tellAll(daemon_protocol::Unseen{m_spool.problem()});
    if (!m_spool.problem().empty()) return;
    for (const auto& [socket, window] : m_windows) {
        if (isNews) {
            pump(socket);
        } else if (window.at == m_spool.size() && socket->bytesToWrite() == 0 && window.at > 0) {
            socket->write(daemon_protocol::encode(daemon_protocol::Trace{batch.endTime, {}}));
        }
    }
}

void DaemonServer::pump(QLocalSocket* socket) {
    const auto window = m_windows.find(socket);
    if (window == m_windows.end()) return;
    while (window->second.at < m_spool.size() && socket->bytesToWrite() < SentAtOnce) {
        const QByteArray messages = m_spool.read(window->second.at, SentAtOnce);
        if (messages.isEmpty()) return socket->abort();  // the stored trace cannot be read
        window->second.at += messages.size();
        socket->write(messages);
    }
}

void DaemonServer::tellAll(const daemon_protocol::Message& message) {
    const QByteArray bytes = daemon_protocol::encode(message);
    for (const auto& [socket, window] : m_windows)
        socket->write(bytes);
}

}  // namespace qs::app

#include "moc_daemon_server.cpp"
