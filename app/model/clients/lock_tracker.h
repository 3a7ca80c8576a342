// Tracks who has held each lock, semaphore and single ephemeral znode over the whole run. The holders are derived from
// transactions and watches, so the locks of external clients are also detected. A lock is held by the owner of the
// ephemeral sequential znode with the lowest sequence number, unless that client is known to be waiting. The built-in
// recipe clients also record when they stop believing that they hold a lock.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/index/trace_index.h"
#include "engine/client/recipes/lock_contender.h"

namespace qs::model {

/// The interval during which a client held a lock or a lease, or owned a single ephemeral znode.
struct LockHold {
    std::string path;  ///< The path of the lock or semaphore, or of the single znode.
    SessionId session;
    Zxid token;       ///< The czxid of the znode, used as the fencing token.
    tree::Data data;  ///< The initial data of the znode.
    VirtualTime acquiredAt;
    VirtualTime deletedAt = VirtualTime::never();  ///< When the znode was deleted, or never() if it still exists.
    bool endedBySessionExpiry = false;             ///< Whether the znode was deleted because its session expired.
    bool hasLockRecipeName = false;                ///< Whether the znode's name is specific to a lock recipe.
    /// When the client tried to release the lock after it had already lost it, or never() if it has not tried. A
    /// release attempt is a request to delete the lock znode. With `hasClientView`, this is when the client stopped
    /// holding it in its own view.
    VirtualTime releasedAt = VirtualTime::never();
    bool hasClientView = false;     ///< Whether the client has recorded its own view of the lock.
    std::uint64_t acquiredSeq = 0;  ///< Sequence number of the trace record at which the lock was acquired.
};

class LockTracker final : public analysis::Projection {
public:
    /// The limit on stored LockHold entries. At the limit, the finished entries in the older half are dropped. Entries
    /// for recently lost locks are kept.
    static constexpr std::size_t MaxLockHolds = 4096;

    /// Requires: `clients` must apply each trace record before this object does.
    LockTracker(const analysis::ClientIndex& clients, const trace::Tables& tables)
        : m_clients(&clients), m_tables(&tables) {}

    void apply(const trace::Record& record) override;
    /// Queues the lock znodes that exist at the checkpoint of `index`.
    void restoreFrom(const TraceIndex& index);
    /// Returns the intervals during which locks were held, in order of acquisition.
    const std::vector<LockHold>& lockHolds() const { return m_lockHolds; }
    /// Returns the latest owners of the ephemeral znode at `path`, oldest first, unless the znode is sequential.
    const std::vector<LockHold>& ownersOf(const std::string& path) const { return singleZnodeAt(path).owners; }
    /// Returns ownersOf(path) if there are any, and otherwise lockHolds().
    const std::vector<LockHold>& holdsIncluding(const std::string& path) const;
    /// Returns the sessions that have recently failed to create the ephemeral znode at `path` because it existed, each
    /// with the time of its latest attempt.
    const std::map<SessionId, VirtualTime>& rivalsFor(const std::string& path) const {
        return singleZnodeAt(path).rivals;
    }
    /// Parses the name of the znode that transaction `czxid` created, if the znode is sequential. The client's request
    /// shows whether it is. If the request was not recorded, the name decides.
    std::optional<recipes::LockContender> contenderOf(const std::string& path, Zxid czxid) const;

private:
    /// Identifies a lock queue by its parent path and the naming scheme of its znodes.
    using QueueKey = std::pair<std::string, recipes::LockContender::Library>;
    enum class Deletion : std::uint8_t { ByClient, BySessionExpiry };
    struct Queue {
        /// Keyed by sequence number and path. Never empty.
        std::map<std::pair<std::int64_t, std::string>, LockHold> entries;
        bool isGate = false;  ///< The queue is the inner lock of a semaphore.
        /// The znode that the first client waits for: a later entry or, in a gate, its own lease. Usually empty.
        std::string awaitedZnode;
        /// The earlier znodes of other libraries that clients wait for, by the token of the waiting entry.
        std::map<Zxid, std::string> foreignWaits;

        const LockHold& first() const { return entries.begin()->second; }
    };
    struct SingleZnode {
        std::vector<LockHold> owners;
        std::map<SessionId, VirtualTime> rivals;
    };

    const SingleZnode& singleZnodeAt(const std::string& path) const;
    void onCreateReturned(const trace::ClientReturn& response);
    void onWatchSet(const trace::WatchSet& watch);
    /// Returns the queues that have the same path as `key`, but belong to other libraries.
    std::vector<Queue*> foreignQueues(const QueueKey& key);
    /// Drops the finished LockHold entries that began before record `seq`. An entry is kept if its client may not know
    /// yet that it lost the lock.
    void dropBefore(std::uint64_t seq);
    void applyTxn(const tree::Txn& txn);
    void noteCreationMode(const tree::CreateTxn& create, const tree::Txn& txn);
    void onCreated(const tree::CreateTxn& create, const tree::Txn& txn);
    /// Returns false unless the znode is the lease of a semaphore.
    bool addLease(const std::string& znode, LockHold lockHold);
    void enqueue(const std::string& znode, const recipes::LockContender& contender, LockHold lockHold);
    void onDeleted(const std::string& znode, Deletion how);
    void dequeue(const std::string& znode, Deletion how);
    void forgetOwner(const std::string& znode, SessionId session);
    /// `token` is that of the lock that a built-in client now believes it holds, or 0 for none.
    void setClientView(trace::TextRef client, Zxid token);
    void markReleased(const std::string& znode);
    void beginHold(LockHold lockHold);
    /// Returns the open interval of the znode in m_lockHolds, or the end of that list.
    std::vector<LockHold>::iterator findOpenHold(const LockHold& lockHold);
    /// Removes the open interval of a client that turns out to be waiting.
    void retractHold(const LockHold& lockHold);
    void endHold(const std::string& znode, const LockHold& lockHold, Deletion how);

    const analysis::ClientIndex* m_clients;
    const trace::Tables* m_tables;
    std::uint64_t m_seq = 0;  ///< Sequence number of the last applied record.
    VirtualTime m_now;        ///< The time of the last record.
    trace::TxnRef m_applied;  ///< The latest transaction that any node has applied.
    std::map<QueueKey, Queue> m_queues;
    std::map<SessionId, std::set<std::string>> m_owned;  ///< The paths of the ephemeral znodes, by owner.
    std::map<std::string, LockHold> m_leases;            ///< Keyed by the path of the lease.
    std::map<std::string, SingleZnode> m_singleZnodes;
    /// The paths of the create requests that have no response yet, by session and xid.
    std::map<std::pair<SessionId, std::int32_t>, trace::TextRef> m_creates;
    /// The czxids of the znodes whose names suggest the wrong creation mode. A multi is never listed.
    std::set<Zxid> m_misleadingNames;
    std::vector<LockHold> m_lockHolds;
    /// Locks that were recently lost and that their clients have not tried to release, keyed by znode path.
    std::map<std::string, LockHold> m_lost;
    std::map<std::string, Zxid> m_clientViews;  ///< The latest token from setClientView(), by the name of the client.
};

}  // namespace qs::model
