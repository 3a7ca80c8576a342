#include "engine/analysis/client_directory.h"

#include <algorithm>
#include <ranges>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/process_label.h"
#include "engine/trace/record/event_type_set.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

// The limits of Retention::Present.
constexpr std::size_t KeptEndedSessions = 1000;
constexpr std::size_t MaxConnectionsPerSession = 16;

constexpr std::size_t MaxFailedWrites = 4096;

const trace::EventTypeSet ClientEventTypes = [] {
    using namespace trace;
    return EventTypeSet::of<ClientCall, ClientReturn, ClientConnected, ClientDisconnected, SessionOpened,
                            SessionExpired, SessionInherited, NodeKilled, CommandIssued, WatchSet, WatchFired,
                            WatchRemoved>();
}();

/// Renaming a client does not change its process.
void setOwner(ClientProcess& owner, const ClientProcess& named) {
    if (!named.name.empty()) owner.name = named.name;
    if (!named.address.empty()) owner.address = named.address;
    if (named.processId == 0) return;

    owner.processId = named.processId;
    owner.program = named.program;
    owner.label = named.label;
}

}  // namespace

void ClientDirectory::restore(const trace::Checkpoint& checkpoint, TableView tables) {
    for (const trace::Record& record : checkpoint.retained)
        apply(record, tables);
    finishRestore(checkpoint, tables);
}

void ClientDirectory::finishRestore(const trace::Checkpoint& checkpoint, TableView tables) {
    for (const auto& [node, log] : checkpoint.logs)
        m_applied[node.toByte()] = log.lastAppliedTxn;
    m_lastZxid = std::max(m_lastZxid, tables.zxid(checkpoint.lastCommittedTxn(tables)));

    // A checkpoint can retain the expiry of a session that has ended.
    std::erase_if(m_open,
                  [](const auto& each) { return each.second.connections.empty() && each.second.client.name.empty(); });
}

void ClientDirectory::apply(const trace::Record& record, TableView tables) {
    m_newTxns.clear();
    for (const TracedSession* ended : m_justEnded)
        m_ended.at(ended->id).ephemerals = {};
    m_justEnded.clear();
    m_justClosed.clear();
    if (m_endOrder.size() > KeptEndedSessions) forgetOldestSessions();

    trackCommits(record, tables);
    if (ClientEventTypes.contains(record.event.index())) trackClients(record, tables);
    m_pending.apply(record);  // A closing connection has counted its pending writes by now.
}

// --- Transactions ----------------------------------------------------------------------------------------------------

void ClientDirectory::trackCommits(const trace::Record& record, TableView tables) {
    trace::TxnRef& lastApplied = m_applied[record.node.toByte()];
    if (const auto* applied = trace::as<trace::Applied>(record)) lastApplied = applied->txn;
    if (const auto* reset = trace::as<trace::TreeReset>(record)) lastApplied = reset->txn;
    if (const auto* serving = trace::as<trace::ServingStarted>(record)) lastApplied = serving->txn;

    m_commits.apply(record, tables);
    // One record can commit many transactions, as when a new leader inherits a history.
    for (trace::TxnRef txn = m_commits.committedTxn(); txn && tables.zxid(txn) > m_lastZxid; txn = tables.previous(txn))
        if (tables.txn(txn)) m_newTxns.push_back(txn);
    std::ranges::reverse(m_newTxns);

    for (const trace::TxnRef txn : m_newTxns)
        onCommitted(record.at, *tables.txn(txn));
}

void ClientDirectory::onCommitted(VirtualTime at, const tree::Txn& txn) {
    m_lastZxid = txn.zxid;
    if (const tree::ErrorCode error = errorOf(txn); error != tree::ErrorCode::Ok) m_failedWrites[txn.zxid] = error;
    if (m_failedWrites.size() > MaxFailedWrites) m_failedWrites.erase(m_failedWrites.begin());

    // A cluster that starts from its disks commits old transactions again. Their sessions ended in an earlier run.
    const auto* closed = std::get_if<tree::CloseSessionTxn>(&txn.body);
    if (!closed || !m_open.contains(txn.session)) return;

    TracedSession& session = m_ended.insert(m_open.extract(txn.session)).position->second;
    session.end = isUnrequestedClose(txn) ? SessionEnd::Expired : SessionEnd::Closed;
    session.endedAt = at;
    session.closeZxid = txn.zxid;
    session.ephemerals = closed->paths;

    m_justEnded.push_back(&session);
    if (!keepsHistory()) m_endOrder.push_back(session.id);
}

void ClientDirectory::forgetOldestSessions() {
    for (; m_endOrder.size() > KeptEndedSessions; m_endOrder.pop_front()) {
        const auto oldest = m_ended.extract(m_endOrder.front());
        TracedSession& session = oldest.mapped();
        if (valueOr(m_newestByName, session.client.name) == session.id) m_newestByName.erase(session.client.name);

        // A frozen server may still have one of its connections.
        session.connections.remove_if(std::not_fn(&ConnectionSpan::isOpen));
        m_unserved.splice(m_unserved.end(), session.connections);
    }
}

// --- Connections -----------------------------------------------------------------------------------------------------

void ClientDirectory::trackClients(const trace::Record& record, TableView tables) {
    const auto textOf = [tables](trace::TextRef text) -> const std::string& { return tables.text(text).english; };

    if (const auto* call = trace::as<trace::ClientCall>(record)) {
        onCall(*call);
    } else if (const auto* set = trace::as<trace::WatchSet>(record)) {
        onWatchSet(record, *set, textOf(set->path));
    } else if (const auto* fired = trace::as<trace::WatchFired>(record)) {
        if (keepsHistory())
            m_fired.push_back({record.seq, record.at, record.node, fired->session, fired->type, fired->path});
        endWatches(fired->connection, textOf(fired->path), record.at, std::bind_front(tree::consumes, fired->type));
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(record)) {
        endWatches(removed->connection, textOf(removed->path), record.at,
                   std::bind_front(tree::selects, removed->type));
    } else if (const auto* connected = trace::as<trace::ClientConnected>(record)) {
        ClientProcess& client = open(record, connected->connection, connected->external).client;
        (connected->external ? client.address : client.name) = textOf(connected->peer);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        onOpened(record, *opened);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        onDisconnected(record, *gone, tables.text(gone->reason));
    } else if (trace::as<trace::NodeKilled>(record)) {
        // A killed process records no disconnects.
        for (const auto& [id, span] : std::map(m_connections))
            if (span->node == record.node) close(id, record.at, {}, {});
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        sessionWithId(expired->session).expiryCauseSeq = record.cause;
    } else if (const auto* named = trace::commandAs<command::NameClient>(record, tables)) {
        onNamed(record, *named);
    } else if (const auto* inherited = trace::as<trace::SessionInherited>(record)) {
        TracedSession& session = m_inherited[inherited->session];
        session.id = inherited->session;
        session.timeout = VirtualTime::ofMs(inherited->timeoutMs);
        session.client = {.name = textOf(inherited->name),
                          .program = textOf(inherited->program),
                          .processId = inherited->processId,
                          .label = command::processLabel(inherited->processNumber, inherited->processId)};
    }
}

ConnectionSpan& ClientDirectory::open(const trace::Record& record, ConnectionId id, bool isExternal) {
    close(id, record.at, {}, {});  // A scenario can use an ID again.

    const ConnectionSpan span{.id = id, .node = record.node, .isExternal = isExternal, .openedAt = record.at};
    const auto added = m_unserved.insert(m_unserved.end(), span);
    m_connections.insert_or_assign(id, added);
    return *added;
}

void ClientDirectory::onOpened(const trace::Record& record, const trace::SessionOpened& opened) {
    const ConnectionSpan* known = connection(opened.connection);
    if (!known || known->session) open(record, opened.connection, !known || known->isExternal);
    const auto span = m_connections.at(opened.connection);
    span->session = opened.session;
    span->servedAt = record.at;

    TracedSession& session = sessionWithId(opened.session);
    session.connections.splice(session.connections.end(), m_unserved, span);
    const bool hasTooMany = !keepsHistory() && session.connections.size() > MaxConnectionsPerSession;
    if (hasTooMany && !session.connections.front().isOpen()) session.connections.pop_front();

    session.isBuiltIn = !span->isExternal;
    session.isClosing = false;
    session.notifiedAt = VirtualTime::never();  // The leader that has expired it may have failed before the commit.
    session.timeout = VirtualTime::ofMs(opened.timeoutMs);
    // A client that resumes its session may ask for the timeout that it was granted.
    session.requestedTimeout = std::max(session.requestedTimeout, VirtualTime::ofMs(opened.requestedTimeoutMs));
    if (!opened.resumed) session.openedAt = std::min(session.openedAt, record.at);

    setOwner(session.client, span->client);
    takeName(session, record.at);
}

void ClientDirectory::onCall(const trace::ClientCall& call) {
    TracedSession* session = findValue(m_open, call.session);
    if (!session) return;

    ++session->requestCount;
    session->isClosing = call.opcode == std::to_underlying(codec::Opcode::CloseSession);
    if (session->uniqueName.empty() && !session->isBuiltIn && !session->isClosing)
        session->uniqueName = "client " + std::to_string(++m_defaultNameCount);
}

void ClientDirectory::onDisconnected(const trace::Record& record, const trace::ClientDisconnected& gone,
                                     const Text& reason) {
    if (m_inherited.contains(gone.unresumedSession)) sessionWithId(gone.unresumedSession);
    close(gone.connection, record.at, reason, VirtualTime::ofMs(gone.silenceMs));

    // An isolated client can be rejected several times, once for each queued attempt.
    TracedSession* rejected = reason.phrase == Phrase::SessionExpired ? findMutable(gone.session) : nullptr;
    if (rejected) rejected->notifiedAt = std::min(rejected->notifiedAt, record.at);
}

void ClientDirectory::close(ConnectionId id, VirtualTime at, const Text& reason, VirtualTime silence) {
    const auto found = m_connections.find(id);
    if (found == m_connections.end() || !found->second->isOpen()) return;

    const auto span = found->second;
    span->closedAt = at;
    span->closeReason = reason;
    span->silence = silence;
    span->abortedWriteCount = m_pending.writeCountOf(id);

    m_watchCount -= std::exchange(span->activeWatches, {}).size();
    std::vector<WatchSpan> watches = std::exchange(span->watches, {});
    for (WatchSpan& watch : watches)
        watch.endTime = std::min(watch.endTime, at);
    m_justClosed.push_back(*span);
    span->watches = std::move(watches);
    if (keepsHistory()) return;

    m_connections.erase(found);
    m_unserved.remove_if([&span](const ConnectionSpan& each) { return &each == &*span; });
}

// --- Names -----------------------------------------------------------------------------------------------------------

void ClientDirectory::onNamed(const trace::Record& record, const command::NameClient& named) {
    const auto* found = findValue(m_connections, named.connection);
    if (!found) return;

    const ClientProcess given{.name = named.name,
                              .program = named.program,
                              .processId = named.processId,
                              .label = command::processLabel(named.processNumber, named.processId)};
    TracedSession* session = findMutable((*found)->session);
    if (!session) return setOwner((*found)->client, given);

    const std::string before = session->uniqueName;
    const bool isFromUser = trace::as<trace::CommandIssued>(record)->source != trace::CommandSource::ExternalClient;
    if (valueOr(m_newestByName, session->client.name) == session->id) m_newestByName.erase(session->client.name);
    setOwner(session->client, given);
    takeName(*session, record.at);
    if (before.empty() || !isFromUser) return;

    // The new name also applies to the client's earlier sessions.
    if (keepsHistory()) m_renames.push_back({record.seq, before, named.name});
    for (Sessions* sessions : {&m_open, &m_ended}) {
        for (TracedSession& other : *sessions | std::views::values) {
            if (other.isBuiltIn || other.client.name != before) continue;
            other.client.name = named.name;
            other.uniqueName.replace(0, before.size(), named.name);
        }
    }
}

/// Commands address the newest session that has a name. The session of a killed process can still be open then.
void ClientDirectory::takeName(TracedSession& session, VirtualTime at) {
    const std::string& name = session.client.name;
    if (name.empty()) return;
    session.uniqueName = name;

    TracedSession* previous = findMutable(std::exchange(m_newestByName[name], session.id));
    if (!previous || previous == &session) return;

    previous->replacedAt = at;
    previous->isReplacedByRestart = previous->client.processId != session.client.processId;
    session.replacedAt = VirtualTime::never();
    const bool isAmbiguous = previous->end == SessionEnd::None && !previous->isClosing && !previous->isBuiltIn;
    if (isAmbiguous) previous->uniqueName = name + " #" + std::to_string(++m_nameReuseCounts[name]);
}

std::string ClientDirectory::currentName(std::string client, std::uint64_t seq) const {
    for (const Rename& each : m_renames)
        if (each.seq > seq && each.oldName == client) client = each.newName;
    return client;
}

std::string ClientDirectory::nameAt(std::string client, std::uint64_t seq) const {
    for (const Rename& each : m_renames | std::views::reverse)
        if (each.seq > seq && each.newName == client) client = each.oldName;
    return client;
}

// --- Watches ---------------------------------------------------------------------------------------------------------

void ClientDirectory::endWatches(ConnectionId id, const std::string& path, VirtualTime at, auto ends) {
    const auto* found = findValue(m_connections, id);
    if (!found) return;

    ConnectionSpan& span = **found;
    for (auto [watch, last] = span.activeWatches.equal_range(path); watch != last;) {
        if (!ends(watch->second.kind)) {
            ++watch;
            continue;
        }
        if (keepsHistory()) span.watches[watch->second.index].endTime = at;
        watch = span.activeWatches.erase(watch);
        --m_watchCount;
    }
}

void ClientDirectory::onWatchSet(const trace::Record& record, const trace::WatchSet& set, const std::string& path) {
    const auto* found = findValue(m_connections, set.connection);
    if (!found || !(*found)->isOpen()) return;

    // The new watch replaces an earlier one of the same type.
    endWatches(set.connection, path, record.at, std::bind_front(tree::selects, tree::watcherTypeOf(set.kind)));

    ConnectionSpan& span = **found;
    span.activeWatches.emplace(path, ConnectionSpan::ActiveWatch{set.kind, span.watches.size()});
    ++m_watchCount;
    if (keepsHistory()) span.watches.push_back({set.kind, set.path, record.seq, lastApplied(record.node), record.at});
}

// --- Queries ---------------------------------------------------------------------------------------------------------

TracedSession& ClientDirectory::sessionWithId(SessionId id) {
    if (TracedSession* known = findMutable(id)) return *known;

    auto inherited = m_inherited.extract(id);
    if (!inherited) return m_open.emplace(id, TracedSession{id}).first->second;

    TracedSession& session = m_open.insert(std::move(inherited)).position->second;
    session.uniqueName = session.client.name;
    return session;
}

TracedSession* ClientDirectory::findMutable(SessionId id) {
    TracedSession* session = findValue(m_open, id);
    return session ? session : findValue(m_ended, id);
}

const TracedSession* ClientDirectory::find(SessionId id) const {
    const TracedSession* session = findValue(m_open, id);
    return session ? session : findValue(m_ended, id);
}

const TracedSession& ClientDirectory::session(SessionId id) const {
    static const TracedSession unknown;
    const TracedSession* found = find(id);
    return found ? *found : unknown;
}

VirtualTime ClientDirectory::expiredAt(SessionId id) const {
    const TracedSession* ended = findValue(m_ended, id);
    return ended && ended->end == SessionEnd::Expired ? ended->endedAt : VirtualTime::never();
}

const ConnectionSpan* ClientDirectory::connection(ConnectionId id) const {
    const auto* found = findValue(m_connections, id);
    return found ? &**found : nullptr;
}

tree::ErrorCode ClientDirectory::errorOfResponse(const trace::ClientReturn& response) const {
    const bool isMulti = response.opcode == std::to_underlying(codec::Opcode::Multi);
    if (!isMulti || response.error != tree::ErrorCode::Ok) return response.error;
    return valueOr(m_failedWrites, response.zxid, tree::ErrorCode::Ok);
}

}  // namespace qs::analysis
