// Fast leader election: votes ordered by (peerEpoch, zxid, sid), rounds, and joining an ensemble that already has a
// leader. Source: ZooKeeper 3.8.6 FastLeaderElection.lookForLeader; zookeeper-protocol.md 4.
#pragma once

#include <map>
#include <optional>

#include "engine/protocols/zab/core.h"

namespace qs::zab {

/// Whether `a` is a vote for a better leader than `b`.
bool isBetterVote(const Vote& a, const Vote& b);

class Election {
public:
    /// `round` is the round of this process's last election, 0 for none. start() adds one. A later round heard from a
    /// LOOKING voter replaces it, and so does the round in which an established leader was elected.
    explicit Election(std::uint32_t round) : m_round(round) {}

    /// Whether `n` counts in an election: a voter sent it and votes for a voter. Voters of a proposed configuration
    /// count too, even while they name no candidate.
    static bool isVote(const Core& core, NodeId from, const Notification& n);

    /// `successor`: the candidate for which this server votes instead of itself, see Leader::successor().
    void start(const Core& core, const std::optional<Vote>& successor, Effects& out);
    /// The notification that tells other servers the current vote.
    Notification notification(const Core& core) const;
    /// Handles a notification of another server. Requires: isVote().
    void onNotification(const Core& core, NodeId from, const Notification& n, Effects& out);
    /// Stops waiting for the vote of `peer` until a notification from it arrives.
    void onUnreachable(const Core& core, NodeId peer, Effects& out);
    void onTimer(const Core& core, trace::TimerKind timer, Effects& out);

    /// The vote that won; nullopt until the election is over.
    const std::optional<Vote>& winner() const { return m_winner; }
    const Vote& vote() const { return m_vote; }
    std::uint32_t round() const { return m_round; }

    /// Appends the state to `out`, for tools that compare states (StateEncoding). Leaves out the resend interval, which
    /// affects only timing, and the successor, which only a reconfiguration names. Rounds are written as they are,
    /// because peers compare them.
    void appendState(StateEncoding& out) const;

private:
    struct ReceivedVote {
        Vote vote;
        std::uint32_t round = 0;
        trace::Role state = trace::Role::Looking;
    };
    using Votes = std::map<NodeId, ReceivedVote>;

    static void appendVotes(const Votes& votes, StateEncoding& out);
    void onLookingVote(const Core& core, NodeId from, const Notification& n, Effects& out);
    void onSettledVote(const Core& core, NodeId from, const Notification& n, Effects& out);
    void broadcast(const Core& core, Effects& out);
    void adopt(const Vote& vote, const Core& core, Effects& out);
    void checkQuorum(const Core& core, Effects& out);
    bool allVotesIn(const Core& core) const;
    void finish(const Vote& vote, Effects& out);
    static bool prefers(const Core& core, const Vote& a, const Vote& b);
    Vote ownVote(const Core& core) const;
    static NodeSet agreeing(const Votes& votes, const Vote& vote, std::uint32_t round);
    bool leaderConfirmed(const Core& core, NodeId leader, std::uint32_t round) const;

    std::uint32_t m_round = 0;
    std::optional<Vote> m_successor;
    Vote m_vote;
    Votes m_received;  ///< this round's votes, with this server's own if it is a voter
    Votes m_settled;   ///< last votes of peers that have a leader or lead, of any round
    NodeSet m_unreachable;
    VirtualTime m_interval;
    bool m_waiting = false;  ///< the FinalizeWait timer is running
    std::optional<Vote> m_winner;
};

}  // namespace qs::zab
