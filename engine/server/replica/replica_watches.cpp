#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/replica.h"

namespace qs::node {

void Replica::watch(ConnectionId id, tree::WatchKind kind, const std::string& path, Effects& out) {
    m_watches.add(id, kind, path);
    emitEvent(out, trace::WatchSet{id, m_connections.at(id).session, kind, {}}, path);
}

/// Whether the connection must go, because the watches of all take too much memory and it has a large share.
bool Replica::hasTooManyWatches(ConnectionId id) const {
    constexpr std::size_t ManyBytes = std::size_t{512} << 20U;
    constexpr std::size_t Share = std::size_t{64} << 20U;
    return m_watches.bytes() > ManyBytes && m_watches.bytesOf(id) > Share;
}

/// Traces and counts an event that the caller sends.
void Replica::noteEvent(ConnectionId id, const codec::WatcherEvent& event, std::size_t frameSize, Effects& out) {
    Connection& c = m_connections.at(id);
    if (m_config.traced != trace::Level::Off)
        emitEvent(out, trace::WatchFired{id, c.session, event.type, {}}, event.path);
    ++c.statistics.sent;
    ++m_statistics.sent;
    m_statistics.responseSizes.add(frameSize - codec::LengthSize);
    m_statistics.watchBytes += frameSize - codec::LengthSize;
}

/// Sends the watch events of one transaction, or as many as the turn allows. Requires: no events are due.
void Replica::fireWatches(std::vector<tree::Change>&& changes, Effects& out) {
    constexpr std::size_t Many = 100;
    if (m_watches.size() == 0 || changes.empty()) return;
    const bool gathers = changes.size() >= Many;
    m_dueEvents = DueEvents{std::move(changes), 0, gathers};
    sendDueEvents(Pace::InTurns, out);
}

/// Goes on with the events of all connections, and with the answers that wait behind them. Requires: some are due.
void Replica::sendDueEvents(Pace pace, Effects& out) {
    DueEvents& due = *m_dueEvents;
    const auto isAhead = [&due](ConnectionId id) {
        const auto share = due.shares.find(id);
        return share != due.shares.end() && share->second.fired > due.fired;
    };
    const tree::Audience others{{}, isAhead};
    for (; due.fired < due.changes.size() && goesOn(pace); ++due.fired)
        fire(due.changes[due.fired], others, out);
    while (!due.shares.empty() && goesOn(pace)) {
        const ConnectionId id = due.shares.begin()->first;
        sendShare(id, out);
        pump(id, out);
        if (!m_dueEvents) return;  // a write that it has forwarded can end the leadership, which applies the log
        due.shares.erase(id);
    }
    due.gathers = true;
    if (due.fired == due.changes.size() && due.shares.empty()) m_dueEvents.reset();
}

/// Does all the rest, because the peer has applied further transactions. The reads that wait do not see these.
/// Requires: events are due.
void Replica::finishDueEvents(Effects& out) {
    std::optional<View> before = std::exchange(m_view, std::move(m_dueEvents->view));
    sendDueEvents(Pace::AtOnce, out);
    m_view = std::move(before);
}

/// Goes on with the events of one connection, which may close it. Returns false if its turn is over before the last
/// one. Later changes to its watches do not meet the changes of this transaction. Requires: events are due.
bool Replica::catchUp(ConnectionId id, Pace pace, Effects& out) {
    DueEvents& due = *m_dueEvents;
    std::size_t& fired = due.shares[id].fired;
    fired = m_watches.bytesOf(id) == 0 ? due.changes.size() : std::max(fired, due.fired);
    for (; fired < due.changes.size(); ++fired) {
        if (pace == Pace::InTurns && turnIsOver(id)) return false;
        fire(due.changes[fired], {id}, out);
    }
    sendShare(id, out);
    return true;
}

void Replica::sendShare(ConnectionId id, Effects& out) {
    constexpr std::size_t Send = 1024;  // work for a call of the system
    DueEvents::Share& share = m_dueEvents->shares.at(id);
    if (!share.events.empty()) {
        std::size_t size = 0;
        for (const std::uint32_t each : share.events)
            size += m_dueEvents->frames[each].size();
        std::string frames;
        frames.reserve(size);
        for (const std::uint32_t each : std::exchange(share.events, {}))
            frames += m_dueEvents->frames[each];
        m_worked += Send + size;
        sendEvents(id, std::move(frames), out);
    }
    if (share.isFlooded) closeConnection(id, say<Phrase::TooManyEvents>(), out);
}

void Replica::sendEvents(ConnectionId id, std::string frames, Effects& out) {
    if (m_longRead && m_longRead->connection == id) {
        m_longRead->events += frames;
    } else {
        out.push_back(ClientSend{id, std::move(frames), true});
    }
}

void Replica::fire(const tree::Change& change, const tree::Audience& audience, Effects& out) {
    constexpr std::size_t LookUp = 32;  // work for a change besides its path, its events and the watches it frees
    constexpr std::size_t Visit = 16;   // work for each of WatchTable::visits()
    const std::size_t bytesBefore = m_watches.bytes();
    const std::size_t visitsBefore = m_watches.visits();
    std::map<tree::WatchEventType, std::int64_t> watchers;
    for (const tree::Firing& firing : m_watches.fire(change, audience)) {
        watchers[firing.type] += std::ssize(firing.connections);
        deliver(firing, out);
    }
    for (const auto& [type, count] : watchers)
        m_statistics.watchers[type].add(count);
    m_worked += LookUp + change.path.size() + (bytesBefore - m_watches.bytes()) / 4;
    m_worked += Visit * (m_watches.visits() - visitsBefore);
}

/// Sends one event, or gathers it. A client without READ permission on the znode that the event names does not get it,
/// but its one-shot watch is used up all the same (CVE-2024-23944).
void Replica::deliver(const tree::Firing& firing, Effects& out) {
    const codec::WatcherEvent event{firing.type, firing.path};
    const std::string frame = codec::encodeWatcherEvent(event);
    const bool isOpen = firing.readable == tree::openAcl();
    m_worked += firing.connections.size() * frame.size();
    if (m_dueEvents->gathers) m_dueEvents->frames.push_back(frame);
    for (const ConnectionId id : firing.connections) {
        if (!hasRoomFor(id, event.path.size())) {
            m_dueEvents->shares[id].isFlooded = true;
            m_watches.remove(id);
            continue;
        }
        if (!isOpen && !may(id, firing.readable, tree::Perm::Read) && !QS_MUTANT(EventsIgnoreAcl)) continue;
        noteEvent(id, event, frame.size(), out);
        if (m_dueEvents->gathers) {
            m_dueEvents->shares[id].events.push_back(static_cast<std::uint32_t>(m_dueEvents->frames.size() - 1));
        } else {
            sendEvents(id, frame, out);
        }
    }
}

/// Counts an event against the limits for those of one step, which may deliver many transactions. Beyond ManyBytes each
/// connection still has a share, so that a crowd of watchers with few events each is served. After one refusal, all
/// further events of the connection are refused.
bool Replica::hasRoomFor(ConnectionId id, std::size_t pathSize) {
    constexpr std::size_t Event = 128;  // bytes that an event counts besides its path
    constexpr std::size_t ManyBytes = std::size_t{32} << 20U;
    constexpr std::size_t Share = std::size_t{256} << 10U;
    constexpr std::size_t MostBytes = std::size_t{128} << 20U;
    const std::size_t bytes = Event + pathSize;
    m_eventBytes += bytes;
    if (m_eventBytes <= ManyBytes) return true;
    return (m_excessEventBytes[id] += bytes) <= Share && m_eventBytes <= MostBytes;
}

/// Goes on with the watches of a setWatches request, by which a client that has reconnected restores them. Returns
/// false if the turn was over before the last one; true for any other request.
bool Replica::restoreWatches(ConnectionId id, Waiting& w, Effects& out) {
    const auto* r = std::get_if<codec::SetWatchesRequest>(&w.frame.request);
    if (!r) return true;
    using enum tree::WatchKind;
    std::size_t first = 0;  // number of the watches in the lists before
    for (const auto& [kind, paths] : {std::pair{DataWatch, &r->data},
                                      {ExistsWatch, &r->exist},
                                      {ChildWatch, &r->child},
                                      {Persistent, &r->persistent},
                                      {PersistentRecursive, &r->persistentRecursive}}) {
        for (; w.restored < first + paths->size(); ++w.restored) {
            if (workLeft() == 0 && m_connections.at(id).underWay == 0) return false;
            restoreWatch(id, kind, (*paths)[w.restored - first], r->relativeZxid, out);
        }
        first += paths->size();
    }
    return true;
}

/// Registers the watch, or sends the event that its client has missed since the zxid `seen`. Departs from 3.8.6: such
/// an event needs READ permission, too.
void Replica::restoreWatch(ConnectionId id, tree::WatchKind kind, const std::string& path, Zxid seen, Effects& out) {
    m_worked += tree::WatchTable::bytesFor(path);
    if (tree::isTooDeep(kind, path)) return;
    emitEvent(out, trace::WatchRestored{id, m_connections.at(id).session, kind, seen, {}}, path);
    const auto missed = tree::missedEvent(tree(), kind, path, seen);
    if (!missed) return watch(id, kind, path, out);
    const tree::Znode* node = tree().find(path);
    if (node && !may(id, node->acl, tree::Perm::Read) && !QS_MUTANT(EventsIgnoreAcl)) return;
    const codec::WatcherEvent event{*missed, path};
    std::string frame = codec::encodeWatcherEvent(event);
    noteEvent(id, event, frame.size(), out);
    out.push_back(ClientSend{id, std::move(frame), true});
}

}  // namespace qs::node
