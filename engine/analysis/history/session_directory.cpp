#include "engine/analysis/history/session_directory.h"

#include <algorithm>
#include <utility>

#include "engine/analysis/commit_tracker.h"
#include "engine/base/containers.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

constexpr std::size_t MaxEndedSessions = 256;
constexpr std::size_t MaxRequesters = 1024;

/// Renaming a client does not change its process.
void setOwner(ClientProcess& owner, const ClientProcess& named) {
    if (!named.name.empty()) owner.name = named.name;
    if (!named.address.empty()) owner.address = named.address;
    if (named.processId == 0) return;

    owner.processId = named.processId;
    owner.program = named.program;
}

}  // namespace

ClientProcess ClientProcess::process() const {
    return {program.empty() ? name : std::string(), program, processId, address};
}

std::string ClientProcess::key() const {
    if (processId != 0) return std::to_string(processId) + ' ' + program;
    return address.empty() ? name : address;
}

const SessionConnection* TracedSession::openConnection() const {
    const auto open = std::find_if(connections.rbegin(), connections.rend(), std::mem_fn(&SessionConnection::isOpen));
    return open == connections.rend() ? nullptr : &*open;
}

trace::EventTypeSet SessionDirectory::eventTypes() {
    using namespace trace;
    return EventTypeSet::of<Applied, ClientCall, ClientConnected, ClientDisconnected, SessionOpened, SessionExpired,
                            SessionNamed, SessionInherited, NodeKilled, CommandIssued>();
}

void SessionDirectory::restore(const trace::Checkpoint& checkpoint, TableView tables) {
    for (const trace::Record& record : checkpoint.retained)
        apply(record, tables);

    for (const auto& [name, client] : checkpoint.clients)
        if (auto* session = findValue(m_open, client.session)) session->client = {name};
    for (const auto& [node, log] : checkpoint.logs)
        m_lastZxid = std::max(m_lastZxid, log.lastAppliedZxid);
}

void SessionDirectory::apply(const trace::Record& record, TableView tables) {
    m_newTxn = nullptr;
    m_hasEndedSession = false;

    if (const auto* applied = trace::as<trace::Applied>(record)) {
        if (applied->zxid <= m_lastZxid) return;
        m_lastZxid = applied->zxid;
        if (const tree::Txn* txn = tables.txn(applied->txn)) onApplied(record, *txn);
    } else if (const auto* call = trace::as<trace::ClientCall>(record)) {
        onCall(record, *call);
    } else if (const auto* connected = trace::as<trace::ClientConnected>(record)) {
        ClientProcess client;
        if (connected->external) {
            client.address = tables.text(connected->address).english;
        } else if (auto* requester = findValue(m_requesters, record.cause)) {
            client.name = *requester;
        }
        m_connections[connected->connection] = {.server = record.node, .openedAt = record.at, .client = client};
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        onOpened(record, *opened);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        if (m_inherited.contains(gone->unresumedSession)) sessionWithId(gone->unresumedSession);
        close(gone->connection, record.at, tables.text(gone->reason), VirtualTime::ofMs(gone->silenceMs));
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        // The session may be from an earlier run. A new leader can also expire a session that has just ended.
        if (!find(expired->session)) sessionWithId(expired->session);
    } else if (trace::as<trace::NodeKilled>(record)) {
        for (const auto& [id, connection] : std::map(m_connections))
            if (connection.server == record.node) close(id, record.at, {}, {});
    } else if (const command::Command* command = trace::commandOf(record, tables)) {
        onCommand(record, *command);
    } else if (const auto* named = trace::as<trace::SessionNamed>(record)) {
        auto* session = findValue(m_open, named->session);
        if (session) session->client = {tables.text(named->client).english};
    } else if (const auto* inherited = trace::as<trace::SessionInherited>(record)) {
        const ClientProcess client{.name = tables.text(inherited->name).english,
                                   .program = tables.text(inherited->program).english,
                                   .processId = inherited->processId};
        m_inherited[inherited->session] = {inherited->session, client, VirtualTime::ofMs(inherited->timeoutMs)};
    }
}

void SessionDirectory::onCommand(const trace::Record& record, const command::Command& command) {
    if (const auto* request = std::get_if<command::ClientRequest>(&command)) m_requesters[record.seq] = request->client;
    if (const auto* start = std::get_if<command::StartClient>(&command)) m_requesters[record.seq] = start->name;
    if (m_requesters.size() > MaxRequesters) m_requesters.erase(m_requesters.begin());

    const auto* named = std::get_if<command::NameClient>(&command);
    const auto connection = named ? m_connections.find(named->connection) : m_connections.end();
    if (connection == m_connections.end()) return;

    auto* session = findValue(m_open, connection->second.session);
    ClientProcess& owner = session ? session->client : connection->second.client;
    setOwner(owner, {.name = named->name, .program = named->program, .processId = named->processId});
}

TracedSession& SessionDirectory::sessionWithId(SessionId id) {
    if (auto inherited = m_inherited.extract(id)) m_open.insert(std::move(inherited));
    return m_open.try_emplace(id, TracedSession{id}).first->second;
}

void SessionDirectory::onOpened(const trace::Record& record, const trace::SessionOpened& opened) {
    TracedSession& session = sessionWithId(opened.session);
    session.timeout = VirtualTime::ofMs(opened.timeoutMs);
    // A client that resumes its session may ask for the timeout that it was granted.
    session.requestedTimeout = std::max(session.requestedTimeout, VirtualTime::ofMs(opened.requestedTimeoutMs));
    if (!opened.resumed) session.openedAt = std::min(session.openedAt, record.at);

    if (session.connections.size() == TracedSession::MaxConnections)
        session.connections.erase(session.connections.begin());
    session.connections.push_back({.id = opened.connection, .server = record.node, .openedAt = record.at});

    Connection& connection =
        m_connections.try_emplace(opened.connection, Connection{record.node, record.at}).first->second;
    connection.session = opened.session;
    setOwner(session.client, connection.client);
}

void SessionDirectory::onCall(const trace::Record& record, const trace::ClientCall& call) {
    auto* session = findValue(m_open, call.session);
    if (!session) return;

    ++session->requestCount;
    auto* requester = findValue(m_requesters, record.cause);
    ClientProcess& owner = session->client;
    if (requester && owner.name.empty()) owner = {*requester};
}

tree::ErrorCode SessionDirectory::errorOfResponse(const trace::ClientReturn& response) const {
    const bool isMulti = response.opcode == std::to_underlying(codec::Opcode::Multi);
    return isMulti && response.error == tree::ErrorCode::Ok ? valueOr(m_failedWrites, response.zxid, response.error)
                                                            : response.error;
}

void SessionDirectory::onApplied(const trace::Record& record, const tree::Txn& txn) {
    constexpr std::size_t MaxFailedWrites = 4096;
    if (const tree::ErrorCode error = errorOf(txn); error != tree::ErrorCode::Ok) m_failedWrites[txn.zxid] = error;
    if (m_failedWrites.size() > MaxFailedWrites) m_failedWrites.erase(m_failedWrites.begin());

    m_newTxn = &txn;
    const auto* closed = std::get_if<tree::CloseSessionTxn>(&txn.body);
    // A cluster that starts from its disks applies old transactions again. Their sessions ended in an earlier run.
    if (!closed || !m_open.contains(txn.session)) return;

    TracedSession session = std::move(m_open.extract(txn.session).mapped());
    session.end = isUnrequestedClose(txn) ? SessionEnd::Expired : SessionEnd::Closed;
    session.endedAt = record.at;
    session.closeZxid = txn.zxid;
    session.ephemeralCount = closed->paths.size();
    if (!closed->paths.empty()) session.firstEphemeral = closed->paths.front();

    if (m_ended.size() == MaxEndedSessions) m_ended.pop_front();
    m_ended.push_back(std::move(session));
    m_hasEndedSession = true;
}

void SessionDirectory::close(ConnectionId id, VirtualTime at, const Text& reason, VirtualTime silence) {
    auto connection = m_connections.extract(id);
    m_closed = connection ? std::move(connection.mapped()) : Connection{{}, at};
    auto* session = findValue(m_open, m_closed.session);
    if (!session) return;

    for (SessionConnection& each : session->connections) {
        if (each.id != id || !each.isOpen()) continue;
        each.closedAt = at;
        each.closeReason = reason;
        each.silence = silence;
    }
}

const TracedSession* SessionDirectory::find(SessionId id) const {
    if (auto* open = findValue(m_open, id)) return open;

    const auto ended = std::ranges::find(m_ended, id, &TracedSession::id);
    return ended == m_ended.end() ? nullptr : &*ended;
}

const ClientProcess& SessionDirectory::ownerOf(SessionId id) const {
    static const ClientProcess unknown;
    const TracedSession* session = find(id);
    return session ? session->client : unknown;
}

}  // namespace qs::analysis
