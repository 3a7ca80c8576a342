// The members of an ensemble and its quorum rule.
// Source: ZooKeeper QuorumMaj (a majority of the voters) and QuorumHierarchical (a majority of the weight in a majority
// of the groups). Unlike in ZooKeeper, weights also apply without groups, as if all voters formed one group.
#pragma once

#include <map>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/text.h"

namespace qs {

struct Membership {
    NodeSet voters;
    NodeSet observers;
    /// The weight of each voter, 1 by default. A voter with weight 0 stores data, but does not count toward a quorum
    /// and cannot become the leader.
    std::map<NodeId, std::uint32_t> weights;
    /// Disjoint groups that together contain all voters. If empty, all voters form one group. A group with a total
    /// weight of 0 is ignored.
    std::vector<NodeSet> groups;

    std::uint64_t weightOf(NodeId voter) const;
    /// Whether `acks` contains a quorum. Observers never count.
    bool isQuorum(NodeSet acks) const;
    /// Whether the voters in `acks` form a quorum from which no voter can be removed.
    bool isMinimalQuorum(NodeSet acks) const;
    NodeSet allMembers() const { return voters.unite(observers); }
    /// Returns an error message if the weights or groups are invalid, or an empty text otherwise.
    Text validate() const;
    /// Returns an ensemble with voters 1 to `voterCount`, followed by the observers.
    static Membership ofSize(int voterCount, int observerCount);
    bool operator==(const Membership&) const = default;

private:
    bool isMajorityOf(NodeSet group, NodeSet acks) const;
    std::uint64_t weightOf(NodeSet nodes) const;
};

}  // namespace qs
