// Computes the sides of a network partition and the availability of each.
#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "app/model/state/cluster_state.h"

namespace qs::app {

enum class SideStatus {
    HasQuorum,          ///< A quorum follows a serving leader.
    Electing,           ///< The side has a quorum but no serving leader yet.
    LostLeader,         ///< The side has a quorum but has not detected the loss of its leader yet.
    CannotCommit,       ///< Nodes are still serving because they have not detected the loss of quorum yet.
    ReadOnly,           ///< Nodes serve reads without a leader.
    CannotAcknowledge,  ///< AP store: too few nodes to acknowledge writes, although they still store them.
    NoQuorum,           ///< No node serves clients.
};

struct PartitionSide {
    NodeSet nodes;
    NodeSet runningVoters;  ///< The voters in `nodes` that are neither crashed nor frozen.
    SideStatus status = SideStatus::NoQuorum;
    bool isLeaderless = false;  ///< The nodes run the AP store, which can accept writes without a majority.
    bool operator==(const PartitionSide&) const = default;
};

/// Returns the sides of the partition, largest first. Nodes can communicate within a side but not across sides. Crashed
/// and frozen nodes that belong to no side are grouped last. The result is empty if no link is cut, if the cuts do not
/// form clean sides (a bridge or a one-way cut), or if the ensemble runs Paxos.
std::vector<PartitionSide> partitionSides(const ClusterState& state, const Membership& membership);

/// Returns the side's share of the votes, such as "3 of 5". By default it counts voters. With weights, it sums the
/// weights. With groups, it counts the groups in which the side has a majority.
QString voteShareText(const PartitionSide& side, const Membership& membership);
/// Returns the status as text, such as "has quorum".
QString sideStatusText(const PartitionSide& side);
/// Returns the share and the status, such as "3 of 5: has quorum".
QString sideTitle(const PartitionSide& side, const Membership& membership);

/// Describes connectivity when the cuts do not form clean sides, as with a bridge or a one-way cut.
struct Connectivity {
    QString title;          ///< For example, "Only node 3 can reach all others".
    QString quorumSummary;  ///< A sentence that says which voters can reach a quorum.
    bool operator==(const Connectivity&) const = default;
};
/// Returns nullopt if no link is cut or the cuts form clean sides.
std::optional<Connectivity> connectivityOf(const ClusterState& state, const Membership& membership);

}  // namespace qs::app
