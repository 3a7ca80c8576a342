#include "app/model/recipes/lock_queue.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/containers.h"
#include "engine/client/recipes/lock_contender.h"

namespace qs::model {

namespace {

using ContenderKind = recipes::LockContender::Kind;
using LockLibrary = recipes::LockContender::Library;

/// A znode in the queue, with its parsed name.
struct QueuedZnode : recipes::LockContender {
    std::string name;
    const tree::Znode* znode = nullptr;
};

/// What one client watches in the queue. Entries are identified by their positions.
struct QueueWatches {
    /// The closest watched entry before the client's own. A session can have several entries, each with its own watch.
    std::optional<std::size_t> earlier;
    std::set<std::size_t> later;
    bool coversWholeQueue = false;  ///< Whether the client watches the children of the lock's path.
};

/// Marks the clients whose chain of watches leads back to themselves.
void markDeadlocks(std::vector<LockEntry>& queue) {
    const auto isWaiting = [](const LockEntry& entry) {
        return entry.watchedEntryIndex && !entry.isHolder && !entry.isUncertain;
    };

    for (std::size_t start = 0; start < queue.size(); ++start) {
        // Every cycle contains a watch on a later entry, so the search starts only at those.
        const bool waitsForLaterEntry = isWaiting(queue[start]) && *queue[start].watchedEntryIndex > start;
        if (!waitsForLaterEntry) continue;

        std::set<std::size_t> chain;
        std::size_t position = start;
        while (isWaiting(queue[position]) && !chain.contains(position)) {
            chain.insert(position);
            position = *queue[position].watchedEntryIndex;
        }
        if (position != start) continue;

        for (const std::size_t member : chain)
            queue[member].isDeadlocked = true;
    }
}

class LockQueueReader {
public:
    LockQueueReader(const std::string& path, const LockEvidence& evidence) : m_evidence(evidence) {
        m_lock.path = path;
    }

    LockState read() && {
        readEntries();

        std::set<LockLibrary> holdingLibraries;
        for (std::size_t position = 0; position < m_znodes.size(); ++position) {
            const QueueWatches watches = watchesAt(position);
            decideState(position, watches);
            countWakeup(position, watches);

            const LockEntry& entry = m_lock.queue[position];
            if (entry.isHolder) holdingLibraries.insert(m_znodes[position].library);
            if (entry.watchedEntryIndex || m_znodes[position].kind != ContenderKind::Unknown) m_lock.isLockQueue = true;
        }

        m_lock.hasMixedLibraries =
            holdingLibraries.contains(LockLibrary::Kazoo) && holdingLibraries.contains(LockLibrary::Curator);
        markDeadlocks(m_lock.queue);
        m_lock.notifiedClientCount = countNotifiedClients();
        return std::move(m_lock);
    }

private:
    void readEntries() {
        m_evidence.tree.forEachChild(m_lock.path, [&](std::string_view name, const tree::Znode& znode) {
            if (znode.kind != tree::ZnodeKind::Ephemeral) return true;

            const std::string path = m_lock.path + '/' + std::string(name);
            if (const auto contender = m_evidence.clients.locks.contenderOf(path, znode.czxid))
                m_znodes.push_back({*contender, std::string(name), &znode});
            return true;
        });
        std::ranges::sort(m_znodes, {}, &QueuedZnode::sequenceNumber);

        m_lock.queueLength = m_znodes.size();
        m_znodes.resize(std::min(m_znodes.size(), LockState::MaxQueueEntries));

        for (const QueuedZnode& each : m_znodes) {
            m_positionsByName.emplace(each.name, m_lock.queue.size());
            LockEntry& entry = m_lock.queue.emplace_back(m_evidence.entryOf(each.name, *each.znode));
            entry.isReader = each.kind == ContenderKind::Reader;
        }
    }

    /// Returns whether the order of the queue lets the entry at `position` hold the lock.
    bool isUnblocked(std::size_t position) const {
        const LockEntry& entry = m_lock.queue[position];
        for (std::size_t earlier = 0; earlier < position; ++earlier) {
            // By default, the client libraries ignore each other's znodes.
            if (m_znodes[earlier].library != m_znodes[position].library) continue;

            // Readers share the lock. A client that holds the write lock can also take the read lock.
            const LockEntry& other = m_lock.queue[earlier];
            const bool canShare = entry.isReader && (other.isReader || other.session == entry.session);
            if (!canShare) return false;
        }
        return true;
    }

    QueueWatches watchesAt(std::size_t position) const {
        const SessionId session = m_lock.queue[position].session;
        QueueWatches out;
        out.coversWholeQueue = m_evidence.watchesChildren(session, m_lock.path);

        for (const analysis::WatchSpan& watch : m_evidence.watchesOf(session)) {
            const std::string& path = m_evidence.index.tables().text(watch.path);
            if (path.empty() || tree::parentPath(path) != m_lock.path) continue;
            auto* found = findValue(m_positionsByName, tree::baseName(path));
            if (!found) continue;

            const std::size_t watched = *found;
            if (watched < position) {
                out.earlier = std::max(out.earlier.value_or(0), watched);
            } else if (!belongsToLaterEntry(watch, session, m_lock.queue[watched].token)) {
                out.later.insert(watched);
            }
        }
        return out;
    }

    /// Returns whether the session, when it set the watch, had an entry that was no older than the watched one. The
    /// watch then belongs to that entry. It stays behind if the client gives up waiting.
    bool belongsToLaterEntry(const analysis::WatchSpan& watch, SessionId session, Zxid watchedToken) const {
        const tree::Tree treeAtWatch = m_evidence.index.treeAfter(watch.lastApplied);
        return std::ranges::any_of(treeAtWatch.ephemeralsOf(session), [&](const std::string& znode) {
            return tree::parentPath(znode) == m_lock.path && treeAtWatch.find(znode)->czxid >= watchedToken;
        });
    }

    /// Decides whether the client holds the lock, and whom it waits for. Its watches take precedence over the order.
    void decideState(std::size_t position, const QueueWatches& watches) {
        LockEntry& entry = m_lock.queue[position];
        const bool isUnknownKind = m_znodes[position].kind == ContenderKind::Unknown;
        const bool isKazooReader = entry.isReader && m_znodes[position].library == LockLibrary::Kazoo;
        // A client with more watches is observing the queue.
        const bool watchesOneLaterEntry = watches.later.size() == 1 && !watches.coversWholeQueue;

        if (watchesOneLaterEntry && (isKazooReader || isUnknownKind)) {
            // kazoo's read lock waits for any writer, even for a later one. An unknown recipe may do the same.
            entry.watchedEntryIndex = *watches.later.begin();
            entry.isUncertain = isUnknownKind;
        } else if (watches.earlier) {
            // The client waits, even for another library or for another thread of its session, unless both are readers.
            const bool areBothReaders = entry.isReader && m_lock.queue[*watches.earlier].isReader;
            entry.watchedEntryIndex = watches.earlier;
            entry.isHolder = areBothReaders && isUnblocked(position);
        } else {
            // A blocked client that does not wait for anything may be a reader of an unknown recipe.
            entry.isHolder = isUnblocked(position);
            entry.isUncertain = isUnknownKind && !entry.isHolder && !watches.coversWholeQueue;
        }
    }

    /// Counts the client if the deletion of the first entry would notify it. Requires: decideState() has been called.
    void countWakeup(std::size_t position, const QueueWatches& watches) {
        const LockEntry& entry = m_lock.queue[position];
        const bool watchesFirstEntry = watches.coversWholeQueue || entry.watchedEntryIndex == 0UZ;
        if (position == 0 || !watchesFirstEntry) return;

        // Waking further readers is not wasteful, because they can share the lock.
        ++m_lock.wakeupCount;
        if (m_lock.wakeupCount > 1 && !entry.isReader) m_lock.hasHerdEffect = true;
    }

    /// Counts the watch events for the znode most recently deleted from the queue. Only recent events are examined.
    int countNotifiedClients() const {
        constexpr VirtualTime ShownFor = VirtualTime::ofMs(15'000);
        constexpr std::ptrdiff_t MaxEvents = 1000;

        const TraceIndex& index = m_evidence.index;
        const std::vector<analysis::WatchEvent>& fired = m_evidence.clients.sessions.watchEvents();
        const auto end = std::ranges::upper_bound(fired, index.now(), {}, &analysis::WatchEvent::at);
        const auto begin = end - std::min(MaxEvents, end - fired.begin());

        const std::string* lastDeleted = nullptr;
        int out = 0;
        for (auto event = end; event != begin;) {
            --event;
            if (index.now() - event->at > ShownFor) break;

            const std::string& path = index.tables().text(event->path);
            if (event->type != tree::WatchEventType::NodeDeleted || tree::parentPath(path) != m_lock.path) continue;
            if (!lastDeleted) lastDeleted = &path;
            if (path == *lastDeleted) ++out;
        }
        return out;
    }

    const LockEvidence& m_evidence;
    LockState m_lock;
    std::vector<QueuedZnode> m_znodes;  ///< One for each entry of `m_lock.queue`.
    std::map<std::string_view, std::size_t> m_positionsByName;
};

}  // namespace

LockState lockQueueAt(const std::string& path, const LockEvidence& evidence) {
    return LockQueueReader(path, evidence).read();
}

}  // namespace qs::model
