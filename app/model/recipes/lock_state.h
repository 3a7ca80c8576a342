// The state of a distributed lock: the holder, the waiters, their watches, and the clients that a release wakes up. It
// is derived only from znodes, sessions and watches, so it also works for external clients.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

/// An entry in a lock queue.
struct LockEntry {
    std::string znodeName;  ///< The znode name.
    SessionId session;
    Zxid token;  ///< The znode's czxid, which can be used as a fencing token.
    QString clientLabel;
    QString data;  ///< Formatted by lockDataText().
    bool isHolder = false;
    bool isReader = false;  ///< Whether the entry requests the shared side of a read/write lock.
    /// Index of the closest preceding entry that the client watches, or nullopt if the trace shows no such watch.
    std::optional<std::size_t> watchedEntry = {};
    std::int32_t timeoutMs = 0;  ///< The session timeout.
    SessionLifetime lifetime = {};
};

/// An external client that lost the lock when its session expired.
struct LostLock {
    std::string path;  ///< The parent of the client's znode.
    QString clientLabel;
    Zxid token;
    VirtualTime lostAt;  ///< When the znode was deleted.
    ExpiryNotice notice;
    VirtualTime activeUntil;  ///< The result of assumedHeldUntil(), or never() if that is after the cursor.
    QString nextHolder = {};  ///< The first client to hold the lock while this one may still have been working, if any.
    Zxid nextToken = {};      ///< The token of `nextHolder`, or 0 if the lock was not handed over immediately.
    VirtualTime nextAcquiredAt = {};      ///< When `nextHolder` acquired the lock.
    bool matchesLockNodePattern = false;  ///< Whether the znode's name is specific to a lock recipe.
};

struct LockState {
    /// Longer queues are truncated to this many entries.
    static constexpr std::size_t MaxEntries = 200;

    std::string path;              ///< The parent of the lock znodes.
    std::vector<LockEntry> queue;  ///< Sorted by sequence number. The first entry holds the lock.
    std::size_t queueLength = 0;   ///< The queue length before truncation.
    /// The number of waiters that are notified when the holder's znode is deleted.
    int wakeupCount = 0;
    /// Whether a release wakes several waiters although only one can acquire the lock (the herd effect).
    bool hasHerdEffect = false;
    /// Whether the znodes form a lock, based on their names or on one client watching another's znode.
    bool isLockQueue = false;
    /// Whether both kazoo and Curator use this path. The two libraries ignore each other's znodes, so each has its own
    /// holder.
    bool hasMixedLibraries = false;
    /// The number of clients notified by the last deletion from the queue, or 0 if it was not recent.
    int notifiedClientCount = 0;
    std::vector<LostLock> recentLosses = {};  ///< The result of lostLocks().
};

/// Returns the lock queue under `path` at the cursor. It is empty if there are no ephemeral sequential znodes.
LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

/// Returns the last few external clients that lost the lock at `path` in the ten minutes before the cursor, newest
/// first. An empty `path` matches all locks.
std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients);
/// Describes the loss in a few sentences: when it happened, when the client was notified, who acquired the lock next,
/// and how long the two may have overlapped.
QString describeLoss(const LostLock& lost);

/// Returns when the client stopped assuming that it held the lost lock, or never() if it still assumes so. A client
/// stops when it is notified, opens a new session, releases the lock or exits. Client libraries do not interrupt
/// application code, so an application that ignores the notification keeps working for longer.
VirtualTime assumedHeldUntil(const LockHold& lost, const ClientInfo& clients);

/// Returns the name of the client that held the lock.
QString lockHolderName(const LockHold& lockHold, const RequestTracker& requests);
/// Formats the data that a client wrote to its znode, as in `data "worker-a"`. Returns an empty string if the data is
/// not text or is just the client's name.
QString lockDataText(const tree::Data& written, const QString& clientLabel);

}  // namespace qs::app
