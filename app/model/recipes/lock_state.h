// The state of a distributed lock: the holder, the waiters, their watches, and the clients that a release wakes up. It
// is derived only from znodes, sessions and watches, so it also works for external clients. It also describes leader
// elections and semaphores, which clients build from the same parts.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::model {

/// An entry in a lock queue.
struct LockEntry {
    std::string znodeName;  ///< Empty if the client has no znode, and only waits for a single znode.
    SessionId session;
    Zxid token;  ///< The znode's czxid, which can be used as a fencing token.
    QString clientLabel;
    QString data;  ///< Formatted by lockDataText().
    bool isHolder = false;
    bool isReader = false;  ///< Whether the entry requests the read lock of a read/write lock.
    /// The queue index of the entry whose znode this client watches, or nullopt if the client watches none. This is the
    /// closest preceding one, unless the client waits for a later entry.
    std::optional<std::size_t> watchedEntryIndex = {};
    std::int32_t timeoutMs = 0;  ///< The session timeout.
    SessionLifetime lifetime = {};
    /// Whether the records do not show if the client is waiting for the lock. `isHolder` is then false.
    bool isUncertain = false;
    bool isDeadlocked = false;  ///< Whether the client is part of a cycle of clients that wait for each other.
};

/// An external client that lost the lock when its session expired.
struct LostLock {
    std::string path;  ///< The lock path, which is the parent of the client's znode.
    QString clientLabel;
    Zxid token;
    VirtualTime lostAt;  ///< When the client's lock znode was deleted.
    analysis::ExpiryNotice expiryNotice;
    /// When the client stopped assuming that it held the lock, or never() if it still assumes so at the cursor time.
    VirtualTime activeUntil;
    /// The first client that acquired the lock while the expired client may still have been working, or empty if there
    /// is none.
    QString nextHolderName = {};
    Zxid nextToken = {};  ///< The token of `nextHolderName`, or 0 if the lock was not handed over immediately.
    VirtualTime nextAcquiredAt = {};  ///< When `nextHolderName` acquired the lock.
    bool hasLockRecipeName = false;   ///< Whether the znode's name is specific to a lock recipe.
};

struct LockState {
    enum class Kind {
        Queue,        ///< Ephemeral sequential znodes under the path.
        Semaphore,    ///< See semaphore_paths.h.
        SingleZnode,  ///< The path is an ephemeral znode, and its owner is the holder.
    };
    /// The maximum number of entries in `queue`. Longer lock queues are truncated.
    static constexpr std::size_t MaxQueueEntries = 200;

    std::string path;  ///< The parent of the lock znodes, or the single znode.
    Kind kind = Kind::Queue;
    std::vector<LockEntry> queue;  ///< Sorted by sequence number, except that leases and owners come first.
    std::size_t queueLength = 0;   ///< The queue length before truncation.
    /// The number of waiters that are notified when the holder's znode is deleted.
    int wakeupCount = 0;
    /// Whether a release wakes several waiters although only one can acquire the lock (the herd effect).
    bool hasHerdEffect = false;
    /// Whether the znodes appear to be a lock queue. This is inferred from their names, or from one client watching
    /// another client's znode. A single znode counts if several programs have tried to create it.
    bool isLockQueue = false;
    /// Whether kazoo and Curator each have a holder. By default, the two libraries ignore each other's znodes.
    bool hasMixedLibraries = false;
    /// The number of clients notified when a znode was last deleted from the queue, or 0 if no znode was deleted
    /// recently.
    int notifiedClientCount = 0;
    std::vector<LostLock> recentLosses = {};  ///< The external clients that recently lost this lock, newest first.
    /// For a single znode, a sentence about how its previous owner lost it. May be empty.
    QString handoverText = {};
};

/// Returns the lock queue under `path` at the cursor. It is empty if there are no ephemeral sequential znodes.
LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);
bool isUsualElectionName(std::string_view name);
/// Returns whether clients may be electing a leader by creating the ephemeral znode at `path`. The instance of a
/// service that has been restarted can look the same.
bool isElectionZnode(const std::string& path, const TraceIndex& index, const ClientInfo& clients);
/// Names the clients that wait for each other, or returns an empty string if the lock has no deadlock.
QString describeDeadlock(const LockState& lock);

/// Returns the last few external clients that lost the lock at `path` in the ten minutes before the cursor, newest
/// first. An empty `path` matches all locks.
std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients);
/// Describes a lost lock in a few sentences. The text states when the session expired, when the client was notified,
/// and who acquired the lock next. It also states how long both clients may have acted as the holder.
QString describeLostLock(const LostLock& lost);

/// Returns when the client stopped assuming that it held the lost lock, or never() if it still assumes so. A client
/// stops when it is notified, opens a new session, releases the lock or exits. Client libraries do not interrupt
/// application code, so an application that ignores the notification keeps working for longer.
VirtualTime assumedHeldUntil(const LockHold& lost, const ClientInfo& clients);

/// Returns the name of the client that held the lock.
QString lockHolderName(const LockHold& lockHold, const analysis::RequestTracker& requests);
/// Formats the data that a client wrote to its znode, as in `data "worker-a"`. Returns an empty string if the data is
/// not text or is just the client's name.
QString lockDataText(const tree::Data& written, const QString& clientLabel);

}  // namespace qs::model
