// The request processing of a ZAB follower or observer, and the counterpart of LeaderProcessor. Forwards requests to
// the leader, reports the active sessions to it, and passes its packets to the peer. Source: ZooKeeper 3.8.6
// Learner.request, Learner.ping; zookeeper-protocol.md 3.6 to 3.8.
#pragma once

#include "engine/server/replica/forward_window.h"
#include "engine/server/replica/zab_context.h"

namespace qs::replica {

class LearnerProcessor {
public:
    void start(VirtualTime now) { m_reportedAt = now; }
    /// Discards the unsent requests and the postponed commit.
    void stop();

    /// Sends a Request or a Revalidate to the leader, as soon as the ForwardWindow allows.
    void forward(zab::QuorumPacket&& packet, ZabContext& ctx);
    /// Handles the leader's response to the oldest outstanding sync.
    void onSyncResponse(ZabContext& ctx);
    /// Sends the leader a PING that lists the sessions that have been active since the last one.
    void reportSessions(Zxid zxid, ZabContext& ctx);

    /// Passes a packet from another server to the peer. `input` must be a zab::Received that holds `packet`.
    void receive(const zab::Input& input, const zab::QuorumPacket& packet, ZabContext& ctx);
    /// Whether an observer has yet to commit a long transaction that arrived in an INFORM.
    bool hasPostponedCommit() const { return m_postponedCommit.has_value(); }
    /// Requires: hasPostponedCommit().
    void runPostponedCommit(ZabContext& ctx);

private:
    void drainWindow(ZabContext& ctx);
    void reportSessionsIfOverdue(ZabContext& ctx);
    void splitInform(const zab::Received& received, const zab::Inform& inform, ZabContext& ctx);

    ForwardWindow m_window;
    VirtualTime m_reportedAt;  ///< When this learner last reported its sessions, or started to serve.
    std::optional<zab::Received> m_postponedCommit;  ///< See splitInform().
};

}  // namespace qs::replica
