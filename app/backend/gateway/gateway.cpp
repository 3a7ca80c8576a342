#include "app/backend/gateway/gateway.h"

#include <sys/socket.h>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

#include <algorithm>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/socket_owner.h"

namespace qs::backend {

namespace {

constexpr qint64 ReadBuffer = 256 << 10;
constexpr qint64 ReadChunk = 64 << 10;
constexpr qint64 MaxUnsentBytes = 1 << 20;  ///< with more unsent output than this, a client's requests are deferred
constexpr int LingerMs = 5'000;             ///< a closing socket may take this long to drain
constexpr WallMs ReopenMs = 500;
constexpr WallMs StallMs = 500;  ///< a longer gap between ticks means that this process was suspended

/// Makes the socket send a reset when it closes, as the kernel does when a process dies with unread input.
void resetOnClose(const QTcpSocket& socket) {
    const linger noLinger{.l_onoff = 1, .l_linger = 0};
    ::setsockopt(static_cast<int>(socket.socketDescriptor()), SOL_SOCKET, SO_LINGER, &noLinger, sizeof noLinger);
}

}  // namespace

Gateway::Gateway(int replicas, const QHostAddress& address, QObject* parent)
    : QObject(parent), m_address(address), m_ports(static_cast<std::size_t>(replicas)) {
    m_clock.start();
}

Gateway::~Gateway() {
    for (auto& [id, client] : m_clients) {
        if (client.socket) client.socket->disconnect(this);
    }
}

net::PortBlockResult Gateway::listen(quint16 first, BusyPortPolicy busyPortPolicy) {
    net::PortBlockResult out;
    out.busyPort = openBlock(first);
    if (out.busyPort == 0) {
        out.firstPort = first;
    } else {
        out.nextFreePort = net::findFreePortBlock(out.busyPort + 1, replicaCount());
        const bool canFallBack = busyPortPolicy == BusyPortPolicy::NextBlock && out.nextFreePort != 0;
        if (canFallBack && openBlock(out.nextFreePort) == 0) out.firstPort = out.nextFreePort;
    }

    emit endpointsChanged(endpoints());
    return out;
}

bool Gateway::listenOnFreePorts() {
    m_reservation.emplace();
    for (std::size_t i = 0; i < m_ports.size(); ++i)
        if (const quint16 port = m_reservation->reserveFreePort(); port == 0 || !openPort(i, port)) return false;

    emit endpointsChanged(endpoints());
    return true;
}

bool Gateway::openPort(std::size_t index, int number) {
    Port& port = m_ports[index];
    port.number = static_cast<quint16>(number);
    port.server = std::make_unique<QTcpServer>();
    connect(port.server.get(), &QTcpServer::newConnection, this, [this, node = nodeAt(index)] { accept(node); });
    return port.server->listen(m_address, port.number);
}

quint16 Gateway::openBlock(quint16 first) {
    for (std::size_t i = 0; i < m_ports.size(); ++i) {
        if (openPort(i, first + static_cast<int>(i))) continue;

        for (Port& opened : m_ports)
            opened.server.reset();
        return m_ports[i].number;
    }
    return 0;
}

void Gateway::addReplica() {
    const bool isListening = m_ports.back().server != nullptr;
    const int number = m_reservation ? m_reservation->reserveFreePort() : m_ports.back().number + 1;

    m_ports.emplace_back();
    if (isListening && number <= MaxPort) openPort(m_ports.size() - 1, number);
    emit endpointsChanged(endpoints());
}

void Gateway::removeReplica(NodeId node) {
    if (std::exchange(portOf(node).isRemoved, true)) return;
    setNodeState(node, NodeState::Crashed);
    emit endpointsChanged(endpoints());
}

void Gateway::reopenPorts() {
    const WallMs now = m_clock.elapsed();
    if (now - m_lastReopen < ReopenMs) return;
    m_lastReopen = now;

    bool hasReopened = false;
    for (Port& port : m_ports) {
        if (!port.server || !port.isAlive()) continue;
        if (port.server->isListening()) {
            // QTcpServer stops accepting connections when the process runs out of file descriptors.
            port.server->resumeAccepting();
        } else if (port.server->listen(m_address, port.number)) {
            hasReopened = true;
        }
    }
    if (hasReopened) emit endpointsChanged(endpoints());
}

void Gateway::closeAll() {
    for (Port& port : m_ports)
        port.server.reset();

    for (auto& [id, client] : m_clients) {
        client.logic.abort({});
        flushClient(client);
    }
    removeClosedClients();

    m_clientsChanged = false;
    emit endpointsChanged(endpoints());
    emit clientsChanged({});
}

QList<ReplicaEndpoint> Gateway::endpoints() const {
    QList<ReplicaEndpoint> out;
    for (std::size_t i = 0; i < m_ports.size(); ++i) {
        const Port& port = m_ports[i];
        const bool open = port.server && port.server->isListening();
        if (!port.isRemoved) out.append(ReplicaEndpoint{nodeAt(i), open ? port.number : quint16{0}});
    }
    return out;
}

QList<ExternalClient> Gateway::clients() const {
    QList<ExternalClient> out;
    for (const auto& [id, client] : m_clients) {
        if (client.socket) out.append(ExternalClient{id, client.logic.node(), client.address});
    }
    return out;
}

net::PeerProgram Gateway::programOf(ConnectionId connection) {
    auto* found = findValue(m_clients, connection);
    if (!found || !found->socket) return {};

    const QTcpSocket& socket = *found->socket;
    return m_programFinder.find(socket.peerAddress().toString().toStdString(), socket.peerPort(), socket.localPort());
}

int Gateway::pendingConnectionCount() const {
    return static_cast<int>(
        std::ranges::count_if(m_clients, [](const auto& each) { return each.second.logic.hasCommands(); }));
}

int Gateway::countAt(NodeId node) const {
    return static_cast<int>(std::ranges::count_if(
        m_clients, [node](const auto& each) { return each.second.socket && each.second.logic.node() == node; }));
}

void Gateway::setNodeState(NodeId node, NodeState state) {
    Port& port = portOf(node);
    if (port.state == state) return;

    const bool wasAlive = port.isAlive();
    const bool wasPoweredOff = port.state == NodeState::PoweredOff;
    port.state = state;
    const bool hasRestarted = !wasAlive && port.isAlive();
    const bool hasDied = wasAlive && !port.isAlive();
    if (!port.server) return;

    if (hasDied) port.server->close();
    for (auto& [id, client] : m_clients) {
        if (client.logic.node() != node) continue;
        if (hasDied && state == NodeState::Crashed) client.logic.abort({});
        if (wasPoweredOff) client.logic.onSocketClosed();
        client.logic.setFrozen(port.isSilent() || client.isIsolated);
        flushClient(client);
    }

    if (hasRestarted && !port.server->listen(m_address, port.number))
        emit messageLogged(makeText<Phrase::PortTaken>(port.number, node));
    if (hasDied || hasRestarted) emit endpointsChanged(endpoints());
    emitPendingSignals();
}

void Gateway::accept(NodeId node) {
    Port& port = portOf(node);
    while (QTcpSocket* socket = port.server->nextPendingConnection()) {
        socket->setParent(this);
        const QString address =
            QStringLiteral("%1:%2").arg(socket->peerAddress().toString(), QString::number(socket->peerPort()));
        if (countAt(node) >= MaxClientsPerReplica) {
            emit messageLogged(makeText<Phrase::ConnectionRefused>(address.toStdString(), node, MaxClientsPerReplica));
            socket->abort();
            socket->deleteLater();
            continue;
        }

        const ConnectionId id{m_nextConnection};
        m_nextConnection += 2;
        socket->setReadBufferSize(ReadBuffer);
        socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        ExternalConnection logic(id, node, m_clock.elapsed(), m_sessionSecret);
        const platform::SocketOwner owner = platform::ownerOfAcceptedPeer(static_cast<int>(socket->socketDescriptor()));
        if (owner != platform::SocketOwner::CurrentUser) logic.denyPathListings();
        Client& client = m_clients.emplace(id, Client{std::move(logic), socket, address}).first->second;
        client.logic.setFrozen(port.isSilent());

        connect(socket, &QTcpSocket::readyRead, this, [this, id] { read(id, /*isDisconnected=*/false); });
        // Use a queued connection, because a failed write emits this signal from inside flushClient().
        connect(
            socket, &QTcpSocket::disconnected, this, [this, id] { read(id, /*isDisconnected=*/true); },
            Qt::QueuedConnection);
        m_clientsChanged = true;
    }
}

void Gateway::read(ConnectionId id, bool isDisconnected) {
    auto* found = findValue(m_clients, id);
    if (!found || !found->socket) return;

    Client& client = *found;
    readFrom(client);
    if (isDisconnected) client.logic.onSocketClosed();
    flushClient(client);
    emitPendingSignals();
}

void Gateway::readFrom(Client& client) {
    while (client.socket->bytesAvailable() > 0 && client.logic.wantsInput() && !client.logic.isFinished()) {
        const QByteArray bytes = client.socket->read(ReadChunk);
        client.logic.onClientBytes(toStringView(bytes), m_clock.elapsed());
    }
}

void Gateway::flushClient(Client& client) {
    if (!client.socket) return;

    const std::string bytes = client.logic.takeOutput();
    if (!bytes.empty()) {
        client.socket->write(bytes.data(), static_cast<qint64>(bytes.size()));
        client.socket->flush();
    }
    client.logic.setOutputFull(client.socket->bytesToWrite() > MaxUnsentBytes);

    if (!client.logic.isFinished()) return;
    if (const Text& reason = client.logic.closeReason(); !reason.empty())
        emit messageLogged(
            makeText<Phrase::ConnectionEnded>(client.address.toStdString(), client.logic.node(), reason));
    closeSocket(client);
}

void Gateway::closeSocket(Client& client) {
    QTcpSocket* socket = std::exchange(client.socket, nullptr);
    socket->disconnect(this);
    m_clientsChanged = true;

    if (client.logic.isAbortiveClose() || socket->state() != QAbstractSocket::ConnectedState) {
        resetOnClose(*socket);
        socket->abort();
        socket->deleteLater();
        return;
    }

    connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
    QTimer::singleShot(LingerMs, socket, &QAbstractSocket::abort);
    socket->disconnectFromHost();
}

void Gateway::applyIsolation(const std::function<bool(ConnectionId)>& isIsolated) {
    bool changed = false;
    for (auto& [id, client] : m_clients) {
        const bool wasIsolated = std::exchange(client.isIsolated, isIsolated(id));
        if (client.isIsolated == wasIsolated) continue;

        client.logic.setFrozen(portOf(client.logic.node()).isSilent() || client.isIsolated);
        flushClient(client);
        changed = true;
    }
    if (changed) emitPendingSignals();
}

void Gateway::reserveConnectionIds(ConnectionId upTo) {
    m_nextConnection = std::max(m_nextConnection, (upTo.value + 1) | 1U);  // the first odd ID after `upTo`
}

void Gateway::deliver(const std::vector<simulator::ExternalClientOutput>& outputs, VirtualTime virtualNow) {
    for (const simulator::ExternalClientOutput& output : outputs) {
        auto* found = findValue(m_clients, output.connection);
        if (!found) continue;
        Client& client = *found;
        client.logic.onReplicaBytes(output.bytes, output.isConnectionClosed, m_clock.elapsed(), virtualNow);
        flushClient(client);
    }
    removeClosedClients();
}

std::vector<ExternalCommand> Gateway::takeCommands() {
    std::vector<ExternalCommand> out;
    for (auto& [id, client] : m_clients) {
        if (!client.logic.hasCommands()) continue;
        for (ExternalCommand& each : client.logic.takeCommands())
            out.push_back(std::move(each));
    }
    removeClosedClients();
    return out;
}

void Gateway::rejectConnection(ConnectionId connection, const Text& reason) {
    auto* found = findValue(m_clients, connection);
    if (!found) return;
    found->logic.abort(reason);
    flushClient(*found);
    removeClosedClients();
}

bool Gateway::abortConnection(ConnectionId connection) {
    auto* found = findValue(m_clients, connection);
    if (!found || !found->socket) return false;

    resetOnClose(*found->socket);
    found->socket->abort();
    return true;
}

void Gateway::tick(VirtualTime virtualNow) {
    const WallMs now = m_clock.elapsed();
    const WallMs gap = now - std::exchange(m_lastTick, now);
    reopenPorts();

    for (auto& [id, client] : m_clients) {
        if (gap > StallMs) client.logic.extendTimeout(gap);
        if (client.socket) {
            client.logic.setOutputFull(client.socket->bytesToWrite() > MaxUnsentBytes);
            readFrom(client);
        }
        client.logic.tick(now, virtualNow);
        flushClient(client);
    }
    emitPendingSignals();
}

VirtualTime Gateway::nextPingAt() const {
    VirtualTime next = VirtualTime::never();
    for (const auto& [id, client] : m_clients)
        next = std::min(next, client.logic.nextPingAt());
    return next;
}

void Gateway::removeClosedClients() {
    std::erase_if(m_clients, [](const auto& each) { return !each.second.socket && !each.second.logic.hasCommands(); });
}

/// Emits any pending signals. A slot may reenter the gateway and modify the connections, so callers must not access a
/// connection after this call.
void Gateway::emitPendingSignals() {
    removeClosedClients();
    if (std::exchange(m_clientsChanged, false)) emit clientsChanged(clients());
    if (pendingConnectionCount() > 0) emit commandsAvailable();
}

}  // namespace qs::backend

#include "moc_gateway.cpp"
