// The picture of a distributed lock, from znodes, sessions and watches alone, so that the lock of any program looks
// like one: who holds it, who waits, who watches whom, and whom a release wakes.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

/// A place in the queue for a lock.
struct LockEntry {
    std::string znode;  ///< name of the znode
    SessionId session;
    Zxid token;           ///< czxid of the znode, which can serve as a fencing token
    QString clientLabel;  ///< name of the client
    QString data;         ///< as lockDataText() has it
    bool isHolder = false;
    bool isReader = false;  ///< the place shares a read/write lock with other readers
    /// Index of the nearest place before this one that the client watches; none: it watches none, as far as the trace
    /// tells.
    std::optional<std::size_t> watchedEntry = {};
    std::int32_t timeoutMs = 0;  ///< timeout of the session
    SessionLifetime lifetime = {};
};

/// A client of another program that lost the lock with its session.
struct LostLock {
    std::string path;  ///< parent of its znode
    QString clientLabel;
    Zxid token;
    VirtualTime at;  ///< time at which its znode went
    ExpiryNotice notice;
    VirtualTime activeUntil;    ///< as assumedHeldUntil() has it; never(): there is no such sign up to the moment shown
    QString next = {};          ///< the first client that held the lock while `who` may have worked; empty: none did
    Zxid nextToken = {};        ///< token of `next`; 0: the lock did not pass to it at once
    VirtualTime nextFrom = {};  ///< time at which `next` got the lock
    bool isLock = false;        ///< its znode had a name that only locks give
};

struct LockState {
    /// Number of places in the picture. A longer queue is cut off.
    static constexpr std::size_t MaxEntries = 200;

    std::string path;              ///< parent of the znodes
    std::vector<LockEntry> queue;  ///< places by their numbers; the first one holds the lock
    std::size_t length = 0;        ///< length of the whole queue
    /// Number of places whose clients get an event when the znode of the first one goes.
    int wakeupCount = 0;
    /// Whether several places are woken, though at most one of them can take the lock.
    bool isHerd = false;
    /// Whether the znodes belong to a lock, by their names or because one client watches the znode of another.
    bool isLock = false;
    /// Whether locks of kazoo and of Curator stand here. Neither waits for the other, so each of them has a holder.
    bool isSplit = false;
    /// Number of clients that got an event when the last znode of the queue went; 0: that is long ago.
    int notifiedCount = 0;
    std::vector<LostLock> lost = {};  ///< as lostLocks() has them
};

/// The queue below `path` at the moment that the index shows. Empty: no ephemeral sequential znode is there.
LockState lockStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

/// The holders that lost the lock at `path` in the last ten minutes before the moment shown, the newest first. Only
/// clients of other programs count, and only the last few. An empty `path` stands for all locks.
std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients);
/// The story of the loss in short sentences: its time, when the client was told, who held the lock meanwhile, and for
/// how long both may have worked.
QString describeLoss(const LostLock& lost);

/// The time until which a client that lost the lock may take it for its own: it is told, comes back with a new session,
/// gives the lock back, or ends. never(): nothing of that has happened. No library stops the code of its program, so a
/// program that ignores the news works longer.
VirtualTime assumedHeldUntil(const LockHold& lost, const ClientInfo& clients);

/// The name of a tenure's client.
QString holderOf(const LockHold& lockHold, const RequestTracker& requests);
/// The text that the client `who` wrote into its znode, marked as data: `data "worker-a"`. Empty: the znode holds no
/// text, or only that name.
QString lockDataText(const tree::Data& written, const QString& clientLabel);

}  // namespace qs::app
