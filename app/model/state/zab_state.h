// A ZAB ensemble at one moment, folded from trace records alone: the role and the vote of each replica, and how far the
// latest proposals have come. Processes, links and messages are in Picture.
#pragma once

#include <deque>
#include <map>

#include "app/model/store/tree_histories.h"
#include "engine/trace/record/record.h"

namespace qs::app {

struct NodeState;

struct VoteState {
    NodeId leader;
    Zxid zxid;
    Epoch peerEpoch;
    std::uint32_t round = 0;
};

/// The state of one replica in the protocol. A dead process has none.
struct ZabNodeState {
    trace::Role role = trace::Role::Down;
    trace::Phase phase = trace::Phase::None;
    /// The leader that the node follows, or the node itself if it leads; none: it has no leader. A server of the AP
    /// store counts as one that follows nobody.
    NodeId leader;
    Epoch epoch;
    bool readOnly = false;                 ///< the node serves reads without a leader
    VoteState vote;                        ///< the node's last vote; it counts only while the node looks for a leader
    std::map<NodeId, VoteState> peerVote;  ///< last vote heard from each peer since the node began to look
};

struct ProposalState {
    Zxid zxid;
    trace::TxnRef txn;
    NodeId leader;
    VirtualTime proposedAt;
    NodeSet logged;   ///< replicas that wrote the proposal to their logs, perhaps not durably
    NodeSet durable;  ///< replicas that have the proposal durably on disk
    NodeSet acked;    ///< replicas whose acks the leader has received, before the commit or after it
    bool committed = false;
    VirtualTime committedAt;
    bool isEpochOver = false;    ///< its leader no longer leads the epoch of the proposal
    bool closesSession = false;  ///< the transaction closes a session, and deletes its ephemeral znodes
    /// The replicas that have the proposal on disk, as far as the leader knows.
    NodeSet confirmed() const { return acked.intersect(durable); }
};

class ZabState {
public:
    /// Takes in the next record if it is an event of the replicated log or of ZAB. `node`: the node of the record.
    void apply(const trace::Record& r, NodeState& node, const trace::Tables& tables, TreeHistories& histories);
    /// The leader receives an ack of `from`. That of NEWLEADER, with the counter 0, speaks for the whole log.
    void onAck(NodeId leader, NodeId from, Zxid zxid);
    /// Removes what ClusterState::advance() says.
    void advance(VirtualTime now);
    /// The node leads no longer, so that nobody works on its uncommitted proposals.
    void endLeadership(NodeId leader);
    void loseDisk(NodeId node);

    /// Uncommitted proposals, and committed ones as long as advance() keeps them, in the order of proposal. Those that
    /// open a session are left out: no user asked for them.
    const std::deque<ProposalState>& proposals() const { return m_proposals; }
    /// Number of proposals of this leader that are not committed.
    int undecidedCount(NodeId leader) const;

private:
    void changeRole(NodeState& node, const trace::RoleChanged& e);
    void onProposed(const trace::Proposed& e, const trace::Record& r, const trace::Tables& tables);
    void onPersisted(NodeState& node, const trace::Persisted& e, const trace::Tables& tables);
    void onCommitted(const trace::Committed& e, VirtualTime at);
    ProposalState* proposal(trace::TxnRef txn);
    ProposalState* proposal(Zxid zxid, NodeId leader);

    std::deque<ProposalState> m_proposals;
    std::map<NodeId, int> m_undecided;  ///< number of uncommitted proposals in m_proposals, by leader
};

/// The leader that serves, even if it is frozen; of several, the one of the highest epoch. None: no leader serves.
NodeId leaderOf(const std::map<NodeId, NodeState>& nodes);

}  // namespace qs::app
