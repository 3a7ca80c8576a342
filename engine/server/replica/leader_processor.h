// The ZAB leader's request processing. Validates writes against the speculative tree and proposes them as transactions,
// answers syncs, closes expired sessions, and deletes expired containers and TTL znodes. Source: ZooKeeper 3.8.6
// PrepRequestProcessor, ProposalRequestProcessor, Leader.processSync, ContainerManager.
#pragma once

#include <list>

#include "engine/server/replica/leader_request_queue.h"
#include "engine/server/replica/long_write.h"
#include "engine/server/replica/step_context.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::replica {

class ZabReplication;

/// The context of a step in a replica that runs ZAB.
struct ZabContext : StepContext {
    ZabReplication& zab;
};

class LeaderProcessor {
public:
    void start(ZabContext& ctx);
    void stop();

    /// Handles a write or sync from server `from`. The request is queued if an earlier write is still being prepared
    /// over several time slices.
    void onRequest(NodeId from, zab::Request&& request, ZabContext& ctx);
    /// Handles a REVALIDATE request from server `from`, which may be queued in the same way.
    void onRevalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx);
    bool hasLongWrite() const { return m_longWrite.isInProgress(); }
    void dropQueuedWrites(NodeId from, SessionId session) { m_queue.dropWrites(from, session); }
    /// Proposes closeSession for each of the expired sessions, now or as deferred work.
    void closeSessions(const std::vector<SessionId>& expired, ZabContext& ctx);
    void reconfigure(const Reconfigure& change, ZabContext& ctx);
    void onContainerTick(ZabContext& ctx);
    bool hasDeferredWork() const { return mustQueueRequests() || !m_expired.empty() || m_scan; }
    void runDeferredWork(ZabContext& ctx);

    /// Answers the syncs whose preceding transactions have all been delivered. Call this after each transaction.
    void onDelivered(ZabContext& ctx);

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

    bool mustQueueRequests() const { return hasLongWrite() || !m_queue.empty(); }
    void enqueue(NodeId from, LeaderRequestQueue::Packet packet, ZabContext& ctx);
    static void revalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx);
    void compactSpeculativeTree(const ZabReplication& replication);
    void process(NodeId from, zab::Request&& request, ZabContext& ctx);
    tree::TxnBody prepare(const zab::Request& request, const tree::WriteRequest& write, const ZabContext& ctx) const;
    tree::TxnBody prepareClose(SessionId session, std::size_t maxTxnBytes) const;
    void propose(SessionId session, std::int32_t cxid, tree::TxnBody body, ZabContext& ctx);
    void broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size, const tree::ApplyOutcome& outcome,
                   ZabContext& ctx);
    static void completeSync(const PendingSync& sync, ZabContext& ctx);
    void continueLongWrite(ZabContext& ctx);
    void continueScan(ZabContext& ctx);
    void drainExpired(ZabContext& ctx);
    void drainQueue(ZabContext& ctx);

    tree::Tree m_speculative;  ///< the tree with all proposals applied, committed or not
    std::size_t m_sinceCompaction = 0;
    LongWrite m_longWrite;
    LeaderRequestQueue m_queue;
    std::list<PendingSync> m_pendingSyncs;  ///< oldest first
    std::list<SessionId> m_expired;         ///< expired sessions whose closeSession is not proposed yet
    std::optional<Scan> m_scan;
    VirtualTime m_startedAt;
    codec::JuteWriter m_encoded;  ///< a reused buffer for measuring transactions
};

}  // namespace qs::replica
