// Describes whether the ensemble accepts writes, and how many voters it has.
#pragma once

#include <QString>

#include "app/model/state/cluster_state.h"

namespace qs::model {

class TraceIndex;

/// Names the leader and the nodes that accept writes at the shown moment.
QString writeAvailabilityText(const TraceIndex& index);

/// Returns whether an invariant has been violated at the shown moment or earlier.
bool hasViolation(const TraceIndex& index);

/// Returns whether the serving leader can reach a quorum that will follow it, and no other fault can stall it.
bool canLeaderCommit(const ClusterState& state);

/// Returns whether a serving leader needs no quorum to commit, because that rule is off.
bool leaderCommitsAlone(const ClusterState& state);

/// Returns the running leaders that serve a quorum over intact links, or that need none. There can be several if a rule
/// is off.
NodeSet committingLeaders(const ClusterState& state);

/// Returns `prospect`, which says what `leader` will do once it has enough responses. If too many voters have moved on
/// to a later epoch, ballot or term to form a quorum with it, returns a sentence that says so instead.
QString unlessSuperseded(const QString& prospect, NodeId leader, const ClusterState& state);

/// Returns "3 nodes", or "3 voters" if the ensemble also has observers.
QString allVotersText(const Membership& membership);

/// Describes a minority of the voters, such as "2 of 5 nodes (quorum is 3)". The quorum size is omitted if weights or
/// groups are configured.
QString minorityVotersText(NodeSet nodes, const Membership& membership);

}  // namespace qs::model
