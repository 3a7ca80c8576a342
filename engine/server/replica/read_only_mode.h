// Lets a ZAB server that has no leader serve reads from everything it has logged, committed or not. This gives up
// consistency for availability, so both the server and the client must enable it.
// Source: ZooKeeper 3.8.6 ReadOnlyZooKeeperServer; zookeeper-protocol.md 9.15.
#pragma once

#include "engine/protocols/zab/peer.h"
#include "engine/server/replica/replication.h"

namespace qs::replica {

/// `view` is the tree that clients see instead of the committed one. It is set as long as the mode is active.
class ReadOnlyMode {
public:
    bool isActive() const { return m_isActive; }

    /// Starts the wait for a leader when the peer starts to look for one, and leaves the mode when it has found one.
    /// Call this after each step of the peer, if ReplicaConfig::readOnlyMode is set.
    void followRole(const zab::Peer& peer, std::optional<TreeView>& view, StepContext& ctx);
    /// Enters the mode. Call this when the timer TimerKind::ReadOnlyWait fires.
    void onWaitExpired(const zab::Peer& peer, std::optional<TreeView>& view, StepContext& ctx);

private:
    void leave(std::optional<TreeView>& view, StepContext& ctx);

    bool m_isLooking = false;  ///< The peer was LOOKING at the last call of followRole().
    bool m_isActive = false;   ///< Invariant: if true, the peer is not serving.
};

}  // namespace qs::replica
