// The leader's rules for an ensemble whose members change: which learners count, and which server must lead. Without
// reconfiguration, all learners are members, exactly the followers count, and the leader never changes within an epoch.
// Source: Shraer; ZooKeeper 3.8.6 Leader. peer.h explains the citations.
#pragma once

#include <map>
#include <optional>

#include "engine/protocols/zab/core.h"

namespace qs::zab {

/// Returns true if the learner belongs to the ensemble. With reconfiguration enabled, non-members may follow too, but
/// their accepted epochs are ignored.
bool isMember(const Core& core, NodeId learner);
/// Returns true if the learner is a follower, or an observer that the proposed configuration promotes to a voter. The
/// result is true even for a follower that is not a member, because the quorum checks ignore non-voters.
bool countsTowardQuorum(const Core& core, NodeId learner, bool isObserver);

/// Returns true if `next` lists this server as a voter with its current quorum address. Call this before `next` is
/// activated.
bool canRemainLeader(const Core& core, const Ensemble& next);
/// Returns the server that must lead the configuration `next`. `acks` are the servers that have logged it.
NodeId designatedLeader(const Core& core, const Ensemble& next, const NodeSet& acks);

/// A voter of the proposed configuration that must lead instead of this server.
struct Successor {
    Vote vote;
    /// A quorum may have logged the proposed configuration. Only those servers accept a vote for the successor, so this
    /// server waits until there are enough of them.
    bool isElectable = false;
};
/// Returns the voter to which this prospective leader must yield, or nullopt if it may establish its epoch. `promised`
/// are the servers that have promised the epoch. `ownEnd` is the end of this server's history, and `learnerEnds` are
/// those of the other servers in `promised`.
std::optional<Successor> findSuccessor(const Core& core, const NodeSet& promised, const HistoryEnd& ownEnd,
                                       const std::map<NodeId, HistoryEnd>& learnerEnds);

}  // namespace qs::zab
