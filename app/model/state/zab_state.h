// The state of a ZAB ensemble, derived only from trace records: each replica's vote, and the progress of
// recent proposals. ClusterState tracks processes, links and messages.
#pragma once

#include <deque>
#include <map>
#include <tuple>

#include "engine/trace/record/membership_tracker.h"
#include "engine/trace/record/record.h"
#include "engine/trace/record/tables.h"

namespace qs::model {

struct NodeState;

struct VoteState {
    NodeId leader;
    Zxid zxid;
    std::uint32_t round = 0;
    Epoch epoch = {};

    /// Returns what an election compares, in order of precedence (FastLeaderElection.totalOrderPredicate).
    auto rank() const { return std::tuple(epoch, zxid, leader); }
};

/// Two candidates that a node has compared. The loser has no `leader` if there was no rival.
struct VoteComparison {
    enum Field { ByEpoch, ByZxid, ById };
    VoteState winner;
    VoteState loser;

    Field decidingField() const {
        if (winner.epoch != loser.epoch) return ByEpoch;
        return winner.zxid != loser.zxid ? ByZxid : ById;
    }
};

/// The election state of one replica. It is reset when the process dies.
struct ZabNodeState {
    VoteState candidacy;                    ///< The vote for the node itself in its latest election.
    VoteState vote;                         ///< The node's latest vote. Meaningful only while LOOKING.
    std::map<NodeId, VoteState> peerVotes;  ///< The latest vote from each peer since entering LOOKING.
};

struct ProposalState {
    Zxid zxid;
    trace::TxnRef txn;
    NodeId leader;
    VirtualTime proposedAt;
    NodeSet loggedBy;     ///< Replicas that appended the proposal to their log, possibly without syncing.
    NodeSet persistedBy;  ///< Replicas that synced the proposal to disk.
    NodeSet ackedBy;      ///< Replicas whose ACK reached the leader, before or after the commit.
    NodeSet syncedLate;   ///< Replicas that synchronized after the commit. Their ACKs are not counted.
    /// Both sets of voters, if the proposal needs a quorum of each because the voters are changing. Otherwise empty.
    NodeSet oldVoters;
    NodeSet newVoters;
    bool isCommitted = false;
    VirtualTime committedAt;
    bool isEpochOver = false;    ///< Whether the proposal's leader has stopped leading its epoch.
    bool closesSession = false;  ///< Whether this is a closeSession transaction.
    /// Returns the replicas that the leader knows have the proposal on disk.
    NodeSet durablyAckedBy() const { return ackedBy.intersect(persistedBy); }
};

class ZabState {
public:
    /// Applies the record if it is a log or ZAB event. `node` is the record's node, whose log position
    /// must not include the record yet.
    void apply(const trace::Record& r, NodeState& node, const trace::Tables& tables);
    /// Handles an ACK that the leader received. An ACK of NEWLEADER has counter 0 and covers the whole log.
    void onAck(NodeId leader, NodeId from, Zxid zxid);
    /// Removes old committed proposals. See ClusterState::advance().
    void advance(VirtualTime now);
    /// Drops the uncommitted proposals of a node that is no longer the leader.
    void endLeadership(NodeId leader);
    void onDiskLost(NodeId node);
    /// Marks the uncommitted proposals of `leader` that need two quorums under its configuration.
    void markJointQuorums(NodeId leader, const trace::ServerConfiguration& configuration);

    /// Returns the uncommitted and recently committed proposals in proposal order. Session creations are omitted
    /// because they are implicit.
    const std::deque<ProposalState>& proposals() const { return m_proposals; }
    /// Returns the number of uncommitted proposals from `leader`.
    int uncommittedProposalCount(NodeId leader) const;

private:
    /// Requires: `node` still has its previous role.
    void changeRole(NodeState& node, const trace::RoleChanged& e);
    void onProposed(const trace::Proposed& e, const trace::Record& r, const trace::Tables& tables);
    void onPersisted(const NodeState& node, const trace::Persisted& e);
    void onCommitted(const trace::Committed& e, VirtualTime at);
    ProposalState* proposal(trace::TxnRef txn);
    ProposalState* proposal(Zxid zxid, NodeId leader);

    std::deque<ProposalState> m_proposals;
    std::map<NodeId, int> m_undecided;  ///< The number of uncommitted proposals, by leader.
};

}  // namespace qs::model
