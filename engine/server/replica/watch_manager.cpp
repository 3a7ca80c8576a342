#include "engine/server/replica/watch_manager.h"

#include <utility>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/access_control.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/read_path.h"

namespace qs::replica {

namespace {

/// Records a watch event in the trace and the statistics. The caller sends the event.
void recordEvent(ClientConnection& c, const codec::WatcherEvent& event, std::size_t frameSize, StepContext& ctx) {
    // emitEvent() checks this too, but only after the path has been copied.
    const bool isTraced = ctx.config.traceLevel != trace::TraceLevel::Off;
    if (isTraced) ctx.emitEvent(trace::WatchFired{c.id, c.session, event.type, {}}, event.path);

    const std::size_t payloadSize = frameSize - codec::LengthPrefixBytes;
    ctx.statistics.countSent(c.statistics);
    ctx.statistics.responseSizes.add(payloadSize);
    ctx.statistics.watchEventBytes += payloadSize;
}

void sendEvents(ConnectionId id, std::string frames, StepContext& ctx) {
    // A long read sees an older tree than these events, and its reply may be partly sent. The events must wait for it.
    if (std::string* buffer = ctx.readPath.watchEventBuffer(id)) {
        *buffer += frames;
        return;
    }
    ctx.out.push_back(ClientSend{.connection = id, .bytes = std::move(frames), .isWatchEvent = true});
}

/// An event reveals the path of a znode and that it has changed, so it needs READ permission (CVE-2024-23944,
/// zookeeper-protocol.md 9.4).
bool maySeeEvent(const ClientConnection& c, const tree::AclList& acl, StepContext& ctx) {
    bool isPermitted = ctx.accessControl.permits(c, acl, tree::AclPermission::Read, ctx);
    if (QS_MUTANT(EventsIgnoreAcl)) isPermitted = true;
    return isPermitted;
}

bool hasTime(EventSendMode mode, const WorkBudget& budget) {
    return mode == EventSendMode::AtOnce || !budget.isExhausted();
}

}  // namespace

void WatchManager::add(const ClientConnection& c, tree::WatchKind kind, const std::string& path, StepContext& ctx) {
    m_table.add(c.id, kind, path);
    ctx.emitEvent(trace::WatchSet{c.id, c.session, kind, {}}, path);
}

bool WatchManager::remove(const ClientConnection& c, const std::string& path, tree::WatcherType type,
                          StepContext& ctx) {
    if (!m_table.remove(c.id, path, type)) return false;

    ctx.emitEvent(trace::WatchRemoved{c.id, c.session, type, {}}, path);
    return true;
}

bool WatchManager::restoreWatches(ClientConnection& c, PendingRequest& request, StepContext& ctx) {
    const auto* r = std::get_if<codec::SetWatchesRequest>(&request.frame.request);
    if (!r) return true;

    using enum tree::WatchKind;
    const std::pair<tree::WatchKind, const std::vector<std::string>*> lists[] = {
        {DataWatch, &r->dataWatches},
        {ExistsWatch, &r->existWatches},
        {ChildWatch, &r->childWatches},
        {Persistent, &r->persistentWatches},
        {PersistentRecursive, &r->persistentRecursiveWatches},
    };

    // The request numbers its watches across all lists, so that it can continue where its last time slice ended.
    std::size_t& next = request.restoredWatchCount;
    std::size_t listBegin = 0;
    for (const auto& [kind, paths] : lists) {
        const std::size_t listEnd = listBegin + paths->size();
        for (; next < listEnd; ++next) {
            // A request cannot wait while a later write is in flight. See ClientConnections::processQueue().
            const bool canWait = c.writesInFlight == 0;
            if (canWait && ctx.budget.isExhausted()) return false;

            restoreOne(c, kind, (*paths)[next - listBegin], r->relativeZxid, ctx);
        }
        listBegin = listEnd;
    }
    return true;
}

/// Registers the watch again, or sends its event if the znode has changed since the zxid `seen`. Without that event, a
/// client would never learn of a change that happened while it was disconnected (zookeeper-protocol.md 2.6).
void WatchManager::restoreOne(ClientConnection& c, tree::WatchKind kind, const std::string& path, Zxid seen,
                              StepContext& ctx) {
    ctx.budget.charge(tree::WatchTable::estimateBytesFor(path));
    if (tree::isWatchTooDeep(kind, path)) return;
    ctx.emitEvent(trace::WatchRestored{c.id, c.session, kind, seen, {}}, path);

    const auto missed = tree::missedEvent(ctx.replication.tree(), kind, path, seen);
    if (!missed) return add(c, kind, path, ctx);

    // Unlike in ZooKeeper 3.8.6, a missed event also needs READ permission. A deleted znode has no ACL to check.
    const tree::Znode* node = ctx.replication.tree().find(path);
    if (node && !maySeeEvent(c, node->acl, ctx)) return;
    if (!ctx.connections.passesEvent(c, path)) return;

    const codec::WatcherEvent event{*missed, path};
    std::string frame = codec::encodeWatcherEvent(event);
    recordEvent(c, event, frame.size(), ctx);
    ctx.out.push_back(ClientSend{.connection = c.id, .bytes = std::move(frame), .isWatchEvent = true});
}

void WatchManager::onDisconnected(ConnectionId id, WorkBudget& budget) {
    if (m_pending) m_pending->batches.erase(id);
    m_table.removeConnection(id);

    // A connection can have millions of watches. Those that do not fit in this time slice are freed as deferred work.
    const std::size_t work = m_table.sweepStaleWatches(budget.remainingWorkUnits());
    budget.charge(work);
}

bool WatchManager::exceedsWatchMemoryLimit(ConnectionId id) const {
    constexpr std::size_t MaxTotalBytes = 512UZ << 20U;
    constexpr std::size_t MaxOwnBytes = 64UZ << 20U;
    if (m_table.memoryUsage() <= MaxTotalBytes) return false;
    return m_table.memoryUsageOf(id) > MaxOwnBytes;
}

// --- Events --------------------------------------------------------------------------------------------------------

void WatchManager::triggerWatches(Zxid zxid, std::vector<tree::TreeChange>&& changes, StepContext& ctx) {
    if (m_table.size() == 0 || changes.empty()) return;

    constexpr std::size_t MinChangesToBatch = 100;
    const bool isBatched = changes.size() >= MinChangesToBatch;
    m_pending = PendingEvents{.zxid = zxid, .changes = std::move(changes), .isBatched = isBatched};
    sendPendingEvents(EventSendMode::Sliced, ctx);
}

void WatchManager::sendPendingEvents(EventSendMode mode, StepContext& ctx) {
    PendingEvents& pending = *m_pending;
    fireForAllConnections(mode, ctx);

    // Send each connection its batch, and then the replies that have waited for that batch.
    while (!pending.batches.empty() && hasTime(mode, ctx.budget)) {
        const ConnectionId id = pending.batches.begin()->first;
        sendBatch(id, ctx);
        ctx.connections.processQueue(id, ctx);

        // Forwarding a write can make the leader step down, which applies the log and clears the pending events.
        if (!m_pending) return;
        pending.batches.erase(id);
    }

    const bool isComplete = pending.firedCount == pending.changes.size() && pending.batches.empty();
    if (isComplete) return m_pending.reset();

    // The transaction has more events than fit into one time slice, so batching the rest is worth it.
    pending.isBatched = true;
}

/// Fires the remaining changes of the pending transaction, as far as the time allows.
void WatchManager::fireForAllConnections(EventSendMode mode, StepContext& ctx) {
    PendingEvents& pending = *m_pending;

    // sendEventsFor() may have fired a change for a connection already. Firing it again would duplicate the event of a
    // persistent watch, or trigger a watch that the connection has set after the transaction.
    const auto hasFiredEarly = [&pending](ConnectionId id) {
        auto* batch = findValue(pending.batches, id);
        return batch && batch->firedCount > pending.firedCount;
    };
    const tree::ConnectionFilter audience{.isExcluded = hasFiredEarly};

    while (pending.firedCount < pending.changes.size() && hasTime(mode, ctx.budget)) {
        fire(pending.changes[pending.firedCount], audience, ctx);
        ++pending.firedCount;
    }
}

bool WatchManager::sendEventsFor(ConnectionId id, EventSendMode mode, StepContext& ctx) {
    if (!m_pending) return true;

    // Skip the changes that have fired for all connections, or all changes if this connection has no watches.
    const std::vector<tree::TreeChange>& changes = m_pending->changes;
    std::size_t& firedCount = m_pending->batches[id].firedCount;
    const bool hasWatches = m_table.memoryUsageOf(id) != 0;
    firedCount = hasWatches ? std::max(firedCount, m_pending->firedCount) : changes.size();

    for (; firedCount < changes.size(); ++firedCount) {
        const bool mayYield = mode == EventSendMode::Sliced;
        if (mayYield && ctx.connections.mustYield(ctx.connections.at(id), ctx.budget)) return false;

        fire(changes[firedCount], {.onlyConnection = id}, ctx);
    }

    sendBatch(id, ctx);
    const bool isStillOpen = ctx.connections.find(id) != nullptr;
    return isStillOpen;
}

/// Sends the events that have been collected for the connection.
void WatchManager::sendBatch(ConnectionId id, StepContext& ctx) {
    Batch& batch = m_pending->batches.at(id);
    if (!batch.events.empty()) {
        constexpr std::size_t SystemCallCost = 1024;
        std::string frames = takeFrames(batch);
        ctx.budget.charge(SystemCallCost + frames.size());
        sendEvents(id, std::move(frames), ctx);
    }

    // The connection has lost events. If it stayed open, its client would rely on data that has changed.
    if (batch.hasOverflowed) ctx.connections.close(id, makeText<Phrase::TooManyEvents>(), ctx);
}

/// Removes the events from the batch, and returns their frames as one string.
std::string WatchManager::takeFrames(Batch& batch) const {
    const std::vector<std::uint32_t> events = std::exchange(batch.events, {});

    std::size_t size = 0;
    for (const std::uint32_t index : events)
        size += m_pending->frames[index].size();

    std::string frames;
    frames.reserve(size);
    for (const std::uint32_t index : events)
        frames += m_pending->frames[index];
    return frames;
}

/// Delivers the events that one change causes for the connections in `audience`, and removes their one-time watches.
void WatchManager::fire(const tree::TreeChange& change, const tree::ConnectionFilter& audience, StepContext& ctx) {
    const std::size_t bytesBefore = m_table.memoryUsage();
    const std::size_t visitsBefore = m_table.visitCount();

    std::map<tree::WatchEventType, std::int64_t> watcherCounts;
    for (const tree::TriggeredEvent& firing : m_table.fire(change, audience)) {
        watcherCounts[firing.type] += std::ssize(firing.connections);
        deliver(firing, ctx);
    }
    for (const auto& [type, count] : watcherCounts)
        ctx.statistics.watchersPerChange[type].add(count);

    // Charge the work in the watch table. deliver() has charged the events.
    constexpr std::size_t LookupCost = 32;
    constexpr std::size_t VisitCost = 16;
    constexpr std::size_t FreedBytesPerWorkUnit = 4;
    const std::size_t freedBytes = bytesBefore - m_table.memoryUsage();
    const std::size_t visits = m_table.visitCount() - visitsBefore;
    ctx.budget.charge(LookupCost + change.path.size());
    ctx.budget.charge(VisitCost * visits);
    ctx.budget.charge(freedBytes / FreedBytesPerWorkUnit);
}

/// Sends one event to each of its watchers, or adds it to their batches.
void WatchManager::deliver(const tree::TriggeredEvent& firing, StepContext& ctx) {
    // The event is encoded once for all watchers.
    const codec::WatcherEvent event{firing.type, firing.path, m_pending->zxid};
    const std::string frame = codec::encodeWatcherEvent(event);
    ctx.budget.charge(firing.connections.size() * frame.size());
    if (m_pending->isBatched) m_pending->frames.push_back(frame);

    const bool isOpenToAll = firing.acl == tree::openAcl();
    for (const ConnectionId id : firing.connections) {
        // A connection that exceeds the memory limit loses its watches now, and is closed in sendBatch().
        const bool fitsInMemory = reserve(id, event.path.size());
        if (!fitsInMemory) {
            m_pending->batches[id].hasOverflowed = true;
            m_table.removeConnection(id);
            continue;
        }

        // As in ZooKeeper, a one-time watch is used up even if its event is withheld.
        ClientConnection& c = ctx.connections.at(id);
        if (!isOpenToAll && !maySeeEvent(c, firing.acl, ctx)) continue;
        if (!ctx.connections.passesEvent(c, event.path)) continue;

        recordEvent(c, event, frame.size(), ctx);
        if (m_pending->isBatched) {
            const auto frameIndex = static_cast<std::uint32_t>(m_pending->frames.size() - 1);
            m_pending->batches[id].events.push_back(frameIndex);
        } else {
            sendEvents(id, frame, ctx);
        }
    }
}

void WatchManager::beginStep() {
    if (m_eventBytes == 0) return;

    // Keep the count while events are pending, because they belong to an earlier step.
    if (m_pending) return;

    m_eventBytes = 0;
    m_excessBytes.clear();
}

/// Charges a watch event against the memory limits of the current step, which may deliver many transactions. Returns
/// false if the event must not be sent. The counts only grow, so the connection's later events are then refused too.
bool WatchManager::reserve(ConnectionId id, std::size_t pathSize) {
    constexpr std::size_t OverheadBytes = 128;
    constexpr std::size_t SoftLimitBytes = 32UZ << 20U;
    constexpr std::size_t HardLimitBytes = 128UZ << 20U;
    constexpr std::size_t AllowanceBytes = 256UZ << 10U;

    const std::size_t bytes = OverheadBytes + pathSize;
    m_eventBytes += bytes;
    if (m_eventBytes <= SoftLimitBytes) return true;

    // Above the soft limit, each connection still has a small allowance, so that clients with few events receive them.
    std::size_t& excessBytes = m_excessBytes[id];
    excessBytes += bytes;
    return excessBytes <= AllowanceBytes && m_eventBytes <= HardLimitBytes;
}

}  // namespace qs::replica
