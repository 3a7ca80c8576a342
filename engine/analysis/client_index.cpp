#include "engine/analysis/client_index.h"

#include <algorithm>
#include <functional>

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

    const auto state = m_sessions.find(span.session);
    if (state != m_sessions.end() && state->second.isBuiltIn)
        state->second.pendingWriteCount = m_pending.writeCountOf(span.id);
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
        const auto span = m_connections.find(disconnected->connection);
        if (span == m_connections.end()) return;
        span->second.isClosedByClient = m_tables->translatableText(disconnected->reason).phrase == Phrase::ClientClosed;
        close(span->second, record.at);
    } else if (trace::as<trace::NodeKilled>(record)) {
        // Close the killed node's connections here, because a killed process emits no disconnect records.
        for (const ConnectionId id : std::set(m_open))
            if (ConnectionSpan& span = m_connections.at(id); span.node == record.node) close(span, record.at);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        const auto state = m_sessions.find(expired->session);
        if (state != m_sessions.end()) state->second.expiryCauseSeq = record.cause;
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
    const auto span = m_connections.find(opened.connection);
    const bool isKnown = span != m_connections.end();
    m_sessions[opened.session] = {.node = record.node, .isBuiltIn = isKnown && !span->second.isExternal};
    if (!isKnown) return;

    span->second.session = opened.session;
    m_bySession[opened.session].push_back(opened.connection);
}

void ClientIndex::onExpired(SessionId session, VirtualTime at) {
    if (m_keepsHistory) m_expired.emplace(session, at);

    const auto ofSession = m_bySession.find(session);
    if (ofSession == m_bySession.end()) return;
    for (const ConnectionId id : ofSession->second)
        m_connections.at(id).hasSessionExpired = true;
}

/// Ends the connection's watches on `path` whose kind satisfies `ends`.
template <class Predicate>
void ClientIndex::endWatches(ConnectionId connection, trace::TextRef path, VirtualTime at, Predicate ends) {
    const auto span = m_connections.find(connection);
    if (span == m_connections.end()) return;

    auto& active = m_activeWatches[connection];
    for (auto [it, last] = active.equal_range(m_tables->text(path)); it != last;) {
        WatchSpan& watch = span->second.watches[it->second];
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
    const auto span = m_connections.find(set.connection);
    if (span == m_connections.end()) return;

    // The new watch replaces an earlier one of the same type.
    endWatches(set.connection, set.path, record.at, std::bind_front(tree::selects, tree::watcherTypeOf(set.kind)));

    std::vector<WatchSpan>& watches = span->second.watches;
    m_activeWatches[set.connection].emplace(m_tables->text(set.path), watches.size());
    watches.push_back({set.kind, set.path, record.seq, lastApplied(record.node), record.at});
}

const SessionState* ClientIndex::session(SessionId id) const {
    const auto it = m_sessions.find(id);
    return it == m_sessions.end() ? nullptr : &it->second;
}

trace::TxnRef ClientIndex::lastApplied(NodeId node) const {
    const auto it = m_applied.find(node);
    return it == m_applied.end() ? trace::TxnRef() : it->second;
}

const ConnectionSpan* ClientIndex::connection(ConnectionId id) const {
    const auto it = m_connections.find(id);
    return it == m_connections.end() ? nullptr : &it->second;
}

const ConnectionSpan* ClientIndex::connectionOf(SessionId session, VirtualTime t) const {
    const auto it = m_bySession.find(session);
    if (it == m_bySession.end()) return nullptr;
    const ConnectionSpan* closed = nullptr;
    for (auto id = it->second.rbegin(); id != it->second.rend(); ++id) {
        const ConnectionSpan& span = m_connections.at(*id);
        if (span.isOpenAt(t)) return &span;
        if (!closed && span.openedAt <= t) closed = &span;
    }
    return closed;
}

VirtualTime ClientIndex::lastDisconnectTime(SessionId session, VirtualTime t) const {
    VirtualTime out;
    const auto it = m_bySession.find(session);
    if (it == m_bySession.end()) return out;
    for (const ConnectionId id : it->second)
        if (const VirtualTime to = m_connections.at(id).closedAt; to <= t) out = std::max(out, to);
    return out;
}

std::vector<trace::TxnRef> ClientIndex::lastAppliedAtReads(SessionId session, const std::string& path,
                                                           tree::WatchKind kind, VirtualTime t) const {
    constexpr std::ptrdiff_t NewestConnections = 8;
    constexpr std::ptrdiff_t NewestWatches = 32;
    std::vector<trace::TxnRef> out;
    const auto it = m_bySession.find(session);
    if (it == m_bySession.end()) return out;
    const auto newest = std::min(NewestConnections, std::ssize(it->second));
    for (auto id = it->second.rbegin(); id != it->second.rbegin() + newest; ++id) {
        const std::vector<WatchSpan>& watches = m_connections.at(*id).watches;
        const auto last = std::min(NewestWatches, std::ssize(watches));
        for (auto watch = watches.rbegin(); watch != watches.rbegin() + last; ++watch)
            if (watch->kind == kind && watch->startTime <= t && m_tables->text(watch->path) == path)
                out.push_back(watch->lastApplied);
    }
    return out;
}

VirtualTime ClientIndex::expiredAt(SessionId session) const {
    const auto it = m_expired.find(session);
    return it == m_expired.end() ? VirtualTime::never() : it->second;
}

}  // namespace qs::analysis
