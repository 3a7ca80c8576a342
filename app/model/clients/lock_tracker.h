// Ledger of the holders of locks over the whole run, from transactions alone, so that it knows the locks of any
// program. A holder is the ephemeral sequential znode with the lowest number among those that wait for each other.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/state/client_index.h"

namespace qs::app {

/// The time in which a znode was the first one of its queue.
struct LockHold {
    std::string path;  ///< parent of the znode
    SessionId session;
    Zxid token;       ///< czxid of the znode
    tree::Data data;  ///< data with which the znode was created
    VirtualTime from;
    VirtualTime until = VirtualTime::never();  ///< time at which the znode went; never(): it is still there
    bool isLost = false;                       ///< the znode went because its session expired
    bool isLock = false;                       ///< the znode has a name that only locks give
    /// Time at which a client asked to delete the znode after it was lost, as a library does when the program gives the
    /// lock back. never(): none has.
    VirtualTime releasedAt = VirtualTime::never();
    std::uint64_t seq = 0;  ///< The record that began the tenure.
};

class LockTracker final : public Projection {
public:
    /// At this number of tenures, those of the older half are forgotten that have ended, unless they were lost lately.
    static constexpr std::size_t MaxLockHolds = 4096;

    /// Requires: `clients` receives each record before this projection.
    LockTracker(const ClientIndex& clients, const trace::Tables& tables) : m_clients(clients), m_tables(tables) {}

    void apply(const trace::Record& record) override;
    /// Drops the ended tenures that began before `seq`, except those whose holder may still be unaware of its loss.
    void dropBefore(std::uint64_t seq) override;
    /// In the order in which they began.
    const std::vector<LockHold>& lockHolds() const { return m_lockHolds; }

private:
    /// The parent of a queue, and the recipe::Contender::Family of its znodes.
    using QueueKey = std::pair<std::string, int>;
    /// The sequence number of a znode, and its path.
    using EntryKey = std::pair<std::int64_t, std::string>;
    /// The tenures that the znodes will have. Invariant: not empty, and that of the first one is in m_lockHolds.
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
    trace::TxnRef m_applied;  ///< newest transaction that any node has applied
    std::map<QueueKey, Queue> m_queues;
    std::map<SessionId, std::set<std::string>> m_owned;  ///< paths of the znodes in m_queues
    std::vector<LockHold> m_lockHolds;
    std::map<std::string, LockHold> m_lost;  ///< tenures that were lost lately and not given back, by their znodes
};

}  // namespace qs::app
