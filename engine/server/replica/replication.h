// The interface between a replica and its replication protocol, and the delivery of transactions to the rest of the
// replica. ZAB replicates the results that its leader computes, whereas other protocols replicate requests. The
// interface therefore takes requests, and an implementation reports each result through deliver().
#pragma once

#include "engine/protocols/common/request.h"
#include "engine/server/replica/step_context.h"

namespace qs::replica {

/// The tree at a particular zxid.
struct TreeView {
    tree::Tree tree;
    Zxid zxid;
};

/// What the four-letter words report about the protocol.
struct ReplicationStatus {
    trace::Role role = trace::Role::Looking;
    trace::Phase phase = trace::Phase::None;
    Membership membership;
    std::string configText;  ///< The contents of /zookeeper/config. Empty in a simulated ensemble.
    // The remaining members are set only on a leader.
    NodeSet learners;  ///< The other servers that are up to date.
    std::size_t pendingSyncCount = 0;
    VirtualTime leadingSince;
};

class Replication {
public:
    virtual ~Replication() = default;

    virtual void start(StepContext& ctx) = 0;
    /// Passes a write or sync to the leader, which may be this server. The results reach WritePath in the order of
    /// submission, unless the server stops serving first. Requires: isServing().
    virtual void submit(protocols::Request&& request, StepContext& ctx) = 0;
    /// Makes this server the owner of the connection's session. The result reaches SessionManager::onResumed() or
    /// onResumptionOutdated(). Requires: isServing().
    virtual void resumeSession(ClientConnection& c, StepContext& ctx) = 0;
    /// On the leader, closes sessions that have timed out.
    virtual void closeSessions(const std::vector<SessionId>& expired, StepContext& ctx) = 0;
    /// Discards the writes of a disconnected session that the protocol has not started to replicate, if it can.
    virtual void dropQueuedWrites(SessionId) {}

    virtual bool isServing() const = 0;
    virtual bool isLeader() const = 0;
    /// Whether this server is the leader and accepts requests.
    virtual bool canPropose() const = 0;
    /// Whether the server has no leader and serves only reads.
    virtual bool isReadOnly() const { return false; }
    virtual ReplicationStatus status() const = 0;
    virtual trace::NodeProgress progress() const = 0;
    /// Whether other servers can open connections to this one in order to follow it.
    virtual bool acceptsLearners() const { return false; }
    /// Whether clients may open read-write sessions on this server.
    bool acceptsClients(const ReplicaConfig& config) const {
        if (!isServing()) return false;

        const bool mayServeAsLeader = config.leaderServesClients || config.isStandalone;
        return mayServeAsLeader || !isLeader();
    }

    /// The tree that clients see.
    const tree::Tree& tree() const;
    Zxid appliedZxid() const { return m_view ? m_view->zxid : latestZxid(); }
    /// The zxid reported to clients.
    virtual Zxid servedZxid() const { return appliedZxid(); }

    // A protocol may spread a large write over several time slices. See Replica::hasDeferredWork().
    virtual bool hasDeferredWork() const { return false; }
    virtual void runDeferredWork(StepContext&) {}
    /// Whether deferred work must finish before the next commit.
    virtual bool isPreparingCommit(const WorkBudget&) const { return false; }
    /// Whether deferred work must finish before the next proposal.
    virtual bool isPreparingProposal() const { return false; }

protected:
    /// The protocol's tree and its last transaction. One step can apply several transactions before any is delivered.
    virtual const tree::Tree& latestTree() const = 0;
    virtual Zxid latestZxid() const = 0;

    /// Triggers the watches of an applied transaction and updates its session. `after` is the tree right after `txn`.
    /// If `mayBeLocal` is true, also responds to the client that issued the write. Clients see `after` until
    /// finishDelivery() is called.
    void deliver(const tree::TxnPtr& txn, tree::ApplyOutcome&& outcome, tree::Tree&& after, bool mayBeLocal,
                 StepContext& ctx);
    void finishDelivery(StepContext& ctx);
    /// Passes one of the protocol's trace events to the driver.
    void passEvent(protocols::Emit&& emitted, StepContext& ctx);
    /// Closes all client connections and discards their requests.
    static void stopServing(StepContext& ctx);

    /// The tree that clients see instead of latestTree(), if set.
    std::optional<TreeView> m_view;

private:
    void flushPendingEvents(StepContext& ctx);
};

}  // namespace qs::replica
