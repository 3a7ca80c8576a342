// The sides of a partition, and how each of them serves its clients at the moment.
#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "app/model/state/cluster_state.h"

namespace qs::app {

enum class SideStatus {
    HasQuorum,          ///< a quorum follows a serving leader
    Electing,           ///< a quorum is there, but no leader serves it yet
    LostLeader,         ///< a quorum is there, and has not noticed yet that its leader is not
    CannotCommit,       ///< nodes still serve clients, because they have not noticed yet that their quorum is gone
    ReadOnly,           ///< nodes serve reads without a leader
    CannotAcknowledge,  ///< without leaders: too few nodes to answer, which keep what they are given all the same
    NoQuorum,           ///< no node serves clients
};

struct PartitionSide {
    NodeSet nodes;
    NodeSet runningVoters;  ///< the voters among `nodes` that can vote: neither crashed nor frozen
    SideStatus state = SideStatus::NoQuorum;
    bool operator==(const PartitionSide&) const = default;
};

/// The sides into which cut links divide the nodes, the largest first. Nodes of one side reach each other, and no two
/// nodes of different sides hear each other. Crashed and frozen nodes that stand on no side are together the last.
/// Empty: no link is cut, or the cuts make no such sides, like a bridge or a cut in one direction; or the ensemble runs
/// Paxos.
std::vector<PartitionSide> partitionSides(const ClusterState& state, const Membership& membership);

/// Part of the votes that the island has: "3 of 5". Counts voters; with weights their weight, and with groups the
/// groups in which the island has a majority.
QString sideShare(const PartitionSide& side, const Membership& membership);
/// The state in words: "can write".
QString sideStatusText(SideStatus state);
/// Both: "3 of 5: can write".
QString sideTitle(const PartitionSide& side, const Membership& membership);

/// How far the nodes reach each other where cuts make no sides, as with a bridge or a cut in one direction.
struct Connectivity {
    QString title;          ///< "Only node 3 reaches all others"
    QString quorumSummary;  ///< sentence on the voters that reach a quorum
    bool operator==(const Connectivity&) const = default;
};
/// None: no link is cut, or the cuts make sides.
std::optional<Connectivity> connectivityOf(const ClusterState& state, const Membership& membership);

}  // namespace qs::app
