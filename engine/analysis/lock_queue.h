// Infers who holds a lock. The servers do not know that. The order of the ephemeral znodes suggests the holders, and
// the clients' watches show who is really waiting. Leader elections and semaphores are built from the same parts.
//
// Source: the recipes in ZooKeeper's documentation, in Curator 5.4 and in kazoo 2.8.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/client/recipes/lock_contender.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::analysis {

/// An ephemeral znode. With it, its session may hold a lock, wait for one, or merely be registered.
struct Claim {
    enum class Kind : std::uint8_t {
        Single,  ///< It is not sequential, so only one client can have it.
        Queued,
        Lease,  ///< It belongs to a semaphore.
    };
    enum class End : std::uint8_t {
        None,
        Released,  ///< Its process deleted it.
        Deleted,   ///< Another process deleted it.
        Closed,    ///< Its session was closed.
        Expired,
    };
    /// A watch on the znode. It counts during a disconnect too, because its client keeps waiting.
    struct Watch {
        SessionId session;
        VirtualTime from;
        VirtualTime until = VirtualTime::never();
        /// The session had a claim that was no older than this one. The watch stays behind if that claim gives up.
        bool belongsToLaterClaim = false;
    };

    std::string znode;
    std::string path;  ///< The path of the lock or semaphore, or `znode` for Single.
    Kind kind = Kind::Single;
    recipes::LockContender contender = {};  ///< For Queued.
    SessionId session;
    Zxid token;       ///< The czxid, which can serve as a fencing token.
    tree::Data data;  ///< The initial data.
    VirtualTime createdAt;
    VirtualTime acquiredAt = VirtualTime::never();  ///< never() unless it is the holder, or was at its end.
    VirtualTime deletedAt = VirtualTime::never();
    End end = End::None;
    SessionId deletedBy = {};
    bool isContended = false;  ///< A client has waited in its queue, or has failed to create the same znode.
    std::vector<Watch> watches = {};
    /// Since when the session watches all children of the lock. At a semaphore's gate, those are the leases.
    VirtualTime watchesAllSince = VirtualTime::never();

    bool existsAt(VirtualTime t) const { return createdAt <= t && t < deletedAt; }
    bool isReader() const { return contender.kind == recipes::LockContender::Kind::Reader; }
    /// Whether the znode's name is specific to a lock recipe.
    bool hasRecipeName() const {
        return kind == Kind::Lease || contender.kind != recipes::LockContender::Kind::Unknown;
    }
};

/// What a claim amounts to at one moment.
struct QueuePosition {
    const Claim* claim = nullptr;
    bool isHolder = false;
    bool isUncertain = false;   ///< The records do not show whether the client waits. `isHolder` is then false.
    bool isDeadlocked = false;  ///< The client is part of a cycle of clients that wait for each other.
    /// The position whose znode the client watches. It is the closest earlier one, unless it waits for a later one.
    std::optional<std::size_t> watched = {};
};

struct LockQueue {
    /// Only this many claims are examined.
    static constexpr std::size_t MaxPositions = 200;

    std::vector<QueuePosition> positions;
    std::size_t length = 0;  ///< The number of all claims.
    int wakeupCount = 0;     ///< The waiters that are notified when the first znode is deleted.
    /// A release wakes several waiters, although only one can acquire the lock.
    bool hasHerdEffect = false;
    /// The names of the znodes are those of a lock recipe, or one client watches the znode of another.
    bool isLock = false;
    /// kazoo and Curator each have a holder. By default, the two libraries ignore each other's znodes.
    bool hasMixedLibraries = false;
};

/// Whether a single znode with this name usually belongs to a leader.
bool isUsualElectionName(std::string_view name);

/// `claims` are those that exist at `t`, in the order of their sequence numbers.
LockQueue inferQueue(std::span<const Claim* const> claims, VirtualTime t);
/// Lists the owners of the leases, followed by the queue at the gate. See semaphore_paths.h.
LockQueue inferSemaphore(std::vector<const Claim*> leases, const LockQueue& gate, VirtualTime t);

}  // namespace qs::analysis
