// Tracks lock holders over the whole run. It uses only transactions, so it also detects the locks of external clients.
// The holder is the ephemeral sequential znode with the lowest sequence number in its queue.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/state/client_index.h"

namespace qs::app {

/// The interval during which a znode was at the head of its lock queue.
struct LockHold {
    std::string path;  ///< The parent of the znode.
    SessionId session;
    Zxid token;       ///< The czxid of the znode, used as the fencing token.
    tree::Data data;  ///< The initial data of the znode.
    VirtualTime acquiredAt;
    VirtualTime deletedAt = VirtualTime::never();  ///< When the znode was deleted, or never() if it still exists.
    bool isLostToSessionExpiry = false;            ///< Whether the znode was deleted because its session expired.
    bool matchesLockNodePattern = false;           ///< Whether the znode's name is specific to a lock recipe.
    /// When the client tried to delete the already lost znode, as client libraries do on unlock, or never() if it has
    /// not tried.
    VirtualTime releasedAt = VirtualTime::never();
    std::uint64_t acquiredSeq = 0;  ///< The record at which the lock was acquired.
};

class LockTracker final : public Projection {
public:
    /// When this many holds are stored, finished holds in the older half are dropped, except recently lost ones.
    static constexpr std::size_t MaxLockHolds = 4096;

    /// Requires: `clients` receives each record before this projection.
    LockTracker(const ClientIndex& clients, const trace::Tables& tables) : m_clients(clients), m_tables(tables) {}

    void apply(const trace::Record& record) override;
    /// Drops finished holds that began before `seq`, unless the holder may not know yet that it lost the lock.
    void dropBefore(std::uint64_t seq) override;
    /// Returns the holds in order of acquisition.
    const std::vector<LockHold>& lockHolds() const { return m_lockHolds; }

private:
    /// A queue's parent path and the recipe::Contender::Family of its znodes.
    using QueueKey = std::pair<std::string, int>;
    /// A znode's sequence number and path.
    using EntryKey = std::pair<std::int64_t, std::string>;
    /// The current and future holds of one lock. A queue is never empty, and its first entry is also in m_lockHolds.
    using Queue = std::map<EntryKey, LockHold>;

    void applyTxn(const tree::Txn& txn);
    void enqueue(const tree::CreateTxn& create, const tree::Txn& txn);
    void dequeue(const std::string& znode, bool isLost);
    void markReleased(const std::string& znode);
    void beginHold(LockHold lockHold);
    void endHold(const LockHold& lockHold, bool isLost);

    const ClientIndex& m_clients;
    const trace::Tables& m_tables;
    std::uint64_t m_seq = 0;  ///< The last record.
    VirtualTime m_now;        ///< The time of the last record.
    trace::TxnRef m_applied;  ///< The latest transaction that any node has applied.
    std::map<QueueKey, Queue> m_queues;
    std::map<SessionId, std::set<std::string>> m_owned;  ///< The paths of the queued znodes, by owner.
    std::vector<LockHold> m_lockHolds;
    std::map<std::string, LockHold> m_lost;  ///< Recently lost holds that were not released, by znode path.
};

}  // namespace qs::app
