// Replicates the tree with ZAB. Runs the peer, and routes its upcalls to the rest of the replica. LeaderProcessor
// handles requests while the peer leads, LearnerProcessor while it follows or observes, and ReadOnlyMode while it has
// no leader.
#pragma once

#include "engine/protocols/zab/peer.h"
#include "engine/server/replica/leader_processor.h"
#include "engine/server/replica/learner_processor.h"
#include "engine/server/replica/read_only_mode.h"
#include "engine/server/replica/replication.h"

namespace qs::replica {

class ZabReplication final : public Replication {
public:
    using Input = zab::Input;

    ZabReplication(const zab::Config& config, const zab::DurableState& durable);

    /// Handles an input from the driver.
    void step(const zab::Input& input, StepContext& ctx);
    /// Steps the peer and handles its effects.
    void feed(const zab::Input& input, StepContext& ctx);
    void reconfigure(const Reconfigure& change, StepContext& ctx);
    /// Sends a packet on the quorum connection to `to`.
    void send(NodeId to, zab::QuorumPacket packet, StepContext& ctx);

    const zab::Peer& peer() const { return m_peer; }
    /// Whether the transaction has more changes than fit into one time slice.
    bool isLongTxn(const tree::Txn& txn, const WorkBudget& budget) const {
        return m_peer.core().tree().exceedsBudget(txn, budget.changesPerSlice());
    }
    bool hasUnappliedLongTxn() const { return m_lastLongTxn > m_peer.core().appliedZxid(); }

    void start(StepContext& ctx) override;
    void submit(protocols::Request&& request, StepContext& ctx) override;
    void resumeSession(ClientConnection& c, StepContext& ctx) override;
    void closeSessions(const std::vector<SessionId>& expired, StepContext& ctx) override;
    void dropQueuedWrites(SessionId session) override { m_leader.dropQueuedWrites(m_peer.core().config.self, session); }
    bool isServing() const override { return m_peer.serving(); }
    bool isLeader() const override { return m_peer.leading(); }
    bool canPropose() const override { return m_peer.canPropose(); }
    bool isReadOnly() const override { return m_readOnlyMode.isActive(); }
    ReplicationStatus status() const override;
    trace::NodeProgress progress() const override;
    bool acceptsLearners() const override { return m_peer.acceptsLearners(); }
    /// While serving, the zxid is at least (epoch, 0), even if the epoch has no transaction yet.
    Zxid servedZxid() const override;
    bool hasDeferredWork() const override { return m_leader.hasDeferredWork(); }
    void runDeferredWork(StepContext& ctx) override;
    /// True if the next transaction needs several time slices, and has not been applied to a copy of the tree yet.
    bool isPreparingCommit(const WorkBudget& budget) const override;
    bool isPreparingProposal() const override { return m_leader.hasLongWrite(); }

private:
    const tree::Tree& latestTree() const override { return m_peer.core().tree(); }
    Zxid latestZxid() const override { return m_peer.core().appliedZxid(); }
    void resumeSessionOnLeader(ClientConnection& c, ZabContext& ctx);
    void handleEffects(zab::Effects& effects, StepContext& ctx);
    void rememberIfLong(const zab::Persist& persist, const WorkBudget& budget);
    void onDelivered(zab::Delivered& delivered, ZabContext& ctx);
    void onServiceUp(bool isLeader, ZabContext& ctx);
    void onServiceDown(StepContext& ctx);
    void onPacket(NodeId from, zab::QuorumPacket&& packet, ZabContext& ctx);

    zab::Peer m_peer;
    LeaderProcessor m_leader;
    LearnerProcessor m_learner;
    ReadOnlyMode m_readOnlyMode;
    /// Empty buffers whose capacity is reused. Handling an effect can feed the peer again, which takes the next one.
    std::vector<zab::Effects> m_spareEffects;
    Zxid m_lastLongTxn;  ///< zxid of the last logged transaction that needs several time slices
};

}  // namespace qs::replica
