#include "app/common/net/client_socket.h"

#include <algorithm>
#include <chrono>

#include "app/common/monotonic_clock.h"
#include "engine/base/overload.h"

namespace qs::net {

ClientSocket::ClientSocket(client::ClientConfig config, AddressLookup addressOf, const QHostAddress& from,
                           QObject* parent)
    : QObject(parent), m_machine(std::move(config)), m_addressOf(std::move(addressOf)), m_from(from) {
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] { handleInput(0, client::TimerFired{}); });
}

void ClientSocket::start() {
    client::Effects effects;
    m_machine.start(monotonicNow(), effects);
    applyEffects(effects);
}

void ClientSocket::step(const client::Input& input) {
    client::Effects effects;
    m_machine.step(input, monotonicNow(), effects);
    applyEffects(effects);
}

bool ClientSocket::isConnected() const {
    return m_socket && m_socket->state() == QAbstractSocket::ConnectedState;
}

void ClientSocket::breakConnection() {
    m_socket->abort();
}

void ClientSocket::waitForClose(const QDeadlineTimer& deadline) {
    while (!m_machine.isClosed() && m_socket && !deadline.hasExpired())
        if (!m_socket->waitForReadyRead(static_cast<int>(deadline.remainingTime()))) return;
}

void ClientSocket::processBacklog() {
    for (auto& [generation, input] : std::exchange(m_backlog, {}))
        handleInput(generation, std::move(input));
}

void ClientSocket::kill() {
    m_state = trace::ClientProcessState::Dead;
    m_backlog.clear();
    m_timer.stop();
    dropSocket();
}

/// Handles an input from the connection with this generation, or from the timer if `generation` is 0.
void ClientSocket::handleInput(int generation, client::Input input) {
    if (m_state == trace::ClientProcessState::Frozen) {
        m_backlog.emplace_back(generation, std::move(input));
        return;
    }

    const bool isFromEarlierConnection = generation != 0 && (generation != m_generation || !m_socket);
    if (isFromEarlierConnection) return;

    if (std::holds_alternative<client::Disconnected>(input)) dropSocket();
    step(input);
}

void ClientSocket::applyEffects(const client::Effects& effects) {
    for (const client::Effect& effect : effects) {
        std::visit(overload{
                       [&](const client::Dial& e) { connectTo(e.server); },
                       [&](const client::SendBytes& e) {
                           if (m_socket) m_socket->write(e.bytes.data(), static_cast<qint64>(e.bytes.size()));
                       },
                       [&](const client::Close&) { closeGracefully(); },
                       [&](const client::SetTimer& e) { armTimer(e.due); },
                       [](const OneOf<client::Response, client::WatchEvent, client::SessionEstablished,
                                      client::SessionExpired> auto&) {},
                   },
                   effect);
    }

    emit inputProcessed(effects);
}

void ClientSocket::connectTo(NodeId server) {
    dropSocket();
    QTcpSocket* socket = makeSocket(m_tls, this);
    m_socket = socket;
    const int generation = ++m_generation;

    connect(socket, &QTcpSocket::readyRead, this, [this, generation, socket] {
        handleInput(generation, client::BytesReceived{socket->readAll().toStdString()});
    });
    // Use a queued connection, because the socket's state may change while the client is handling another input.
    connect(
        socket, &QTcpSocket::stateChanged, this,
        [this, generation, socket, server](QAbstractSocket::SocketState state) {
            if (state != QAbstractSocket::UnconnectedState) return;
            if (socket == m_socket) emit connectionLost(server, socket->error(), socket->errorString());
            handleInput(generation, client::Disconnected{});
        },
        Qt::QueuedConnection);

    if (m_from.isNull() || socket->bind(m_from)) emit aboutToConnect(server, socket->localPort());
    connectSocket(*socket, m_addressOf(server), [this, generation] { handleInput(generation, client::Connected{}); });
}

/// Closes the connection once all written output has been sent, and ignores further input.
void ClientSocket::closeGracefully() {
    if (!m_socket) return;

    QTcpSocket* socket = std::exchange(m_socket, nullptr);
    socket->disconnect(this);
    connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
    socket->disconnectFromHost();
    if (socket->state() == QAbstractSocket::UnconnectedState) socket->deleteLater();
}

void ClientSocket::dropSocket() {
    if (!m_socket) return;

    QTcpSocket* socket = std::exchange(m_socket, nullptr);
    socket->disconnect(this);
    socket->abort();
    socket->deleteLater();
}

void ClientSocket::armTimer(VirtualTime due) {
    if (due == VirtualTime::never()) return m_timer.stop();

    const std::int64_t us = std::max<std::int64_t>(0, (due - monotonicNow()).us);
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(std::chrono::microseconds(us)));
}

}  // namespace qs::net

#include "moc_client_socket.cpp"
