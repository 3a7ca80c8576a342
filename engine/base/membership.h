// Members of an ensemble, and its rule for a quorum. Source: ZooKeeper QuorumMaj (strictly more than half of the
// voters) and QuorumHierarchical (strictly more than half of the groups, each by strictly more than half of its
// weight). Departs: weights count without groups too, as if all voters were one group.
#pragma once

#include <map>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/text.h"

namespace qs {

struct Membership {
    NodeSet voters;
    NodeSet observers;
    /// Weight of each voter; a voter without an entry weighs 1. A voter of weight 0 stores data, but neither counts for
    /// a quorum nor leads.
    std::map<NodeId, std::uint32_t> weights;
    /// Groups of voters: disjoint, and each voter is in one. Empty: all voters form one group. A group whose voters all
    /// weigh 0 does not count.
    std::vector<NodeSet> groups;

    std::uint64_t weightOf(NodeId voter) const;
    /// Whether `acks` contains a quorum. Observers never count.
    bool isQuorum(NodeSet acks) const;
    /// Whether the voters in `acks` form a quorum that needs every one of them.
    bool isMinimalQuorum(NodeSet acks) const;
    NodeSet all() const { return voters.unite(observers); }
    /// Describes what is wrong with weights and groups; empty when they are valid.
    Text validate() const;
    /// Ensemble of voters 1 to voterCount, with the observers numbered after them.
    static Membership ofSize(int voterCount, int observerCount);
    bool operator==(const Membership&) const = default;

private:
    bool isMajorityOf(NodeSet group, NodeSet acks) const;
    std::uint64_t weightOf(NodeSet nodes) const;
};

}  // namespace qs
