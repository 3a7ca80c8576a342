// The ZAB leader's request processing. Turns requests into transactions and proposes them. The requests come from
// clients, or from the leader itself when a session, a container or a TTL znode expires.
//
// A request is validated against the speculative tree, which includes all proposals, committed or not. The committed
// tree would not do: two creates of the same znode would both succeed if the first were still outstanding.
// Source: Hunt 4.1 (see replica.h); ZooKeeper 3.8.6 PrepRequestProcessor, ProposalRequestProcessor;
// zookeeper-protocol.md 2.8.
#pragma once

#include <list>

#include "engine/server/replica/container_scan.h"
#include "engine/server/replica/leader_request_queue.h"
#include "engine/server/replica/long_write.h"
#include "engine/server/replica/pending_syncs.h"
#include "engine/server/replica/zab_context.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::replica {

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
    bool mustQueueRequests() const { return hasLongWrite() || !m_queue.empty(); }
    void enqueue(NodeId from, LeaderRequestQueue::Packet packet, ZabContext& ctx);
    static void revalidate(NodeId from, const zab::Revalidate& m, ZabContext& ctx);
    void compactSpeculativeTree(const ZabReplication& replication);
    void process(NodeId from, zab::Request&& request, ZabContext& ctx);
    void processWrite(NodeId from, zab::Request&& request, ZabContext& ctx);
    tree::TxnBody prepare(const zab::Request& request, const tree::WriteRequest& write, const ZabContext& ctx) const;
    tree::TxnBody prepareClose(SessionId session, std::size_t maxTxnBytes) const;
    void propose(SessionId session, std::int32_t cxid, tree::TxnBody body, ZabContext& ctx);
    std::size_t encodedSize(const tree::Txn& txn);
    void shrinkOversized(tree::Txn& txn);
    void broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size, const tree::ApplyOutcome& outcome,
                   ZabContext& ctx);
    bool canContinueSlice(const WorkBudget& budget) const { return !hasLongWrite() && !budget.isExhausted(); }
    void continueLongWrite(ZabContext& ctx);
    void continueScan(ZabContext& ctx);
    void drainExpired(ZabContext& ctx);
    void drainQueue(ZabContext& ctx);

    tree::Tree m_speculative;           ///< the tree with all proposals applied, committed or not
    std::size_t m_sinceCompaction = 0;  ///< transactions delivered since m_speculative was last rebuilt
    LongWrite m_longWrite;
    LeaderRequestQueue m_queue;
    PendingSyncs m_pendingSyncs;
    std::list<SessionId> m_expired;  ///< expired sessions whose closeSession is not proposed yet
    std::optional<ContainerScan> m_scan;
    VirtualTime m_startedAt;
    codec::JuteWriter m_encoded;  ///< a reused buffer for measuring transactions
};

}  // namespace qs::replica
