#include "app/model/clients/session_ledger.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::app {

namespace {

bool inDataTable(tree::WatchKind kind) {
    return kind != tree::WatchKind::ChildWatch;
}
bool inChildTable(tree::WatchKind kind) {
    return kind != tree::WatchKind::DataWatch && kind != tree::WatchKind::ExistsWatch;
}
bool stays(tree::WatchKind kind) {
    return kind == tree::WatchKind::Persistent || kind == tree::WatchKind::PersistentRecursive;
}

}  // namespace

std::optional<tree::WatcherType> WatchSpan::at(VirtualTime t) const {
    const bool data = from <= t && t < dataTo;
    const bool child = from <= t && t < childTo;
    if (data && child) return tree::WatcherType::AnyWatches;
    if (data) return tree::WatcherType::DataWatches;
    if (child) return tree::WatcherType::ChildWatches;
    return std::nullopt;
}

void SessionLedger::observe(const trace::Batch& batch, const trace::Tables& tables) {
    for (const trace::Record& record : batch.records) {
        m_applied.fold(record);
        onNode(record);
        onSession(record, tables);
        onWatch(record, tables);
    }
}

void SessionLedger::close(ConnectionSpan& span, VirtualTime at) {
    if (!span.to.isNever()) return;
    span.to = at;
    for (WatchSpan& watch : span.watches) {
        watch.dataTo = std::min(watch.dataTo, at);
        watch.childTo = std::min(watch.childTo, at);
    }
}

void SessionLedger::onNode(const trace::Record& record) {
    if (trace::as<trace::NodeKilled>(record)) {
        for (auto& [id, span] : m_connections) {
            if (span.node == record.node) close(span, record.at);
        }
    }
}

void SessionLedger::onSession(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* connected = trace::as<trace::ClientConnected>(record)) {
        m_connections[connected->connection] = {record.node, connected->outside,   {}, record.at, VirtualTime::never(),
                                                {},          connected->connection};
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        const auto span = m_connections.find(opened->connection);
        if (span == m_connections.end()) return;
        span->second.session = opened->session;
        m_bySession[opened->session].push_back(opened->connection);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        const auto span = m_connections.find(gone->connection);
        if (span == m_connections.end()) return;
        span->second.isLeft = tables.said(gone->reason).phrase == Phrase::ClientClosed;
        close(span->second, record.at);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        m_expired.emplace(expired->session, record.at);
    }
}

void SessionLedger::onWatch(const trace::Record& record, const trace::Tables& tables) {
    // Takes the watches on `path` out of the data table if `data`, and out of the child table if `child`. `onceOnly`:
    // persistent watches stay. A long trace may name one path with several references.
    const auto end = [&](ConnectionSpan& span, bool data, bool child, bool onceOnly, trace::TextRef path) {
        for (WatchSpan& watch : span.watches) {
            const bool isThere = watch.path == path || tables.text(watch.path) == tables.text(path);
            if (!isThere || (onceOnly && stays(watch.kind))) continue;
            if (data) watch.dataTo = std::min(watch.dataTo, record.at);
            if (child) watch.childTo = std::min(watch.childTo, record.at);
        }
    };
    if (const auto* set = trace::as<trace::WatchSet>(record)) {
        const auto span = m_connections.find(set->connection);
        if (span == m_connections.end()) return;
        const bool data = inDataTable(set->kind);
        const bool child = inChildTable(set->kind);
        end(span->second, data, child, false, set->path);
        const VirtualTime open = VirtualTime::never();
        span->second.watches.push_back({set->kind, set->path, record.seq, m_applied.of(record.node), record.at,
                                        data ? open : record.at, child ? open : record.at});
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(record)) {
        const auto span = m_connections.find(removed->connection);
        if (span == m_connections.end()) return;
        const bool data = removed->type != tree::WatcherType::ChildWatches;
        const bool child = removed->type != tree::WatcherType::DataWatches;
        end(span->second, data, child, false, removed->path);
    } else if (const auto* fired = trace::as<trace::WatchFired>(record)) {
        m_fired.push_back({record.seq, record.at, record.node, fired->session, fired->type, fired->path});
        const auto span = m_connections.find(fired->connection);
        if (span == m_connections.end()) return;
        using enum tree::WatchEventType;
        const bool data = fired->type != NodeChildrenChanged;
        const bool child = fired->type == NodeChildrenChanged || fired->type == NodeDeleted;
        end(span->second, data, child, true, fired->path);
    }
}

const ConnectionSpan* SessionLedger::connection(ConnectionId id) const {
    const auto it = m_connections.find(id);
    return it == m_connections.end() ? nullptr : &it->second;
}

const ConnectionSpan* SessionLedger::connectionOf(SessionId session, VirtualTime t) const {
    const auto it = m_bySession.find(session);
    if (it == m_bySession.end()) return nullptr;
    const ConnectionSpan* closed = nullptr;
    for (auto id = it->second.rbegin(); id != it->second.rend(); ++id) {
        const ConnectionSpan& span = m_connections.at(*id);
        if (span.at(t)) return &span;
        if (!closed && span.from <= t) closed = &span;
    }
    return closed;
}

VirtualTime SessionLedger::closedLast(SessionId session, VirtualTime t) const {
    VirtualTime out;
    const auto it = m_bySession.find(session);
    if (it == m_bySession.end()) return out;
    for (const ConnectionId id : it->second)
        if (const VirtualTime to = m_connections.at(id).to; to <= t) out = std::max(out, to);
    return out;
}

std::vector<trace::TxnRef> SessionLedger::readings(SessionId session, const std::string& path, tree::WatchKind kind,
                                                   VirtualTime t, const trace::Tables& tables) const {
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
            if (watch->kind == kind && watch->from <= t && tables.text(watch->path) == path) out.push_back(watch->seen);
    }
    return out;
}

VirtualTime SessionLedger::expiredAt(SessionId session) const {
    const auto it = m_expired.find(session);
    return it == m_expired.end() ? VirtualTime::never() : it->second;
}

}  // namespace qs::app
