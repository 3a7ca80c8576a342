#include "engine/server/program/expiry_log.h"

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/server/files/log.h"

namespace qs::server {

void ExpiryLog::onInput(const replica::Input& input, VirtualTime now) {
    m_now = now;
    const auto* expiry = std::get_if<replica::ExpireSession>(&input);
    m_requestedExpiry = expiry ? expiry->session : SessionId{};

    if (const auto* opened = std::get_if<replica::ClientOpened>(&input)) {
        m_clients[opened->connection.value] = {.address = opened->address, .port = opened->port, .lastContactAt = now};
    } else if (const auto* received = std::get_if<replica::ClientReceived>(&input)) {
        auto* client = findValue(m_clients, received->connection.value);
        if (client) client->lastContactAt = now;
    }
}

void ExpiryLog::onEvent(const trace::EmittedEvent& emitted, const tree::Tree& tree) {
    if (const auto* opened = std::get_if<trace::SessionOpened>(&emitted.event)) {
        onOpened(*opened, tree);
    } else if (const auto* disconnected = std::get_if<trace::ClientDisconnected>(&emitted.event)) {
        onDisconnected(disconnected->connection);
    } else if (const auto* expired = std::get_if<trace::SessionExpired>(&emitted.event)) {
        onExpiring(expired->session, tree);
    } else if (std::holds_alternative<trace::Applied>(emitted.event)) {
        if (std::holds_alternative<tree::CloseSessionTxn>(emitted.txn->body)) onClosed(*emitted.txn);
    }
}

void ExpiryLog::onOpened(const trace::SessionOpened& opened, const tree::Tree& tree) {
    // An earlier effect of the same step may have caused another step that has closed the connection.
    auto* client = findValue(m_clients, opened.connection.value);
    if (!client) return;

    client->session = opened.session;
    m_sessions[opened.session] = {.connection = opened.connection, .timeoutMs = opened.timeoutMs};

    // A local session ends without a transaction, and a snapshot can hide the end of any other.
    constexpr std::size_t MaxEndedPerLiveSession = 2;
    const std::size_t liveCount = tree.sessions().size() + m_clients.size();
    if (m_sessions.size() <= (1 + MaxEndedPerLiveSession) * liveCount) return;
    std::erase_if(m_sessions,
                  [&](const auto& each) { return !each.second.connection && !tree.sessions().find(each.first); });
}

void ExpiryLog::onDisconnected(ConnectionId connection) {
    const auto client = m_clients.extract(connection.value);
    if (!client) return;

    auto* session = findValue(m_sessions, client.mapped().session);
    if (!session || session->connection != connection) return;

    session->connection = {};
    session->departed = std::move(client.mapped());
    session->departed.disconnectedAt = m_now;
}

void ExpiryLog::onExpiring(SessionId id, const tree::Tree& tree) {
    const bool isRequested = id == m_requestedExpiry;
    const std::string action = fmt::format("expiring session {}{}", id, isRequested ? " on request" : "");
    if (const auto session = m_sessions.extract(id)) return log(action + ": " + describe(session.mapped()));

    const tree::SessionInfo* info = tree.sessions().find(id);
    if (isRequested || !info) return log(action);
    log(fmt::format("{}: no server has reported contact within the timeout of {} ms", action, info->timeoutMs));
}

void ExpiryLog::onClosed(const tree::Txn& txn) {
    const auto session = m_sessions.extract(txn.session);
    const bool isExpiry = txn.cxid == 0;  // A client's own request to close its session has an xid.
    if (session && isExpiry) log(fmt::format("session {} has expired: {}", txn.session, describe(session.mapped())));
}

std::string ExpiryLog::describe(const Session& session) const {
    const Client& client = session.connection ? m_clients.at(session.connection.value) : session.departed;
    const bool isIpv6 = client.address.contains(':');
    const std::string host = isIpv6 ? '[' + client.address + ']' : client.address;

    std::string connection = "connection still open";
    if (!session.connection)
        connection = fmt::format("disconnected {} ago", describeDuration(m_now - client.disconnectedAt));
    return fmt::format("client {}:{}, last contact with this server {} ago, {}, timeout {} ms", host, client.port,
                       describeDuration(m_now - client.lastContactAt), connection, session.timeoutMs);
}

void ExpiryLog::log(const std::string& line) {
    if (m_isLogRotated || m_throttle.admits(line)) logLine(LogLevel::Info, line);
}

}  // namespace qs::server
