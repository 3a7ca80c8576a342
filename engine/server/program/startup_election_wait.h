// Decides whether an election waits for the vote of a peer that refuses connections.
//
// When an ensemble starts, such a peer may be about to start with better data than the others have, so the election
// waits for finalizeWait. Once this server has served, the ensemble is running and such a peer is simply down.
// ZooKeeper always waits.
#pragma once

#include "engine/base/virtual_time.h"
#include "engine/protocols/zab/peer.h"

namespace qs::server {

class StartupElectionWait {
public:
    /// Call this after every step of `peer`.
    void observe(const zab::Peer& peer) { m_hasServed = m_hasServed || peer.serving(); }
    /// Returns true if elections must still wait for unreachable peers, in which case zab::PeerUnreachable must not be
    /// reported. `uptime` is the time since the server started.
    bool isActive(VirtualTime uptime) const { return !m_hasServed && uptime < MaxUptime; }

private:
    static constexpr VirtualTime MaxUptime = VirtualTime::ofMs(3000);

    bool m_hasServed = false;
};

}  // namespace qs::server
