// Fast leader election: votes ordered by (peerEpoch, zxid, sid), rounds, and joining an ensemble that already has a
// leader. Source: ZooKeeper 3.8.6 FastLeaderElection.lookForLeader; zookeeper-protocol.md 4.
// peer.h gives an overview of the protocol and explains the citations.
#pragma once

#include <map>
#include <optional>

#include "engine/protocols/zab/core.h"

namespace qs::zab {

/// Whether `a` is a vote for a better leader than `b`.
bool isBetterVote(const Vote& a, const Vote& b);

class Election {
public:
    /// `round` is the round of this process's last election, or 0 if there was none. start() increments the round. The
    /// election later adopts any higher round from a LOOKING voter, or the round in which an established leader was
    /// elected.
    explicit Election(std::uint32_t round) : m_round(round) {}

    /// Returns true if `n` counts in an election, meaning that both the sender and the candidate are voters. A
    /// notification from a voter in the proposed configuration counts even if it names no candidate.
    static bool countsAsVote(const Core& core, NodeId from, const Notification& n);

    /// Starts an election. If `successor` is set, this server votes for that server instead of itself (see
    /// Leader::successorVote()).
    void start(const Core& core, const std::optional<Vote>& successor, Effects& out);
    /// Returns a notification that carries the current vote.
    Notification notification(const Core& core) const;
    /// Handles a notification from another server. countsAsVote() must be true for it.
    void onNotification(const Core& core, NodeId from, const Notification& n, Effects& out);
    /// Stops waiting for the vote of `peer` until a notification from it arrives.
    void onUnreachable(const Core& core, NodeId peer, Effects& out);
    void onTimer(const Core& core, trace::TimerKind timer, Effects& out);

    /// Returns the winning vote, or nullopt while the election is in progress.
    const std::optional<Vote>& winner() const { return m_winner; }
    const Vote& vote() const { return m_vote; }
    std::uint32_t round() const { return m_round; }

    /// Appends the state to `out` for state comparison. Omits the resend interval, which affects only timing, and the
    /// successor, which is set only by a reconfiguration. Rounds are not normalized, because peers compare them.
    void appendState(StateEncoding& out) const;

private:
    struct ReceivedVote {
        Vote vote;
        std::uint32_t round = 0;
        trace::Role state = trace::Role::Looking;
    };
    using Votes = std::map<NodeId, ReceivedVote>;

    // This server's vote
    Vote initialVote(const Core& core) const;
    void adopt(const Vote& vote, const Core& core, Effects& out);
    void sendVote(const Core& core, NodeId to, Effects& out) const;
    void broadcast(const Core& core, Effects& out);

    // The votes of other servers
    void onLookingVote(const Core& core, NodeId from, const Notification& n, Effects& out);
    void onSettledVote(const Core& core, NodeId from, const Notification& n, Effects& out);
    bool hasElectedLeader(const Core& core, const Votes& votes, const Notification& n) const;
    bool isLeaderConfirmed(const Core& core, NodeId leader, std::uint32_t round) const;
    static NodeSet supportersOf(const Votes& votes, const Vote& vote, std::uint32_t round);

    // The result
    void tryToFinish(const Core& core, Effects& out);
    bool areAllVotesIn(const Core& core) const;
    void finish(const Vote& vote, Effects& out);

    static void appendVotes(const Votes& votes, StateEncoding& out);

    std::uint32_t m_round = 0;
    std::optional<Vote> m_successor;
    Vote m_vote;       ///< this server's current vote
    Votes m_received;  ///< votes of this round, including this server's if it is a voter
    Votes m_settled;   ///< latest votes of peers that are not LOOKING, from any round
    NodeSet m_unreachable;
    VirtualTime m_interval;       ///< time until the vote is resent
    bool m_isFinalizing = false;  ///< the FinalizeWait timer is running
    std::optional<Vote> m_winner;
};

}  // namespace qs::zab
