#include "engine/analysis/program_sessions.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"
#include "engine/trace/recording/segment.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

constexpr std::size_t MaxEndedSessions = 1000;

void disconnect(ProgramSession& session, ConnectionState state) {
    session.state = state;
    session.server = {};
    session.connection = {};
    session.pendingReset = ProgramSession::PendingReset::None;
    session.watches.clear();
}

}  // namespace

bool ProgramSession::isWatching(const std::string& path, tree::WatcherType type) const {
    for (auto each = watches.lower_bound({path, tree::WatchKind()}); each != watches.end() && each->first == path;
         ++each)
        if (tree::selects(type, each->second)) return true;
    return false;
}

template <class Predicate>
void ProgramSessions::removeWatches(SessionId id, const std::string& path, Predicate ends) {
    ProgramSession* session = findMutable(id);
    if (!session) return;

    auto& watches = session->watches;
    for (auto each = watches.lower_bound({path, tree::WatchKind()}); each != watches.end() && each->first == path;)
        each = ends(each->second) ? watches.erase(each) : std::next(each);
}

template <class AnyTables>
ProgramSessions::Changes ProgramSessions::observeWith(const trace::Record& record, const AnyTables& tables) {
    if (const command::Command* command = trace::commandOf(record, tables)) {
        onCommand(record.seq, *command);
    } else if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        const std::string& client = tables.text(link->text);
        if (command::isProgramName(client)) m_unreachableServers[client] = link->clientFault().unreachableNodes;
    }
    if (!m_hasAppeared) return {};

    if (const auto* opened = trace::as<trace::SessionOpened>(record)) return onOpened(record.node, *opened);
    if (const auto* gone = trace::as<trace::ClientDisconnected>(record))
        return onDisconnected(*gone, tables.translatableText(gone->reason).phrase);
    if (trace::as<trace::NodeKilled>(record)) return onServerKilled(record.node);
    if (const auto* applied = trace::as<trace::Applied>(record)) {
        const tree::TxnPtr& txn = tables.txn(applied->txn);
        return txn ? onApplied(*txn) : Changes();
    }

    if (const auto* call = trace::as<trace::ClientCall>(record)) {
        if (ProgramSession* session = findMutable(call->session))
            session->isClosing = call->opcode == std::to_underlying(codec::Opcode::CloseSession);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        for (auto& [client, expiry] : m_expiries)
            if (record.cause == expiry.commandSeq) expiry.session = expired->session;
    } else if (const auto* watch = trace::as<trace::WatchSet>(record)) {
        if (ProgramSession* session = findMutable(watch->session))
            session->watches.emplace(tables.text(watch->path), watch->kind);
    } else if (const auto* event = trace::as<trace::WatchFired>(record)) {
        removeWatches(event->session, tables.text(event->path), std::bind_front(tree::consumes, event->type));
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(record)) {
        removeWatches(removed->session, tables.text(removed->path), std::bind_front(tree::selects, removed->type));
    }
    return {};
}

std::vector<SessionChange> ProgramSessions::observe(const trace::Record& record, const trace::Tables& tables) {
    return observeWith(record, tables);
}

std::vector<SessionChange> ProgramSessions::observe(const trace::Record& record, const trace::SegmentTables& tables) {
    return observeWith(record, tables);
}

void ProgramSessions::onCommand(std::uint64_t seq, const command::Command& command) {
    if (!isOneOf<command::NameClient, command::ExpireSession, command::ResetClient>(command)) return;

    const auto* named = std::get_if<command::NameClient>(&command);
    const std::string client = named ? named->name : command::faultedClientOf(command);
    if (!command::isProgramName(client)) return;
    m_hasAppeared = true;

    if (named) {
        m_connecting[named->connection] = client;
        m_expiries.erase(client);
    } else if (const auto* reset = std::get_if<command::ResetClient>(&command)) {
        using enum ProgramSession::PendingReset;
        for (auto& [id, session] : m_open)
            if (session.client == client) session.pendingReset = reset->afterBytes == 0 ? Immediate : AfterMoreBytes;
    } else {
        m_expiries[client].commandSeq = seq;
    }
}

ProgramSessions::Changes ProgramSessions::onOpened(NodeId server, const trace::SessionOpened& opened) {
    if (const auto name = m_connecting.extract(opened.connection)) {
        for (auto& [id, other] : m_open)
            if (other.client == name.mapped()) other.isSuperseded = true;
        m_open[opened.session] = {.client = name.mapped(), .state = ConnectionState::Broken};
    }
    ProgramSession* session = findMutable(opened.session);
    if (!session) return {};

    using enum SessionChange::Kind;
    SessionChange::Kind kind = Opened;
    if (opened.resumed) kind = session->state == ConnectionState::Open && !session->isClosing ? Moved : Resumed;

    *session = {.client = session->client,
                .timeout = VirtualTime::ofMs(opened.timeoutMs),
                .server = server,
                .connection = opened.connection,
                .isSuperseded = session->isSuperseded,
                .hasEnded = session->hasEnded};
    return {{kind, opened.session, *session}};
}

ProgramSessions::Changes ProgramSessions::onDisconnected(const trace::ClientDisconnected& gone, Phrase reason) {
    m_connecting.erase(gone.connection);
    ProgramSession* session = findMutable(gone.session);
    if (!session || session->connection != gone.connection) return {};

    // In the simulator, a connection that a command has reset looks as if its client had closed it.
    const bool wasReset = session->pendingReset != ProgramSession::PendingReset::None;
    const bool wasCut = unreachableServers(session->client).contains(session->server);
    const bool isClientGone = reason == Phrase::ClientClosed || reason == Phrase::ClientIdle;
    if (!isClientGone && reason != Phrase::ClosedByCommand) {
        disconnect(*session, ConnectionState::Broken);
    } else if (wasReset || wasCut) {
        disconnect(*session, ConnectionState::Dropped);
    } else {
        disconnect(*session, ConnectionState::Abandoned);
    }
    return {{SessionChange::Kind::Disconnected, gone.session, *session}};
}

ProgramSessions::Changes ProgramSessions::onServerKilled(NodeId server) {
    Changes out;
    for (auto* sessions : {&m_open, &m_ended}) {
        for (auto& [id, session] : *sessions) {
            if (session.server != server) continue;
            disconnect(session, ConnectionState::Broken);
            out.push_back({SessionChange::Kind::Disconnected, id, session});
        }
    }
    return out;
}

ProgramSessions::Changes ProgramSessions::onApplied(const tree::Txn& txn) {
    if (!isOneOf<tree::CloseSessionTxn>(txn.body) || !m_open.contains(txn.session)) return {};
    endSession(txn.session);
    return {{SessionChange::Kind::Ended, txn.session, m_ended.at(txn.session)}};
}

void ProgramSessions::endSession(SessionId id) {
    auto entry = m_open.extract(id);
    if (!entry) return;
    entry.mapped().hasEnded = true;
    m_ended.insert(std::move(entry));
    m_endOrder.push_back(id);

    if (m_endOrder.size() > MaxEndedSessions) {
        m_ended.erase(m_endOrder.front());
        m_endOrder.pop_front();
    }
}

const ProgramSession* ProgramSessions::find(SessionId id) const {
    if (auto* open = findValue(m_open, id)) return open;
    return findValue(m_ended, id);
}

ProgramSession* ProgramSessions::findMutable(SessionId id) {
    return const_cast<ProgramSession*>(find(id));
}

bool ProgramSessions::isAnyConnected() const {
    return std::ranges::any_of(m_open, [](const auto& each) { return each.second.isConnected(); });
}

std::size_t ProgramSessions::countWatchers(const std::string& path, tree::WatcherType type) const {
    const auto isWatching = [&](const auto& each) { return each.second.isWatching(path, type); };
    return static_cast<std::size_t>(std::ranges::count_if(m_open, isWatching));
}

bool ProgramSessions::isDeserted(SessionId id) const {
    const ProgramSession* session = find(id);
    if (!session) return false;
    if (session->hasEnded) return true;
    return !session->isConnected() && unreachableServers(session->client).empty();
}

NodeSet ProgramSessions::unreachableServers(const std::string& client) const {
    return valueOr(m_unreachableServers, client);
}

}  // namespace qs::analysis
