#include "app/backend/net/client_socket.h"

#include <algorithm>
#include <chrono>

#include "engine/base/overload.h"

namespace qs::app {

VirtualTime monotonicNow() {
    const auto since = std::chrono::steady_clock::now().time_since_epoch();
    return VirtualTime{std::chrono::duration_cast<std::chrono::microseconds>(since).count()};
}

ClientSocket::ClientSocket(client::ClientConfig config, AddressLookup addressOf, const QHostAddress& from,
                           QObject* parent)
    : QObject(parent), m_machine(std::move(config)), m_addressOf(std::move(addressOf)), m_from(from) {
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] { hear(0, client::TimerFired{}); });
}

void ClientSocket::start() {
    client::Effects effects;
    m_machine.start(monotonicNow(), effects);
    carryOut(effects);
}

void ClientSocket::step(const client::Input& input) {
    client::Effects effects;
    m_machine.step(input, monotonicNow(), effects);
    carryOut(effects);
}

bool ClientSocket::connected() const {
    return m_socket && m_socket->state() == QAbstractSocket::ConnectedState;
}

void ClientSocket::breakConnection() {
    m_socket->abort();
}

void ClientSocket::waitForClose(const QDeadlineTimer& enough) {
    while (!m_machine.closed() && m_socket && !enough.hasExpired())
        if (!m_socket->waitForReadyRead(static_cast<int>(enough.remainingTime()))) return;
}

void ClientSocket::catchUp() {
    for (auto& [link, input] : std::exchange(m_backlog, {}))
        hear(link, std::move(input));
}

void ClientSocket::kill() {
    m_state = trace::ClientProcessState::Dead;
    m_backlog.clear();
    m_timer.stop();
    letGo();
}

/// Takes in an input of the connection with that number; 0: of the timer.
void ClientSocket::hear(int link, client::Input input) {
    if (m_state == trace::ClientProcessState::Frozen) {
        m_backlog.emplace_back(link, std::move(input));
        return;
    }
    if (link != 0 && (link != m_links || !m_socket)) return;  // the client has left this connection
    if (std::holds_alternative<client::Disconnected>(input)) letGo();
    step(input);
}

void ClientSocket::carryOut(const client::Effects& effects) {
    for (const client::Effect& effect : effects) {
        std::visit(overload{
                       [&](const client::Dial& e) { dial(e.server); },
                       [&](const client::SendBytes& e) {
                           if (m_socket) m_socket->write(e.bytes.data(), static_cast<qint64>(e.bytes.size()));
                       },
                       [&](const client::Close&) { finish(); },
                       [&](const client::SetTimer& e) { arm(e.due); },
                       [](const client::Response&) {},
                       [](const client::WatchEvent&) {},
                       [](const client::SessionEstablished&) {},
                       [](const client::SessionExpired&) {},
                   },
                   effect);
    }
    emit stepped(effects);
}

void ClientSocket::dial(NodeId server) {
    letGo();
    QTcpSocket* socket = makeSocket(m_tls, this);
    m_socket = socket;
    const int link = ++m_links;
    connect(socket, &QTcpSocket::readyRead, this,
            [this, link, socket] { hear(link, client::BytesReceived{socket->readAll().toStdString()}); });
    // Queued: the state may change while the client machine handles an input.
    connect(
        socket, &QTcpSocket::stateChanged, this,
        [this, link, socket, server](QAbstractSocket::SocketState state) {
            if (state != QAbstractSocket::UnconnectedState) return;
            if (socket == m_socket) emit lost(server, socket->error(), socket->errorString());
            hear(link, client::Disconnected{});
        },
        Qt::QueuedConnection);
    if (m_from.isNull() || socket->bind(m_from)) emit dialling(server, socket->localPort());
    connectSocket(*socket, m_addressOf(server), [this, link] { hear(link, client::Connected{}); });
}

/// Closes the connection once all written output has been sent, and ignores further input.
void ClientSocket::finish() {
    if (!m_socket) return;
    QTcpSocket* socket = std::exchange(m_socket, nullptr);
    socket->disconnect(this);
    connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
    socket->disconnectFromHost();
    if (socket->state() == QAbstractSocket::UnconnectedState) socket->deleteLater();
}

void ClientSocket::letGo() {
    if (!m_socket) return;
    QTcpSocket* socket = std::exchange(m_socket, nullptr);
    socket->disconnect(this);
    socket->abort();
    socket->deleteLater();
}

void ClientSocket::arm(VirtualTime due) {
    if (due == VirtualTime::never()) return m_timer.stop();
    const std::int64_t us = std::max<std::int64_t>(0, (due - monotonicNow()).us);
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(std::chrono::microseconds(us)));
}

}  // namespace qs::app

#include "moc_client_socket.cpp"
