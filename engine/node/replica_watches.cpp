#include <set>

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/node/replica.h"

namespace qs::node {

void Replica::watch(ConnectionId id, tree::WatchKind kind, const std::string& path, Effects& out) {
    m_watches.add(id, kind, path);
    emitEvent(out, trace::WatchSet{id, m_connections.at(id).session, kind, {}}, path);
}

void Replica::notify(ConnectionId id, tree::WatchEventType type, const std::string& path, Effects& out) {
    emitEvent(out, trace::WatchFired{id, m_connections.at(id).session, type, {}}, path);
    std::string event = codec::encodeWatcherEvent({type, path});
    m_statistics.responseSizes.add(event.size() - codec::LengthSize);
    m_statistics.watchBytes += event.size() - codec::LengthSize;
    sendTo(id, std::move(event), out, true);
}

/// Sends the watch events of one transaction. A client without READ permission on the znode that an event names does
/// not get the event, but its one-shot watch is used up all the same (CVE-2024-23944). A connection is closed if there
/// is no room for one of its events.
void Replica::fireWatches(const tree::Outcome& outcome, Effects& out) {
    std::set<ConnectionId> flooded;
    for (const tree::Change& change : outcome.changes) {
        std::map<tree::WatchEventType, std::int64_t> watchers;
        for (const tree::FiredWatch& fired : m_watches.fire(change)) {
            ++watchers[fired.type];
            if (!hasRoomFor(fired)) {
                flooded.insert(fired.connection);
                m_watches.remove(fired.connection);
                continue;
            }
            const bool mayHear = may(fired.connection, fired.readable, tree::Perm::Read);
            if (mayHear || QS_MUTANT(EventsIgnoreAcl)) notify(fired.connection, fired.type, fired.path, out);
        }
        for (const auto& [type, count] : watchers)
            m_statistics.watchers[type].add(count);
    }
    for (const ConnectionId id : flooded)
        closeConnection(id, say<Phrase::TooManyEvents>(), out);
}

/// Counts an event against the limits of this step, which may deliver many transactions. Beyond ManyBytes each
/// connection still has a share, so that a crowd of watchers with few events each is served. After one refusal, all
/// further events of the connection are refused.
bool Replica::hasRoomFor(const tree::FiredWatch& event) {
    constexpr std::size_t Event = 128;  // bytes that an event counts besides its path
    constexpr std::size_t ManyBytes = std::size_t{32} << 20U;
    constexpr std::size_t Share = std::size_t{256} << 10U;
    constexpr std::size_t MostBytes = std::size_t{128} << 20U;
    const std::size_t bytes = Event + event.path.size();
    m_eventBytes += bytes;
    if (m_eventBytes <= ManyBytes) return true;
    return (m_excessEventBytes[event.connection] += bytes) <= Share && m_eventBytes <= MostBytes;
}

/// Restores the watches of a client that has reconnected, and sends the events that it missed. Departs from 3.8.6: such
/// an event needs READ permission, too.
void Replica::setWatches(ConnectionId id, const codec::SetWatchesRequest& r, Effects& out) {
    const auto each = [&](tree::WatchKind kind, const std::vector<std::string>& paths) {
        for (const std::string& path : paths) {
            emitEvent(out, trace::WatchRestored{id, m_connections.at(id).session, kind, r.relativeZxid, {}}, path);
            const auto missed = tree::missedEvent(tree(), kind, path, r.relativeZxid);
            if (!missed) {
                watch(id, kind, path, out);
                continue;
            }
            const tree::Znode* node = tree().find(path);
            const bool mayHear = !node || may(id, node->acl, tree::Perm::Read);
            if (mayHear || QS_MUTANT(EventsIgnoreAcl)) notify(id, *missed, path, out);
        }
    };
    each(tree::WatchKind::DataWatch, r.data);
    each(tree::WatchKind::ExistsWatch, r.exist);
    each(tree::WatchKind::ChildWatch, r.child);
    each(tree::WatchKind::Persistent, r.persistent);
    each(tree::WatchKind::PersistentRecursive, r.persistentRecursive);
}

}  // namespace qs::node
