#include "engine/analysis/client_index.h"

#include <algorithm>
#include <functional>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

void ClientIndex::apply(const trace::Record& record) {
    if (const auto* done = trace::as<trace::Applied>(record)) m_applied[record.node] = done->txn;
    if (const auto* reset = trace::as<trace::TreeReset>(record)) m_applied[record.node] = reset->txn;
    if (const auto* serving = trace::as<trace::ServingStarted>(record)) m_applied[record.node] = serving->txn;

    m_commits.apply(record, *m_tables);
    for (const SessionId expired : m_commits.committedExpiries())
        onExpired(expired, record.at);

    onSession(record);  // Counts the pending writes of a closing connection before they are aborted.
    m_pending.apply(record);
    if (m_keepsHistory) onWatch(record);
}

void ClientIndex::restore(const trace::Checkpoint& checkpoint) {
    for (const auto& [node, log] : checkpoint.logs)
        m_applied[node] = log.lastAppliedTxn;
}

/// Closes the connection. This invalidates `span` unless the index keeps history.
void ClientIndex::close(ConnectionSpan& span, VirtualTime at) {
    if (m_open.erase(span.id) == 0) return;

    span.closedAt = at;
    for (WatchSpan& watch : span.watches)
        watch.endTime = std::min(watch.endTime, at);
    m_activeWatches.erase(span.id);

    auto* state = findValue(m_sessions, span.session);
    if (state && state->isBuiltIn) state->pendingWriteCount = m_pending.writeCountOf(span.id);
    if (m_keepsHistory) return;

    std::vector<ConnectionId>& ofSession = m_bySession[span.session];
    std::erase(ofSession, span.id);
    if (ofSession.empty()) m_bySession.erase(span.session);
    m_connections.erase(m_connections.find(span.id));
}

void ClientIndex::onSession(const trace::Record& record) {
    if (const auto* connected = trace::as<trace::ClientConnected>(record)) {
        onConnected(record, *connected);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        onOpened(record, *opened);
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(record)) {
        auto* span = findValue(m_connections, disconnected->connection);
        if (!span) return;
        span->isClosedByClient = m_tables->translatableText(disconnected->reason).phrase == Phrase::ClientClosed;
        close(*span, record.at);
    } else if (trace::as<trace::NodeKilled>(record)) {
        // Close the killed node's connections here, because a killed process emits no disconnect records.
        for (const ConnectionId id : std::set(m_open))
            if (ConnectionSpan& span = m_connections.at(id); span.node == record.node) close(span, record.at);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        auto* state = findValue(m_sessions, expired->session);
        if (state) state->expiryCauseSeq = record.cause;
    } else if (const auto* committed = trace::as<trace::Committed>(record)) {
        const tree::Txn& txn = *m_tables->txn(committed->txn);
        if (std::holds_alternative<tree::CloseSessionTxn>(txn.body)) m_sessions.erase(txn.session);
    }
}

void ClientIndex::onConnected(const trace::Record& record, const trace::ClientConnected& connected) {
    const ConnectionId id = connected.connection;
    m_connections[id] = {.id = id, .node = record.node, .isExternal = connected.external, .openedAt = record.at};
    m_open.insert(id);
    m_activeWatches.erase(id);
}

void ClientIndex::onOpened(const trace::Record& record, const trace::SessionOpened& opened) {
    auto* span = findValue(m_connections, opened.connection);
    const bool isKnown = span;
    m_sessions[opened.session] = {.node = record.node, .isBuiltIn = isKnown && !span->isExternal};
    if (!isKnown) return;

    span->session = opened.session;
    m_bySession[opened.session].push_back(opened.connection);
}

void ClientIndex::onExpired(SessionId session, VirtualTime at) {
    if (m_keepsHistory) m_expired.emplace(session, at);

    auto* ofSession = findValue(m_bySession, session);
    if (!ofSession) return;
    for (const ConnectionId id : *ofSession)
        m_connections.at(id).hasSessionExpired = true;
}

/// Ends the connection's watches on `path` whose kind satisfies `ends`.
template <class Predicate>
void ClientIndex::endWatches(ConnectionId connection, trace::TextRef path, VirtualTime at, Predicate ends) {
    auto* span = findValue(m_connections, connection);
    if (!span) return;

    auto& active = m_activeWatches[connection];
    for (auto [it, last] = active.equal_range(m_tables->text(path)); it != last;) {
        WatchSpan& watch = span->watches[it->second];
        if (ends(watch.kind)) watch.endTime = std::min(watch.endTime, at);
        it = watch.isSetAt(at) ? std::next(it) : active.erase(it);
    }
}

void ClientIndex::onWatch(const trace::Record& record) {
    if (const auto* set = trace::as<trace::WatchSet>(record)) {
        onWatchSet(record, *set);
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(record)) {
        endWatches(removed->connection, removed->path, record.at, std::bind_front(tree::selects, removed->type));
    } else if (const auto* fired = trace::as<trace::WatchFired>(record)) {
        m_fired.push_back({record.seq, record.at, record.node, fired->session, fired->type, fired->path});
        endWatches(fired->connection, fired->path, record.at, std::bind_front(tree::consumes, fired->type));
    }
}

void ClientIndex::onWatchSet(const trace::Record& record, const trace::WatchSet& set) {
    auto* span = findValue(m_connections, set.connection);
    if (!span) return;

    // The new watch replaces an earlier one of the same type.
    endWatches(set.connection, set.path, record.at, std::bind_front(tree::selects, tree::watcherTypeOf(set.kind)));

    std::vector<WatchSpan>& watches = span->watches;
    m_activeWatches[set.connection].emplace(m_tables->text(set.path), watches.size());
    watches.push_back({set.kind, set.path, record.seq, lastApplied(record.node), record.at});
}

const SessionState* ClientIndex::session(SessionId id) const {
    return findValue(m_sessions, id);
}

trace::TxnRef ClientIndex::lastApplied(NodeId node) const {
    return valueOr(m_applied, node);
}

const ConnectionSpan* ClientIndex::connection(ConnectionId id) const {
    return findValue(m_connections, id);
}

const ConnectionSpan* ClientIndex::connectionOf(SessionId session, VirtualTime t) const {
    auto* found = findValue(m_bySession, session);
    if (!found) return nullptr;
    const ConnectionSpan* closed = nullptr;
    for (auto id = found->rbegin(); id != found->rend(); ++id) {
        const ConnectionSpan& span = m_connections.at(*id);
        if (span.isOpenAt(t)) return &span;
        if (!closed && span.openedAt <= t) closed = &span;
    }
    return closed;
}

VirtualTime ClientIndex::lastDisconnectTime(SessionId session, VirtualTime t) const {
    VirtualTime out;
    auto* found = findValue(m_bySession, session);
    if (!found) return out;
    for (const ConnectionId id : *found)
        if (const VirtualTime to = m_connections.at(id).closedAt; to <= t) out = std::max(out, to);
    return out;
}

std::vector<trace::TxnRef> ClientIndex::lastAppliedAtReads(SessionId session, const std::string& path,
                                                           tree::WatchKind kind, VirtualTime t) const {
    constexpr std::ptrdiff_t NewestConnections = 8;
    constexpr std::ptrdiff_t NewestWatches = 32;
    std::vector<trace::TxnRef> out;
    auto* found = findValue(m_bySession, session);
    if (!found) return out;
    const auto newest = std::min(NewestConnections, std::ssize(*found));
    for (auto id = found->rbegin(); id != found->rbegin() + newest; ++id) {
        const std::vector<WatchSpan>& watches = m_connections.at(*id).watches;
        const auto last = std::min(NewestWatches, std::ssize(watches));
        for (auto watch = watches.rbegin(); watch != watches.rbegin() + last; ++watch)
            if (watch->kind == kind && watch->startTime <= t && m_tables->text(watch->path) == path)
                out.push_back(watch->lastApplied);
    }
    return out;
}

VirtualTime ClientIndex::expiredAt(SessionId session) const {
    return valueOr(m_expired, session, VirtualTime::never());
}

}  // namespace qs::analysis
