// Tracks lock holders over the whole run. Holders are derived from transactions, so the locks of external clients are
// also detected. A lock is held by the owner of the ephemeral sequential znode with the lowest sequence number.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/history/trace_index.h"

namespace qs::app {

/// The interval during which a znode was at the head of its lock queue.
struct LockHold {
    std::string path;  ///< The lock path, which is the parent of the holder's znode.
    SessionId session;
    Zxid token;       ///< The czxid of the znode, used as the fencing token.
    tree::Data data;  ///< The initial data of the znode.
    VirtualTime acquiredAt;
    VirtualTime deletedAt = VirtualTime::never();  ///< When the znode was deleted, or never() if it still exists.
    bool endedBySessionExpiry = false;             ///< Whether the znode was deleted because its session expired.
    bool hasLockRecipeName = false;                ///< Whether the znode's name is specific to a lock recipe.
    /// When the client tried to release the lock after it had already lost it, or never() if it has not tried. A
    /// release attempt is a request to delete the lock znode.
    VirtualTime releasedAt = VirtualTime::never();
    std::uint64_t acquiredSeq = 0;  ///< Sequence number of the trace record at which the lock was acquired.
};

class LockTracker final : public Projection {
public:
    /// The limit on stored LockHold entries. At the limit, the finished entries in the older half are dropped. Entries
    /// for recently lost locks are kept.
    static constexpr std::size_t MaxLockHolds = 4096;

    /// Requires: `clients` must apply each trace record before this object does.
    LockTracker(const ClientIndex& clients, const trace::Tables& tables) : m_clients(clients), m_tables(tables) {}

    void apply(const trace::Record& record) override;
    /// Queues the lock znodes that exist at the checkpoint of `index`.
    void restoreFrom(const TraceIndex& index);
    /// Returns the intervals during which locks were held, in order of acquisition.
    const std::vector<LockHold>& lockHolds() const { return m_lockHolds; }

private:
    /// Identifies a lock queue by its parent path and the naming scheme (recipe::LockContender::Family) of its znodes.
    using QueueKey = std::pair<std::string, int>;
    /// A znode's sequence number and path.
    using EntryKey = std::pair<std::int64_t, std::string>;
    /// The holder and the waiters of one lock. A queue is never empty. Its first entry is the holder, which is also
    /// stored in m_lockHolds.
    using Queue = std::map<EntryKey, LockHold>;

    /// Drops the finished LockHold entries that began before record `seq`. An entry is kept if its client may not know
    /// yet that it lost the lock.
    void dropBefore(std::uint64_t seq);
    void applyTxn(const tree::Txn& txn);
    void enqueue(const tree::CreateTxn& create, const tree::Txn& txn);
    void dequeue(const std::string& znode, bool isLost);
    void markReleased(const std::string& znode);
    void beginHold(LockHold lockHold);
    void endHold(const LockHold& lockHold, bool isLost);

    const ClientIndex& m_clients;
    const trace::Tables& m_tables;
    std::uint64_t m_seq = 0;  ///< Sequence number of the last applied record.
    VirtualTime m_now;        ///< The time of the last record.
    trace::TxnRef m_applied;  ///< The latest transaction that any node has applied.
    std::map<QueueKey, Queue> m_queues;
    std::map<SessionId, std::set<std::string>> m_owned;  ///< The paths of the queued znodes, by owner.
    std::vector<LockHold> m_lockHolds;
    /// Locks that were recently lost and that their clients have not tried to release, keyed by znode path.
    std::map<std::string, LockHold> m_lost;
};

}  // namespace qs::app
