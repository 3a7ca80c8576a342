#include "app/backend/local/external_client_names.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/trace/command/command.h"

namespace qs::backend {

std::vector<ConnectionId> ExternalClientNames::update(const trace::Batch& batch, const trace::Tables& tables) {
    std::vector<ConnectionId> unnamed;
    for (const trace::Record& record : batch.records) {
        if (const auto* connected = trace::as<trace::ClientConnected>(record)) {
            if (connected->external)
                m_connections[connected->connection] = {record.node, tables.text(connected->peer), {}};
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
            m_connections.erase(gone->connection);
        } else if (trace::as<trace::NodeKilled>(record)) {
            std::erase_if(m_connections, [&](const auto& each) { return each.second.node == record.node; });
        } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
            m_open[opened->session] = VirtualTime::ofMs(opened->timeoutMs);
            auto* connection = findValue(m_connections, opened->connection);
            if (!connection) continue;

            connection->session = opened->session;
            const std::string name = std::exchange(connection->pendingName, {});
            if (!name.empty()) assignName(opened->connection, name);
            if (m_inherited.erase(opened->session) || !m_names.contains(opened->session))
                unnamed.push_back(opened->connection);
        } else if (const auto* inherited = trace::as<trace::SessionInherited>(record)) {
            inherit(*inherited, tables.text(inherited->name));
        } else if (const auto* committed = trace::as<trace::Committed>(record)) {
            const tree::TxnPtr& txn = tables.txn(committed->txn);
            if (txn && std::holds_alternative<tree::CloseSessionTxn>(txn->body)) onSessionEnded(txn->session);
        } else if (const auto* gap = trace::as<trace::TraceGap>(record)) {
            if (!gap->on) forgetDisconnectedSessions();
        }
    }

    std::erase_if(unnamed, [this](ConnectionId each) { return !m_connections.contains(each); });
    return unnamed;
}

/// The names of built-in clients and of a program under test belong to their run.
void ExternalClientNames::inherit(const trace::SessionInherited& inherited, const std::string& name) {
    m_programs.keepNumber(inherited.processId, inherited.processNumber);
    if (inherited.processId == 0 || command::isProgramName(name) || contains(name)) return;

    m_inherited.insert(inherited.session);
    m_open[inherited.session] = VirtualTime::ofMs(inherited.timeoutMs);
    m_names[inherited.session] = name;
    m_byName[name] = inherited.session;
}

/// A gap in the trace hides which sessions have ended. A session that is still open gets a name again when it resumes.
void ExternalClientNames::forgetDisconnectedSessions() {
    std::set<SessionId> connected;
    for (const auto& [id, connection] : m_connections)
        connected.insert(connection.session);

    for (const auto& [session, timeout] : std::map(m_open))
        if (!connected.contains(session)) onSessionEnded(session);
}

void ExternalClientNames::onSessionEnded(SessionId session) {
    m_open.erase(session);
    m_inherited.erase(session);
    m_programSessions.erase(session);
    forget(session);
}

/// Releases the session's name, if it has one.
void ExternalClientNames::forget(SessionId session) {
    if (const auto named = m_names.extract(session)) m_byName.erase(named.mapped());
}

void ExternalClientNames::assignName(ConnectionId connection, const std::string& name) {
    const SessionId session = m_connections.at(connection).session;
    if (!session) {
        m_connections.at(connection).pendingName = name;
        return;
    }

    releaseName(name);
    m_names[session] = name;
    m_byName[name] = session;
    if (command::isProgramName(name)) m_programSessions.insert(session);
}

bool ExternalClientNames::isPending(const std::string& name) const {
    return std::ranges::any_of(m_connections, [&](const auto& each) { return each.second.pendingName == name; });
}

std::string ExternalClientNames::rename(ConnectionId connection, const std::string& name) {
    const SessionId session = m_connections.at(connection).session;
    std::string before = std::exchange(m_names.at(session), name);
    m_byName.erase(before);
    m_byName[name] = session;
    m_programs.rename(before, name);
    return before;
}

bool ExternalClientNames::isConnected(ConnectionId connection) const {
    auto* found = findValue(m_connections, connection);
    return found && m_names.contains(found->session);
}

std::set<std::string> ExternalClientNames::names() const {
    std::set<std::string> out;
    for (const auto& [name, session] : m_byName)
        out.insert(name);
    return out;
}

SessionId ExternalClientNames::sessionOf(const std::string& name) const {
    return valueOr(m_byName, name);
}

NodeId ExternalClientNames::nodeOf(const std::string& name) const {
    const SessionId session = sessionOf(name);
    const auto hasSession = [&](const auto& each) { return each.second.session == session; };
    const auto it = std::ranges::find_if(m_connections, hasSession);
    return session && it != m_connections.end() ? it->second.node : NodeId{};
}

}  // namespace qs::backend
