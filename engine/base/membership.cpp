#include "engine/base/membership.h"

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs {

std::uint64_t Membership::weightOf(NodeId voter) const {
    return valueOr(weights, voter, 1);
}

std::uint64_t Membership::weightOf(NodeSet nodes) const {
    if (weights.empty()) return static_cast<std::uint64_t>(nodes.size());
    std::uint64_t out = 0;
    for (const NodeId n : nodes.nodes())
        out += weightOf(n);
    return out;
}

bool Membership::isMajorityOf(NodeSet group, NodeSet acks) const {
    return 2 * weightOf(acks.intersect(group)) > weightOf(group);
}

bool Membership::isQuorum(NodeSet acks) const {
    if (groups.empty()) return isMajorityOf(voters, acks);
    std::size_t weightedGroups = 0;
    std::size_t majorityGroups = 0;
    for (const NodeSet group : groups) {
        if (weightOf(group) > 0) ++weightedGroups;
        if (isMajorityOf(group, acks)) ++majorityGroups;
    }
    return 2 * majorityGroups > weightedGroups;
}

bool Membership::isMinimalQuorum(NodeSet acks) const {
    const NodeSet counted = acks.intersect(voters);
    if (!isQuorum(counted)) return false;
    for (const NodeId n : counted.nodes())
        if (isQuorum(counted.without(NodeSet::of(n)))) return false;
    return true;
}

Text Membership::validate() const {
    for (const auto& [node, weight] : weights)
        if (!voters.contains(node)) return makeText<Phrase::WeightForNonVoter>(node);
    NodeSet grouped;
    for (const NodeSet group : groups) {
        for (const NodeId n : group.nodes()) {
            if (!voters.contains(n)) return makeText<Phrase::NonVoterInGroup>(n);
            if (grouped.contains(n)) return makeText<Phrase::VoterInTwoGroups>(n);
            grouped.insert(n);
        }
    }
    if (!groups.empty() && !(grouped == voters)) return makeText<Phrase::VoterInNoGroup>();
    return isQuorum(voters) ? Text() : makeText<Phrase::NoVoterHasWeight>();
}

Membership Membership::ofSize(int voterCount, int observerCount) {
    Membership m;
    for (int i = 1; i <= voterCount + observerCount; ++i) {
        (i <= voterCount ? m.voters : m.observers).insert(NodeId{static_cast<std::uint8_t>(i)});
    }
    return m;
}

}  // namespace qs
