#include "app/model/recipes/lock_state.h"

#include <QCoreApplication>
#include <QLocale>
#include <algorithm>
#include <map>
#include <set>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/clients/semaphore_paths.h"
#include "app/model/recipes/watched_reads.h"
#include "app/model/state/recipe_tracker.h"
#include "app/model/store/znode_text.h"
#include "engine/analysis/program_name.h"
#include "engine/client/recipes/lock_contender.h"

namespace qs::model {

namespace {

using recipes::LockContender;

/// The number of recent watches to examine per client. A lock client normally has one.
constexpr std::ptrdiff_t MaxWatches = 32;
constexpr std::size_t MaxLost = 8;
constexpr int MaxExaminedSiblings = 64;

struct LossText {
    Q_DECLARE_TR_FUNCTIONS(LossText)
};

struct ContenderZnode {
    std::int64_t number = 0;
    std::string name;
    const tree::Znode* znode = nullptr;
    LockContender::Kind kind{};
    LockContender::Library library{};
};

std::vector<ContenderZnode> contendersIn(const tree::Tree& tree, const std::string& path, const LockTracker& locks) {
    std::vector<ContenderZnode> out;
    tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind != tree::ZnodeKind::Ephemeral) return true;
        if (const auto contender = locks.contenderOf(path + '/' + std::string(name), znode.czxid))
            out.push_back({contender->sequenceNumber, std::string(name), &znode, contender->kind, contender->library});
        return true;
    });
    std::ranges::sort(out, {}, &ContenderZnode::number);
    return out;
}

/// Counts the watch events for the znode most recently deleted from the lock queue. Only recent events are examined.
int countNotified(const std::string& path, const TraceIndex& index, const analysis::ClientIndex& clientIndex) {
    constexpr VirtualTime ShownFor = VirtualTime::ofMs(15'000);
    constexpr std::ptrdiff_t MaxEvents = 1000;

    const std::vector<analysis::WatchEvent>& fired = clientIndex.watchEvents();
    const auto end = std::ranges::upper_bound(fired, index.now(), {}, &analysis::WatchEvent::at);
    const auto begin = end - std::min(MaxEvents, end - fired.begin());

    const std::string* deleted = nullptr;
    int out = 0;
    for (auto event = end; event != begin;) {
        --event;
        if (index.now() - event->at > ShownFor) break;
        const std::string& each = index.tables().text(event->path);
        if (event->type != tree::WatchEventType::NodeDeleted || tree::parentPath(each) != path) continue;
        if (!deleted) deleted = &each;
        if (*deleted == each) ++out;
    }
    return out;
}

/// Calls f(path, watch) for the session's recent watches that are set at the cursor.
template <class F>
void forEachWatch(SessionId session, const TraceIndex& index, F f) {
    const analysis::ConnectionSpan* span = index.clientIndex().connectionOf(session, index.now());
    if (!span) return;

    const auto end =
        std::ranges::upper_bound(span->watches, index.shownState().seq(), {}, &analysis::WatchSpan::setSeq);
    for (auto watch = end - std::min(MaxWatches, end - span->watches.begin()); watch != end; ++watch)
        if (watch->isSetAt(index.now())) f(index.tables().text(watch->path), *watch);
}

bool reportsChildren(const analysis::WatchSpan& watch) {
    return !tree::selects(tree::WatcherType::DataWatches, watch.kind);
}

bool watchesChildrenOf(const std::string& path, SessionId session, const TraceIndex& index) {
    bool out = false;
    forEachWatch(session, index, [&](const std::string& watched, const analysis::WatchSpan& watch) {
        out = out || (watched == path && reportsChildren(watch));
    });
    return out;
}

LockEntry entryOf(SessionId session, const tree::Tree& tree, const TraceIndex& index, const ClientInfo& clients) {
    LockEntry out{{}, session, {}, clientNameOrSessionId(session, clients.requests), {}};
    const tree::SessionInfo* info = tree.sessions().find(session);
    out.timeoutMs = info ? info->timeoutMs : 0;
    out.lifetime = sessionLifetime(session, out.timeoutMs, index, clients);
    return out;
}

LockEntry entryOf(std::string_view name, const tree::Znode& znode, const tree::Tree& tree, const TraceIndex& index,
                  const ClientInfo& clients) {
    LockEntry out = entryOf(znode.owner, tree, index, clients);
    out.znodeName = name;
    out.token = znode.czxid;
    out.data = lockDataText(znode.data, out.clientLabel);
    return out;
}

/// Returns whether the session has a znode under `path` that was created by transaction `czxid` or later. A watch that
/// was set in that state belongs to that znode. It stays behind if the client gives up waiting.
bool hadEntryFrom(Zxid czxid, SessionId session, const std::string& path, const tree::Tree& tree) {
    return std::ranges::any_of(tree.ephemeralsOf(session), [&](const std::string& znode) {
        return tree::parentPath(znode) == path && tree.find(znode)->czxid >= czxid;
    });
}

/// Finds the queue entry that the client at `position` watches, and corrects what the order of the queue suggests.
/// Increments the wakeup count if releasing the lock would notify this client.
void applyWatches(LockState& state, std::size_t position, const ContenderZnode& contender,
                  const std::map<std::string_view, std::size_t>& positions, const TraceIndex& index) {
    LockEntry& entry = state.queue[position];
    std::set<std::size_t> later;
    forEachWatch(entry.session, index, [&](const std::string& path, const analysis::WatchSpan& watch) {
        if (path.empty() || tree::parentPath(path) != state.path) return;
        const auto watched = positions.find(tree::baseName(path));
        if (watched == positions.end()) return;

        // A session can have several entries, each with its own watch.
        if (watched->second < position) {
            entry.watchedEntryIndex = std::max(entry.watchedEntryIndex.value_or(0), watched->second);
        } else if (!hadEntryFrom(state.queue[watched->second].token, entry.session, state.path,
                                 index.treeAfter(watch.lastApplied))) {
            later.insert(watched->second);
        }
    });

    // The watch overrules the names. Its target may belong to another library, or to another thread of this session.
    if (entry.watchedEntryIndex) {
        const bool areBothReaders = entry.isReader && state.queue[*entry.watchedEntryIndex].isReader;
        if (!areBothReaders) entry.isHolder = false;
    }

    const bool watchesParent = watchesChildrenOf(state.path, entry.session, index);
    const bool isUnknownKind = contender.kind == LockContender::Kind::Unknown;
    // kazoo's read lock waits for any writer, even for a later one. A client with more watches is observing the queue.
    const bool isKazooReader = entry.isReader && contender.library == LockContender::Library::Kazoo;
    if (later.size() == 1 && !watchesParent && (isKazooReader || isUnknownKind)) {
        entry.watchedEntryIndex = *later.begin();
        entry.isHolder = false;
        entry.isUncertain = isUnknownKind;
    } else if (isUnknownKind && !entry.isHolder && !entry.watchedEntryIndex && !watchesParent) {
        entry.isUncertain = true;  // It may be a reader that shares the lock.
    }

    const bool isWokenByRelease = position > 0 && (watchesParent || entry.watchedEntryIndex == std::size_t{0});
    if (!isWokenByRelease) return;
    ++state.wakeupCount;
    state.hasHerdEffect = state.wakeupCount > 1 && (state.hasHerdEffect || !entry.isReader);
}

/// Marks the clients whose chain of watches leads back to themselves.
void markDeadlocks(std::vector<LockEntry>& queue) {
    for (std::size_t start = 0; start < queue.size(); ++start) {
        if (queue[start].watchedEntryIndex <= start) continue;  // Every cycle has a watch on a later entry.

        std::vector<std::size_t> chain;
        std::optional<std::size_t> at = start;
        while (at && chain.size() <= queue.size() && !queue[*at].isHolder && !queue[*at].isUncertain) {
            chain.push_back(*at);
            at = queue[*at].watchedEntryIndex;
            if (at == start) break;
        }

        if (at != start) continue;
        for (const std::size_t member : chain)
            queue[member].isDeadlocked = true;
    }
}

LockState queueAt(const std::string& path, const tree::Tree& tree, const TraceIndex& index, const ClientInfo& clients) {
    LockState out;
    out.path = path;
    const std::vector<ContenderZnode> contenders = contendersIn(tree, path, clients.locks);
    out.queueLength = contenders.size();

    // Decide from the order of the queue who holds the lock.
    std::map<std::string_view, std::size_t> positions;
    /// Summarizes the earlier entries in a lock queue that were created by the same client library.
    struct Predecessors {
        bool isEmpty = true;
        std::set<SessionId> writers = {};
    };
    std::map<LockContender::Library, Predecessors> byLibrary;
    for (const ContenderZnode& each : contenders) {
        if (out.queue.size() == LockState::MaxQueueEntries) break;

        LockEntry entry = entryOf(each.name, *each.znode, tree, index, clients);
        entry.isReader = each.kind == LockContender::Kind::Reader;
        // A client that holds the write lock can also take the read lock.
        auto& [isEmpty, writers] = byLibrary[each.library];
        const bool isFree = writers.empty() || (writers.size() == 1 && writers.contains(entry.session));
        entry.isHolder = entry.isReader ? isFree : isEmpty;
        isEmpty = false;
        if (!entry.isReader) writers.insert(entry.session);
        out.isLockQueue = out.isLockQueue || each.kind != LockContender::Kind::Unknown;
        positions.emplace(each.name, out.queue.size());
        out.queue.push_back(std::move(entry));
    }

    // The watches can overrule that order.
    std::set<LockContender::Library> holding;
    for (std::size_t i = 0; i < out.queue.size(); ++i) {
        applyWatches(out, i, contenders[i], positions, index);
        if (out.queue[i].isHolder) holding.insert(contenders[i].library);
    }
    out.hasMixedLibraries =
        holding.contains(LockContender::Library::Kazoo) && holding.contains(LockContender::Library::Curator);

    markDeadlocks(out.queue);
    out.isLockQueue = out.isLockQueue || std::ranges::any_of(out.queue, [](const auto& entry) {
                          return entry.watchedEntryIndex.has_value();
                      });
    out.notifiedClientCount = countNotified(path, index, clients.sessions);
    return out;
}

/// Lists the owners of the leases, followed by the queue at the gate.
LockState semaphoreAt(const SemaphorePaths& paths, const tree::Tree& tree, const TraceIndex& index,
                      const ClientInfo& clients) {
    std::vector<LockEntry> waiters = queueAt(paths.gate, tree, index, clients).queue;

    LockState out;
    out.path = paths.path;
    out.kind = LockState::Kind::Semaphore;

    tree.forEachChild(paths.leases, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Ephemeral)
            out.queue.emplace_back(entryOf(name, znode, tree, index, clients)).isHolder = true;
        return out.queue.size() < LockState::MaxQueueEntries;
    });
    std::ranges::sort(out.queue, {}, &LockEntry::token);

    // The newest lease counts only once its client has left the gate.
    if (!waiters.empty() && !out.queue.empty()) {
        const LockEntry& lease = out.queue.back();
        if (lease.session == waiters.front().session && lease.token > waiters.front().token) out.queue.pop_back();
    }

    const std::size_t holderCount = out.queue.size();
    for (LockEntry& waiter : waiters) {
        if (waiter.watchedEntryIndex) *waiter.watchedEntryIndex += holderCount;
        const bool holdsGate = std::exchange(waiter.isHolder, false);
        if (holdsGate && holderCount > 0 && watchesChildrenOf(paths.leases, waiter.session, index))
            waiter.watchedEntryIndex = holderCount - 1;
        out.queue.push_back(std::move(waiter));
    }

    out.queueLength = out.queue.size();
    out.isLockQueue = !out.queue.empty();
    return out;
}

/// Returns whether a program has failed to create the znode of another one. A service that registers again can do the
/// same, so this does not count if a third client watches the parent, as the consumer of a registry does.
bool isContended(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const auto programOf = [&clients](SessionId session) {
        return analysis::programNameOf(clientNameOrSessionId(session, clients.requests).toStdString());
    };

    const std::vector<LockHold>& owners = clients.locks.ownersOf(path);
    const std::map<SessionId, VirtualTime>& rivals = clients.locks.rivalsFor(path);
    const auto hasCompeted = [&](const auto& rival) {
        const auto isOther = [&](const LockHold& owner) { return programOf(owner.session) != programOf(rival.first); };
        return rival.second <= index.now() && std::ranges::any_of(owners, isOther);
    };
    const auto isConsumer = [&](const WatchedRead& read) {
        return !rivals.contains(read.session) && std::ranges::count(owners, read.session, &LockHold::session) == 0;
    };

    const std::string parent(tree::parentPath(path));
    return std::ranges::any_of(rivals, hasCompeted) &&
           std::ranges::none_of(watchedReads(parent, tree::WatchKind::ChildWatch, index, clients), isConsumer);
}

/// Returns the connected sessions that watch the znode or, with `includesParent`, the children of its parent.
std::set<SessionId> watchersOf(const std::string& path, bool includesParent, const TraceIndex& index) {
    std::set<SessionId> out;
    for (const auto& [connection, client] : index.clients()) {
        if (out.size() == LockState::MaxQueueEntries) break;
        forEachWatch(client.session, index,
                     [&, session = client.session](const std::string& watched, const analysis::WatchSpan& watch) {
                         const bool seesZnodeInParent =
                             includesParent && watched == tree::parentPath(path) && reportsChildren(watch);
                         if (watched == path || seesZnodeInParent) out.insert(session);
                     });
    }
    return out;
}

/// Returns the latest owner of the single znode that had created it by the cursor, or null.
const LockHold* latestOwnerOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const std::vector<LockHold>& owners = clients.locks.ownersOf(path);
    const auto later = std::ranges::upper_bound(owners, index.now(), {}, &LockHold::acquiredAt);
    return later == owners.begin() ? nullptr : &*std::prev(later);
}

QString handoverText(const LockHold& previous, const ClientInfo& clients, std::int64_t startUnixMs) {
    const QString pattern =
        previous.endedBySessionExpiry
            ? LossText::tr("%1 lost the znode at %2 because its session expired")
            : LossText::tr("%1 owned the znode until %2, when it was deleted or the session was closed");
    return pattern.arg(lockHolderName(previous, clients.requests), timeText(previous.deletedAt, startUnixMs));
}

/// Lists the owner of the znode, followed by the clients that have tried to create it or that watch it.
LockState singleZnodeAt(const std::string& path, const tree::Tree& tree, const TraceIndex& index,
                        const ClientInfo& clients) {
    LockState out;
    out.path = path;
    out.kind = LockState::Kind::SingleZnode;

    const LockHold* const owner = latestOwnerOf(path, index, clients);
    const LockHold* previous = owner;
    if (owner && owner->deletedAt > index.now())
        previous = owner == clients.locks.ownersOf(path).data() ? nullptr : owner - 1;
    if (previous) out.handoverText = handoverText(*previous, clients, index.extent().startUnixMs);

    const tree::Znode* znode = tree.find(path);
    if (!znode) return out;
    out.queue.emplace_back(entryOf(tree::baseName(path), *znode, tree, index, clients)).isHolder = true;

    const std::set<SessionId> watchers = watchersOf(path, true, index);
    std::set<SessionId> rivals;
    for (const auto& [session, at] : clients.locks.rivalsFor(path))
        if (owner && owner->acquiredAt <= at && at <= index.now()) rivals.insert(session);
    std::set<SessionId> others = watchers;
    others.insert(rivals.begin(), rivals.end());

    for (const SessionId session : others) {
        if (session == znode->owner || !tree.sessions().find(session)) continue;
        LockEntry& entry = out.queue.emplace_back(entryOf(session, tree, index, clients));
        if (watchers.contains(session)) entry.watchedEntryIndex = 0;
        entry.isUncertain = !rivals.contains(session) || !watchers.contains(session);
    }

    out.queueLength = out.queue.size();
    out.isLockQueue = isContended(path, index, clients);
    return out;
}

/// Finds out which kind of lock is at `path`, and returns its state.
LockState lockAt(const std::string& path, const tree::Tree& tree, const TraceIndex& index, const ClientInfo& clients) {
    const tree::Znode* znode = tree.find(path);
    const bool isSingle =
        znode ? znode->kind == tree::ZnodeKind::Ephemeral : latestOwnerOf(path, index, clients) != nullptr;
    if (isSingle) return singleZnodeAt(path, tree, index, clients);
    if (const auto semaphore = findSemaphore(tree, path)) return semaphoreAt(*semaphore, tree, index, clients);
    return queueAt(path, tree, index, clients);
}

/// Describes whether the client knows that it lost the lock, and how long it may have kept working.
QString noticeText(const LostLock& lost) {
    using enum analysis::ExpiryNotice::Kind;
    const bool mayWork = lost.activeUntil.isNever();
    const QString until = mayWork ? QString() : toQString(lost.activeUntil);

    if (lost.activeUntil <= lost.lostAt && lost.activeUntil < lost.expiryNotice.noticeTime)
        return LossText::tr("It disconnected at %1 and has probably exited.").arg(until);
    if (mayWork)
        return lost.expiryNotice.kind == None ? LossText::tr("It has not been notified and may still be working.")
                                              : LossText::tr("It may still be working, unaware of the expiry.");
    if (lost.expiryNotice.noticeTime > lost.activeUntil)
        return LossText::tr("It may have kept working until %1.").arg(until);
    return lost.expiryNotice.kind == Notified
               ? LossText::tr("It was notified at %1 and must stop on its own.").arg(until)
               : LossText::tr("It reconnected with a new session at %1.").arg(until);
}

}  // namespace

QString lockHolderName(const LockHold& lockHold, const analysis::RequestTracker& requests) {
    return clientNameOrSessionId(lockHold.session, requests);
}

QString lockDataText(const tree::Data& written, const QString& clientLabel) {
    const QString text = isPlainText(*written) ? contentPreview(written) : QString();
    return text.isEmpty() || text == clientLabel ? QString() : LossText::tr("data \"%1\"", "of a znode").arg(text);
}

VirtualTime assumedHeldUntil(const LockHold& lost, const ClientInfo& clients) {
    if (lost.hasClientView) return lost.releasedAt;

    const VirtualTime notifiedAt = clients.expiryTracker.noticeFor(lost.session, VirtualTime::never()).noticeTime;
    return std::min({lost.releasedAt, clients.expiryTracker.exitTime(lost.session), notifiedAt});
}

std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const VirtualTime now = index.now();
    const std::vector<LockHold>& lockHolds = clients.locks.holdsIncluding(path);
    // A client that has exited can still reach the head of the queue, but it never uses the lock.
    const auto isKnown = [&clients](const LockHold& each) {
        return each.acquiredAt <= clients.expiryTracker.exitTime(each.session);
    };

    std::vector<LostLock> out;
    for (auto each = lockHolds.rbegin(); each != lockHolds.rend() && out.size() < MaxLost; ++each) {
        const bool wasLostRecently = each->endedBySessionExpiry && each->deletedAt <= now &&
                                     now - each->deletedAt <= analysis::ExpiryTracker::ReconnectTimeout;
        if (!wasLostRecently || !isKnown(*each)) continue;
        if (!path.empty() && each->path != path) continue;
        if (index.shownState().recipes().clientOf(each->session)) continue;  // The client is built in.

        const VirtualTime workEnd = assumedHeldUntil(*each, clients);
        LostLock lost{each->path,
                      lockHolderName(*each, clients.requests),
                      each->token,
                      each->deletedAt,
                      clients.expiryTracker.noticeFor(each->session, now),
                      workEnd <= now ? workEnd : VirtualTime::never()};
        lost.hasLockRecipeName = each->hasLockRecipeName;

        const auto next = std::find_if(each.base(), lockHolds.end(), [&](const LockHold& later) {
            return later.path == lost.path && later.acquiredAt >= lost.lostAt && later.session != each->session &&
                   isKnown(later);
        });
        const bool hasNextHolder = next != lockHolds.end() && next->acquiredAt <= now;
        if (hasNextHolder && (next->acquiredAt == lost.lostAt || next->acquiredAt < workEnd)) {
            lost.nextHolderName = lockHolderName(*next, clients.requests);
            lost.nextAcquiredAt = next->acquiredAt;
            if (next->acquiredAt == lost.lostAt) lost.nextToken = next->token;
        }
        out.push_back(std::move(lost));
    }

    std::ranges::stable_sort(out, std::greater{}, &LostLock::lostAt);
    return out;
}

QString describeLostLock(const LostLock& lost) {
    QString summary =
        LossText::tr("The client's session expired at %1. %2").arg(toQString(lost.lostAt), noticeText(lost));
    if (lost.nextHolderName.isEmpty()) return summary;
    if (lost.activeUntil.isNever() || lost.activeUntil <= lost.nextAcquiredAt)
        return LossText::tr("%1 Meanwhile, %2 acquired the lock.").arg(summary, lost.nextHolderName);
    return LossText::tr("%1 It may have kept working for %2 after %3 acquired the lock.")
        .arg(summary, durationText(lost.activeUntil - lost.nextAcquiredAt), lost.nextHolderName);
}

LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    if (!node) return {.path = path, .queue = {}};

    LockState out = lockAt(path, node->tree, index, clients);
    out.recentLosses = lostLocks(out.path, index, clients);
    out.isLockQueue = out.isLockQueue || std::ranges::any_of(out.recentLosses, &LostLock::hasLockRecipeName);
    return out;
}

/// These are the names that Patroni, HBase, Kafka and Hadoop use.
bool isUsualElectionName(std::string_view name) {
    return name == "leader" || name == "master" || name == "controller" || name == "ActiveStandbyElectorLock";
}

bool isElectionZnode(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const NodeState* node = newestReplica(index);
    const LockHold* owner = latestOwnerOf(path, index, clients);
    if (!node || !owner) return false;
    if (isContended(path, index, clients)) return true;

    // Several ephemeral znodes under one parent suggest a registry.
    int remaining = MaxExaminedSiblings;
    bool hasEphemeralSibling = false;
    node->tree.forEachChild(tree::parentPath(path), [&](std::string_view name, const tree::Znode& znode) {
        hasEphemeralSibling = znode.kind == tree::ZnodeKind::Ephemeral && name != tree::baseName(path);
        return !hasEphemeralSibling && --remaining > 0;
    });
    if (hasEphemeralSibling) return false;

    const auto isOther = [owner](SessionId session) { return session != owner->session; };
    return isUsualElectionName(tree::baseName(path)) || std::ranges::any_of(watchersOf(path, false, index), isOther);
}

QString describeDeadlock(const LockState& lock) {
    QStringList names;
    for (const LockEntry& entry : lock.queue)
        if (entry.isDeadlocked) names << abbreviated(entry.clientLabel);
    if (names.isEmpty()) return {};
    return LossText::tr("deadlock: %1 wait for each other").arg(QLocale().createSeparatedList(names.mid(0, 8)));
}

}  // namespace qs::model
