// Decides when a voter without a leader starts a ballot. Paxos is safe with any number of proposers, so this only
// serves liveness: it waits until a quorum has no leader, and lets the best-informed voter go first. Source: the
// pre-vote in Ongaro, "Consensus: Bridging Theory and Practice", section 9.6.
#pragma once

#include "engine/protocols/multipaxos/effects.h"

namespace qs::multipaxos {

class Election {
public:
    void onPreVote(NodeId from, const PreVote& preVote, VirtualTime now);
    /// Whether a pre-vote from the node has arrived recently. A node that has a leader sends none, so this is not a
    /// test of whether the node is reachable.
    bool hears(NodeId node, const Config& config, VirtualTime now) const;
    /// Starts the backoff timer if a quorum has no leader. The backoff is zero if this voter is the best candidate and
    /// the only missing pre-votes are those of `disconnected` peers. Call this only while this voter has no leader.
    void update(const Config& config, Slot firstOpen, const NodeSet& disconnected, const Step& step);
    /// Handles the backoff timer. Returns true if this voter should start a ballot now.
    bool onBackoff(const Config& config, Slot firstOpen, VirtualTime now);
    /// Forgets all pre-votes and cancels the backoff, because a ballot has started.
    void reset(const Step& step);

private:
    struct ReceivedPreVote : PreVote {
        VirtualTime receivedAt;
    };

    /// Returns this voter, and the others that have no leader and exchange pre-votes with it.
    NodeSet supporters(const Config& config, VirtualTime now) const;
    /// Returns how many of the `voters` are better candidates than this one.
    std::ptrdiff_t rank(const Config& config, Slot firstOpen, const NodeSet& voters) const;

    std::map<NodeId, ReceivedPreVote> m_preVotes;
    bool m_isBackingOff = false;
    int m_backoffCount = 0;  ///< The number of consecutive backoffs that ended with a quorum of pre-votes.
};

}  // namespace qs::multipaxos
