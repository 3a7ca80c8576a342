#include "engine/base/paxos_rules.h"

#include <algorithm>

#include "engine/base/enum_names.h"

namespace qs {

namespace {

NodeSet nodesFrom(int first, int count) {
    NodeSet out;
    for (int n = first; n < first + count; ++n)
        out.insert(NodeId{static_cast<std::uint8_t>(n)});
    return out;
}

}  // namespace

std::string_view toString(BackoffPolicy v) {
    return enumName(v, {"none", "fixed", "random"});
}

std::optional<BackoffPolicy> parseBackoff(std::string_view text) {
    return parseEnum<BackoffPolicy>(text);
}

PaxosRules PaxosRules::withSeparateRoles(int proposers, int acceptors, int learners) {
    PaxosRules out;
    out.proposers = nodesFrom(1, proposers);
    out.acceptors = nodesFrom(1 + proposers, acceptors);
    out.learners = nodesFrom(1 + proposers + acceptors, learners);
    return out;
}

PaxosRules PaxosRules::withCombinedRoles(int replicas) {
    const NodeSet all = nodesFrom(1, replicas);
    return {all, all, all, ProtocolVariant()};
}

bool PaxosRules::isQuorum(const NodeSet& nodes) const {
    const int count = nodes.intersect(acceptors).size();
    return variant.isOff(Rule::PaxosMajority) ? 2 * count >= acceptors.size() : 2 * count > acceptors.size();
}

std::string PaxosRules::nameOf(NodeId node) const {
    if (!node || !proposers.intersect(acceptors).empty() || !allNodes().contains(node)) return toString(node);
    for (const auto& [letter, role] :
         {std::pair('P', &proposers), std::pair('A', &acceptors), std::pair('L', &learners)}) {
        if (!role->contains(node)) continue;
        const auto ordinal = std::ranges::count_if(role->nodes(), [&](NodeId n) { return n <= node; });
        return letter + std::to_string(ordinal);
    }
    return toString(node);
}

}  // namespace qs
