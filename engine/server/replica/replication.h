// Runs the ZAB peer, routes its upcalls to the other components, and decides which state of the tree clients see.
//
// In read-only mode, a server without a leader serves reads from everything it has logged, committed or not. Source:
// ZooKeeper 3.8.6 ReadOnlyZooKeeperServer; zookeeper-protocol.md 9.15.
#pragma once

#include "engine/protocols/zab/peer.h"
#include "engine/server/replica/step_context.h"

namespace qs::node {

/// The tree at a particular zxid.
struct TreeView {
    tree::Tree tree;
    Zxid zxid;
};

class Replication {
public:
    Replication(const zab::Config& config, const zab::DurableState& durable) : m_peer(config, durable) {}

    void start(StepContext& ctx);
    /// Steps the peer and handles its effects.
    void feed(const zab::Input& input, StepContext& ctx);
    /// Like feed(), for a message from another server. `input` must hold a zab::Received.
    void receive(const zab::Input& input, StepContext& ctx);
    void send(NodeId to, zab::QuorumPacket packet, StepContext& ctx);
    /// Passes a write or sync to the leader, which may be this server.
    void submit(zab::Request&& request, StepContext& ctx);
    /// Enters read-only mode if the peer is still looking for a leader.
    void enterReadOnly(StepContext& ctx);

    const zab::Peer& peer() const { return m_peer; }
    bool isReadOnly() const { return m_readOnly; }
    /// Whether clients may open read-write sessions on this server.
    bool acceptsClients(const ReplicaConfig& config) const {
        return m_peer.serving() && (config.leaderServesClients || config.isStandalone || !m_peer.leading());
    }
    /// The tree that clients see.
    const tree::Tree& tree() const;
    Zxid appliedZxid() const { return m_view ? m_view->zxid : m_peer.core().appliedZxid(); }
    /// The zxid reported to clients. While serving, it is at least (epoch, 0), even if the epoch has no transaction
    /// yet.
    Zxid servedZxid() const;

    /// Whether the transaction has more changes than fit into one time slice.
    bool isLongTxn(const tree::Txn& txn, const WorkBudget& budget) const {
        return m_peer.core().tree().exceedsBudget(txn, budget.changesPerSlice());
    }
    bool hasUnappliedLongTxn() const { return m_lastLongTxn > m_peer.core().appliedZxid(); }
    /// Returns true if the next transaction to commit needs several time slices and applyAhead() has not finished
    /// precomputing it.
    bool mustApplyAhead(const WorkBudget& budget) const;
    /// Applies one time slice of the next transaction to a copy of the tree, so that its commit is quick.
    void applyAhead(StepContext& ctx);

private:
    void commitInformed(StepContext& ctx);
    void checkRole(StepContext& ctx);
    void leaveReadOnly(StepContext& ctx);
    void handleEffects(zab::Effects& effects, StepContext& ctx);
    void flushWatchEvents(StepContext& ctx);
    void onDelivered(zab::Delivered& delivered, StepContext& ctx);
    void onServiceUp(bool leading, StepContext& ctx);
    void onServiceDown(StepContext& ctx);

    zab::Peer m_peer;
    zab::Effects m_effects;  ///< an empty buffer whose capacity is reused
    /// The tree that clients see instead of the peer's tree, if set. While a transaction is being delivered, this is
    /// the state right after that transaction. In read-only mode, it contains everything logged.
    std::optional<TreeView> m_view;
    bool m_looking = false;   ///< the peer was LOOKING at the last checkRole(); always false without readOnlyMode
    bool m_readOnly = false;  ///< Invariant: if true, m_view is set and the peer is not serving
    /// On an observer, the postponed COMMIT for a long transaction that arrived in an INFORM. See receive().
    std::optional<zab::Received> m_informed;
    Zxid m_lastLongTxn;  ///< zxid of the last logged transaction that needs several time slices
};

}  // namespace qs::node
