#include "app/model/recipes/lock_state.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <set>

#include "app/model/recipes/watched_reads.h"
#include "app/model/state/recipe_tracker.h"
#include "app/model/store/znode_text.h"
#include "engine/client/recipes/lock_contender.h"

namespace qs::app {

namespace {

/// The number of recent watches to examine per client. A lock client normally has one.
constexpr std::ptrdiff_t MaxWatches = 32;
constexpr std::size_t MaxLost = 8;

struct LossText {
    Q_DECLARE_TR_FUNCTIONS(LossText)
};

struct ContenderZnode {
    std::int64_t number = 0;
    std::string name;
    const tree::Znode* znode = nullptr;
    recipe::LockContender::Kind kind{};
    recipe::LockContender::Library family{};
};

std::vector<ContenderZnode> contendersIn(const tree::Tree& tree, const std::string& path) {
    std::vector<ContenderZnode> out;
    tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        const auto contender = recipe::parseContender(name);
        if (contender && znode.kind == tree::ZnodeKind::Ephemeral)
            out.push_back({contender->sequenceNumber, std::string(name), &znode, contender->kind, contender->library});
        return true;
    });
    std::ranges::sort(out, {}, &ContenderZnode::number);
    return out;
}

/// Counts the watch events for the znode most recently deleted from the lock queue. Only recent events are examined.
int countNotified(const std::string& path, const TraceIndex& index, const ClientIndex& clientIndex) {
    constexpr VirtualTime ShownFor = VirtualTime::ofMs(15'000);
    constexpr std::ptrdiff_t MaxEvents = 1000;
    const std::vector<WatchEvent>& fired = clientIndex.watchEvents();
    const auto end = std::ranges::upper_bound(fired, index.now(), {}, &WatchEvent::at);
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

/// Finds the queue entry that the client at `position` watches. Increments the wakeup count if releasing the lock would
/// notify this client.
void findWatch(LockState& state, std::size_t position, const std::map<std::string_view, std::size_t>& positions,
               const TraceIndex& index, const ClientIndex& clientIndex) {
    const VirtualTime now = index.now();
    LockEntry& entry = state.queue[position];
    const ConnectionSpan* span = clientIndex.connectionOf(entry.session, now);
    if (!span) return;
    const auto newest = std::min(MaxWatches, std::ssize(span->watches));
    bool ofParent = false;
    for (auto watch = span->watches.end() - newest; watch != span->watches.end(); ++watch) {
        const auto tables = watch->watchTablesAt(now);
        if (!tables) continue;
        const std::string& path = index.tables().text(watch->path);
        if (path == state.path) ofParent = ofParent || *tables != tree::WatcherType::DataWatches;
        if (tree::parentPath(path) != state.path) continue;
        const auto watched = positions.find(tree::baseName(path));
        // A session can have several entries, each with its own watch.
        if (watched == positions.end() || watched->second >= position) continue;
        entry.watchedEntryIndex = std::max(entry.watchedEntryIndex.value_or(0), watched->second);
    }
    if (!ofParent && entry.watchedEntryIndex != std::size_t{0}) return;
    ++state.wakeupCount;
    state.hasHerdEffect = state.wakeupCount > 1 && (state.hasHerdEffect || !entry.isReader);
}

QString secondsText(VirtualTime at) {
    return LossText::tr("%1 s").arg(static_cast<double>(at.ms()) / 1000, 0, 'f', 1);
}

/// Describes whether the client knows that it lost the lock, and how long it may have kept working.
QString noticeText(const LostLock& lost) {
    using enum ExpiryNotice::Kind;
    const bool mayWork = lost.activeUntil.isNever();
    const QString until = mayWork ? QString() : secondsText(lost.activeUntil);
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

QString lockHolderName(const LockHold& lockHold, const RequestTracker& requests) {
    return clientNameOrSessionId(lockHold.session, requests);
}

QString lockDataText(const tree::Data& written, const QString& clientLabel) {
    const QString text = isPlainText(*written) ? contentPreview(written) : QString();
    return text.isEmpty() || text == clientLabel ? QString() : LossText::tr("data \"%1\"", "of a znode").arg(text);
}

VirtualTime assumedHeldUntil(const LockHold& lost, const ClientInfo& clients) {
    const VirtualTime notifiedAt = clients.expiryTracker.noticeFor(lost.session, VirtualTime::never()).noticeTime;
    return std::min({lost.releasedAt, clients.expiryTracker.exitTime(lost.session), notifiedAt});
}

std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    const VirtualTime now = index.now();
    const std::vector<LockHold>& lockHolds = clients.locks.lockHolds();
    // A client that has exited can still reach the head of the queue, but it never uses the lock.
    const auto isKnown = [&clients](const LockHold& each) {
        return each.acquiredAt <= clients.expiryTracker.exitTime(each.session);
    };
    std::vector<LostLock> out;
    for (auto each = lockHolds.rbegin(); each != lockHolds.rend() && out.size() < MaxLost; ++each) {
        if (!each->endedBySessionExpiry || each->deletedAt > now ||
            now - each->deletedAt > ExpiryTracker::ReconnectTimeout || !isKnown(*each))
            continue;
        if ((!path.empty() && each->path != path) || index.shownState().recipes().clientOf(each->session)) continue;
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
        if (next != lockHolds.end() && next->acquiredAt <= now &&
            (next->acquiredAt == lost.lostAt || next->acquiredAt < workEnd)) {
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
        LossText::tr("The client's session expired at %1. %2").arg(secondsText(lost.lostAt), noticeText(lost));
    if (lost.nextHolderName.isEmpty()) return summary;
    if (lost.activeUntil.isNever() || lost.activeUntil <= lost.nextAcquiredAt)
        return LossText::tr("%1 Meanwhile, %2 acquired the lock.").arg(summary, lost.nextHolderName);
    return LossText::tr("%1 It may have kept working for %2 after %3 acquired the lock.")
        .arg(summary, secondsText(lost.activeUntil - lost.nextAcquiredAt), lost.nextHolderName);
}

LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    LockState out;
    out.path = path;
    const NodeState* node = newestReplica(index);
    if (!node) return out;
    const tree::Tree* tree = &node->tree;
    const std::vector<ContenderZnode> contenders = contendersIn(*tree, path);
    out.queueLength = contenders.size();
    std::map<std::string_view, std::size_t> positions;
    /// Summarizes the earlier entries in a lock queue that were created by the same client library.
    struct Predecessors {
        bool isEmpty = true;
        std::set<SessionId> writers = {};
    };
    std::map<recipe::LockContender::Library, Predecessors> families;
    for (const ContenderZnode& each : contenders) {
        if (out.queue.size() == LockState::MaxQueueEntries) break;
        const QString clientLabel = clientNameOrSessionId(each.znode->owner, clients.requests);
        LockEntry entry{each.name, each.znode->owner, each.znode->czxid, clientLabel,
                        lockDataText(each.znode->data, clientLabel)};
        entry.isReader = each.kind == recipe::LockContender::Kind::Reader;
        // A client that holds the write lock can also take the read lock.
        auto& [isEmpty, writers] = families[each.family];
        const bool isFree = writers.empty() || (writers.size() == 1 && writers.contains(entry.session));
        entry.isHolder = entry.isReader ? isFree : isEmpty;
        isEmpty = false;
        const tree::SessionInfo* session = tree->sessions().find(entry.session);
        entry.timeoutMs = session ? session->timeoutMs : 0;
        entry.lifetime = sessionLifetime(entry.session, entry.timeoutMs, index, clients);
        if (!entry.isReader) writers.insert(entry.session);
        out.isLockQueue = out.isLockQueue || each.kind != recipe::LockContender::Kind::Unknown;
        positions.emplace(each.name, out.queue.size());
        out.queue.push_back(std::move(entry));
    }
    out.hasMixedLibraries = families.contains(recipe::LockContender::Library::Kazoo) &&
                            families.contains(recipe::LockContender::Library::Curator);
    for (std::size_t i = 1; i < out.queue.size(); ++i)
        findWatch(out, i, positions, index, clients.sessions);
    out.isLockQueue = out.isLockQueue || std::ranges::any_of(out.queue, [](const auto& entry) {
                          return entry.watchedEntryIndex.has_value();
                      });
    out.notifiedClientCount = countNotified(path, index, clients.sessions);
    out.recentLosses = lostLocks(path, index, clients);
    out.isLockQueue = out.isLockQueue || std::ranges::any_of(out.recentLosses, &LostLock::hasLockRecipeName);
    return out;
}

}  // namespace qs::app
