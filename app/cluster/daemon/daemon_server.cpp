#include "app/cluster/daemon/daemon_server.h"

#include <QDeadlineTimer>

#include "app/backend/local/local_backend.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/platform.h"

namespace qs::cluster {

namespace {

constexpr qint64 SendChunkBytes = qint64{1} << 20;
constexpr qint64 FinalSendBytes = 16 * SendChunkBytes;  ///< how much of the trace is queued when the cluster stops
constexpr int FlushTimeoutMs = 1'000;                   ///< maximum time that the destructor spends flushing messages

/// Returns true if the peer process belongs to the current user. This supplements the socket file's permissions.
bool isSameUser(const QLocalSocket& socket) {
    return platform::isPeerSameUser(static_cast<int>(socket.socketDescriptor()));
}

void sendTo(QLocalSocket* socket, const daemon_protocol::Message& message) {
    socket->write(daemon_protocol::encode(message));
}

}  // namespace

DaemonServer::DaemonServer(const Cluster& cluster, trace::Recording& recording, backend::BackendHandle& backend,
                           backend::CommandDispatcher& dispatcher)
    : m_directory(cluster.directory()),
      m_address(cluster),
      m_backend(backend),
      m_dispatcher(dispatcher),
      m_recording(recording),
      m_clockOrigin(backend.backend().clockOrigin().value_or(VirtualTime())) {
    connect(&m_server, &QLocalServer::newConnection, this, &DaemonServer::accept);
    forwardSignals(&backend.backend());
}

void DaemonServer::forwardSignals(const backend::Backend* from) {
    // A new built-in client can have the name of one that an earlier run has removed.
    connect(from, &backend::Backend::commandFinished, this, [this](const trace::CommandPtr&, bool, const Text& text) {
        if (text.phrase == Phrase::ClientStarted) m_requestCounts.erase(text.parts.front().english);
    });

    // A client that subscribes later needs the latest value of these three.
    connect(from, &backend::Backend::endpointsChanged, this, [this](const QList<ReplicaEndpoint>& endpoints) {
        // A window that opens while a server is down still needs its port for the connect string.
        m_endpoints = {withLastKnownPorts(endpoints, m_endpoints.endpoints)};
        broadcast(m_endpoints);
    });
    connect(from, &backend::Backend::leaderChanged, this, [this](NodeId leader) {
        m_leader = {leader};
        broadcast(m_leader);
    });
    connect(&from->serverSignals, &backend::ServerSignals::readTracingChanged, this, [this](bool on) {
        m_readTracing = {on};
        broadcast(m_readTracing);
    });

    connect(from, &backend::Backend::rateMeasured, this,
            [this](double records) { broadcast(daemon_protocol::RecordRate{records}); });
    connect(&from->serverSignals, &backend::ServerSignals::usageMeasured, this,
            [this](const QList<ReplicaUsage>& usage) { broadcast(daemon_protocol::UsageReport{usage}); });
    connect(from, &backend::Backend::messageLogged, this,
            [this](const Text& line) { broadcast(daemon_protocol::LogLine{line}); });

    // These signals answer the request of one client.
    connect(&from->serverSignals, &backend::ServerSignals::clientResponseReceived, this,
            [this](const client::ResponseWithClientName& r) {
                const daemon_protocol::ClientResponse message{
                    r.client,    r.requestNumber, r.error, r.connectionLoss,
                    r.withdrawn, r.path,          r.data,  client::formatResponse(r)};
                broadcast(message);

                const auto waiting = m_requesters.extract({r.client, r.requestNumber});
                if (waiting && waiting.mapped()) sendTo(waiting.mapped(), message);
            });
    connect(&from->serverSignals, &backend::ServerSignals::serversReported, this, [this](ServersReport report) {
        report.historyProblem = m_historyProblem;
        report.tracesReads = m_readTracing.isOn;
        if (const auto socket = m_reportRequesters.dequeue()) sendTo(socket, report);
    });
    connect(&from->serverSignals, &backend::ServerSignals::serverPaused, this, [this](NodeId server, VirtualTime time) {
        if (m_triggerOwner) sendTo(m_triggerOwner, daemon_protocol::ServerPaused{server, time});
    });
}

DaemonServer::~DaemonServer() {
    const QDeadlineTimer deadline(FlushTimeoutMs);
    for (const auto& [socket, client] : m_clients) {
        socket->disconnect(this);
        while (socket->bytesToWrite() > 0 && !deadline.hasExpired())
            if (!socket->waitForBytesWritten(static_cast<int>(deadline.remainingTime()))) break;
    }
}

Result<void> DaemonServer::listen() {
    if (m_server.isListening()) return {};
    if (!m_address.isValid()) return Error{{}, makeText<Phrase::DaemonHasNoDirectory>()};

    QLocalServer::removeServer(m_address.path());  // Removes a stale socket file left by a killed process.
    if (m_server.listen(m_address.path())) return {};
    return Error{{},
                 makeText<Phrase::DaemonSocketError>(m_directory.toStdString(), m_server.errorString().toStdString())};
}

void DaemonServer::accept() {
    while (QLocalSocket* socket = m_server.nextPendingConnection()) {
        if (!isSameUser(*socket)) {
            socket->deleteLater();
            continue;
        }

        m_clients.try_emplace(socket);
        connect(socket, &QLocalSocket::readyRead, this, [this, socket] { readMessages(socket); });
        connect(socket, &QLocalSocket::bytesWritten, this, [this, socket] { sendTrace(socket, SendChunkBytes); });
        // Use a queued connection, because the slot modifies m_clients and the signal can be emitted while
        // m_clients is being iterated.
        connect(
            socket, &QLocalSocket::disconnected, this, [this, socket] { remove(socket); }, Qt::QueuedConnection);
        sendTo(socket, daemon_protocol::Hello{});
    }
}

void DaemonServer::remove(QLocalSocket* socket) {
    const auto client = m_clients.extract(socket);
    if (client && client.mapped().run != 0) m_dispatcher.call(&backend::RunControl::endRun, client.mapped().run);
    socket->deleteLater();

    if (m_triggerOwner != socket) return;
    m_triggerOwner = nullptr;  // Nobody else would resume a paused server.
    m_dispatcher.call(&backend::TriggerControl::setTrigger, {});
}

void DaemonServer::subscribe(QLocalSocket* socket, const daemon_protocol::Subscribe& request) {
    const bool isOnlyInMemory = m_recording.diskBytes() == 0 || !m_historyProblem.isEmpty();
    const std::size_t first =
        request.wantsHistory && isOnlyInMemory ? m_recording.firstSegment() : m_recording.lastSegment();
    m_clients.at(socket).trace.emplace(m_recording, first, trace::Compression::None);

    const QByteArray header = QByteArray::fromStdString(trace::encodeRecordingHeader(m_recording.header()));
    sendTo(socket, daemon_protocol::TraceStart{m_clockOrigin, header});
    sendTo(socket, m_endpoints);
    sendTo(socket, m_leader);
    sendTo(socket, m_readTracing);
    sendTrace(socket, SendChunkBytes);
}

void DaemonServer::readMessages(QLocalSocket* socket) {
    const QPointer<QLocalSocket> alive(socket);
    m_clients.at(socket).decoder.feed(socket->readAll().toStdString());
    while (alive && socket->state() == QLocalSocket::ConnectedState) {
        const auto message = m_clients.at(socket).decoder.next();
        if (!message) return socket->abort();
        if (!*message) return;
        handleRequestMessage(socket, **message);
    }
}

void DaemonServer::handleRequestMessage(QLocalSocket* socket, const daemon_protocol::Message& message) {
    const QPointer<QLocalSocket> requester(socket);
    const ResponseCallback respond = [requester](bool ok, const Text& text) {
        if (requester) sendTo(requester, daemon_protocol::Response{ok, text});
    };

    using namespace daemon_protocol;
    std::visit(
        overload{
            [&](const Subscribe& m) { subscribe(socket, m); },
            [&](const Request& m) { execute(socket, m.command, respond); },
            [&](const ReadTracing& m) { m_backend.call(&backend::ReadTracingControl::setReadTracing, m.isOn); },
            [&](const ResumeServer& m) { m_backend.call(&backend::TriggerControl::resumeServer, m.server); },
            [&](const backend::RunScope& m) {
                m_clients.at(socket).run = m.program.run;
                m_dispatcher.call(&backend::RunControl::beginRun, m, respond);
            },
            [&](const AwaitServers&) { m_dispatcher.awaitServers(respond); },
            [&](const EndRun&) { m_dispatcher.call(&backend::RunControl::endRun, m_clients.at(socket).run, respond); },
            [&](const ReportRequest&) {
                m_reportRequesters.enqueue(socket);
                m_backend.call(&backend::ServerControl::reportServers);
            },
            [&](const control::SetTrigger& m) {
                if (m_triggerOwner && m_triggerOwner != socket)
                    return refuse("another run has armed a trigger in this cluster", respond);
                m_triggerOwner = m.events.empty() ? nullptr : socket;
                m_dispatcher.call(&backend::TriggerControl::setTrigger, m, respond);
            },
            [&](const auto&) { socket->abort(); },
        },
        message);
}

void DaemonServer::execute(QLocalSocket* socket, const QString& command, const ResponseCallback& respond) {
    if (command.isEmpty()) return m_dispatcher.reportStatus(respond);
    const auto parsed = command::parse(command.toStdString());
    if (!parsed) return refuse(parsed.error().message(), respond);

    const auto* request = std::get_if<command::ClientRequest>(&*parsed);
    if (!request) {
        const qint64 run = m_clients.at(socket).run;
        if (run != 0) return m_dispatcher.call(&backend::LocalBackend::executeInRun, {run, *parsed}, respond);
        return m_dispatcher.execute(*parsed, trace::CommandSource::User, respond);
    }

    // A subscriber receives all client responses anyway. Any other requester is remembered until its response arrives.
    const QPointer<QLocalSocket> requester(m_clients.at(socket).trace ? nullptr : socket);

    // Counting the accepted requests of a built-in client yields the number that the response will have.
    m_dispatcher.execute(
        *parsed, trace::CommandSource::User,
        [self = QPointer(this), requester, respond, client = request->client](bool ok, const Text& text) {
            if (ok && self) self->m_requesters[{client, ++self->m_requestCounts[client]}] = requester;
            respond(ok, text);
        });
}

void DaemonServer::refuse(const Text& reason, const ResponseCallback& respond) {
    // The dispatcher responds in order, so a status request holds the place of the error.
    m_dispatcher.reportStatus([respond, reason](bool, const Text&) { respond(false, reason); });
}

void DaemonServer::publishTrace() {
    for (const auto& [socket, client] : m_clients)
        sendTrace(socket, SendChunkBytes);
}

/// The last records explain why the cluster has stopped, so they are sent first.
void DaemonServer::announceStop(const Text& reason) {
    for (const auto& [socket, client] : m_clients)
        sendTrace(socket, FinalSendBytes);
    broadcast(daemon_protocol::ClusterFailed{reason}, /*toSubscribersOnly=*/false);
}

void DaemonServer::sendTrace(QLocalSocket* socket, qint64 maxQueuedBytes) {
    auto* client = findValue(m_clients, socket);
    if (!client) return;

    auto& reader = client->trace;
    while (reader && socket->bytesToWrite() < maxQueuedBytes) {
        const auto block = reader->next();
        if (!block) {
            reader.reset();
            return sendTo(socket, daemon_protocol::ClusterFailed{block.error().message()});
        }
        if (block->empty()) return;

        sendTo(socket, daemon_protocol::TraceBlock{QByteArray::fromStdString(*block)});
    }
}

void DaemonServer::broadcast(const daemon_protocol::Message& message, bool toSubscribersOnly) {
    const QByteArray bytes = daemon_protocol::encode(message);
    for (const auto& [socket, client] : m_clients)
        if (client.trace || !toSubscribersOnly) socket->write(bytes);
}

}  // namespace qs::cluster

#include "moc_daemon_server.cpp"
