// The leader's request processing. Validates writes against the speculative tree and proposes them as transactions,
// answers syncs, closes expired sessions, and deletes expired containers and TTL znodes. Source: ZooKeeper 3.8.6
// PrepRequestProcessor, ProposalRequestProcessor, Leader.processSync, ContainerManager.
#pragma once

#include <list>

#include "engine/server/replica/leader_request_queue.h"
#include "engine/server/replica/long_write.h"
#include "engine/server/replica/step_context.h"

namespace qs::node {

class LeaderProcessor {
public:
    void start(StepContext& ctx);
    void stop() { *this = {}; }

    /// Handles a write or sync from server `from`. The request is queued if an earlier write is still being prepared
    /// over several time slices.
    void onRequest(NodeId from, zab::Request&& request, StepContext& ctx);
    bool hasLongWrite() const { return m_longWrite.isInProgress(); }
    bool mustQueueRequests() const { return hasLongWrite() || !m_queue.empty(); }
    void enqueue(NodeId from, LeaderRequestQueue::Packet packet, StepContext& ctx);
    void dropQueuedWrites(NodeId from, SessionId session) { m_queue.dropWrites(from, session); }
    /// Proposes closeSession for each of the expired sessions, now or as deferred work.
    void closeSessions(const std::vector<SessionId>& expired, StepContext& ctx);
    void onContainerTick(StepContext& ctx);
    bool hasDeferredWork() const { return mustQueueRequests() || !m_expired.empty() || m_scan; }
    void runDeferredWork(StepContext& ctx);

    /// Answers the syncs whose preceding transactions have all been delivered.
    void completeSyncs(StepContext& ctx);
    /// Call this after each delivered transaction. Applying a transaction to both the speculative and the committed
    /// tree stores its znodes twice. This function occasionally rebuilds the speculative tree so that the two trees
    /// share memory again.
    void compactSpeculativeTree(const Replication& replication);

    std::size_t pendingSyncCount() const { return m_pendingSyncs.size(); }
    VirtualTime startedAt() const { return m_startedAt; }

private:
    struct PendingSync {
        Zxid after;  ///< the sync is answered when this transaction is delivered
        NodeId from;
        std::uint32_t link = 0;  ///< the quorum connection that the sync arrived on
    };
    /// The progress of a scan for expired containers and TTL znodes.
    struct Scan {
        std::string nextPath;
        std::size_t deletionsLeft = 0;
    };

    void process(NodeId from, zab::Request&& request, StepContext& ctx);
    tree::TxnBody prepare(const zab::Request& request, const tree::WriteRequest& write, const StepContext& ctx) const;
    tree::TxnBody prepareClose(SessionId session, std::size_t maxTxnBytes) const;
    void propose(SessionId session, std::int32_t cxid, tree::TxnBody body, StepContext& ctx);
    void broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size, const tree::ApplyOutcome& outcome,
                   StepContext& ctx);
    static void completeSync(const PendingSync& sync, StepContext& ctx);
    void continueLongWrite(StepContext& ctx);
    void continueScan(StepContext& ctx);
    void drainExpired(StepContext& ctx);
    void drainQueue(StepContext& ctx);

    tree::Tree m_speculative;  ///< the tree with all proposals applied, committed or not
    std::size_t m_sinceCompaction = 0;
    LongWrite m_longWrite;
    LeaderRequestQueue m_queue;
    std::list<PendingSync> m_pendingSyncs;  ///< oldest first
    std::list<SessionId> m_expired;         ///< expired sessions whose closeSession is not proposed yet
    std::optional<Scan> m_scan;
    VirtualTime m_startedAt;
};

}  // namespace qs::node
