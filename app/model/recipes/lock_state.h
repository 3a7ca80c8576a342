// What the views show of a distributed lock at the cursor: the holder, the waiters, their watches, and the clients that
// a release wakes up. analysis::LockTracker infers them.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"
#include "app/model/recipes/lost_lock.h"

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

struct LockState {
    enum class Kind {
        Queue,  ///< Ephemeral sequential znodes under the path.
        Semaphore,
        SingleZnode,  ///< The path is an ephemeral znode, and its owner is the holder. See single_znode_lock.h.
    };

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

/// Returns an entry that neither holds nor waits.
LockEntry lockEntryOf(const analysis::Claim& claim, const TraceIndex& index, const ClientInfo& clients);
/// Finds out which kind of lock is at `path`, and returns its state at the cursor. The queue is empty if there is none.
LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::model
