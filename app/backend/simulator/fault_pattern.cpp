#include "app/backend/simulator/fault_pattern.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::backend {

namespace {

using Counterparts = std::map<NodeId, NodeId>;
using FaultKindSet = std::set<FaultKind>;

/// The faults of a run by sender and receiver. A fault of a node has no receiver.
struct FaultGraph {
    NodeId leader;
    std::map<std::pair<NodeId, NodeId>, FaultKindSet> kinds = {};

    void add(const Fault& fault) { kinds[{fault.from, fault.to}].insert(fault.kind); }

    FaultKindSet at(NodeId from, NodeId to = {}) const { return valueOr(kinds, {from, to}); }

    auto degreeOf(NodeId node) const {
        return std::ranges::count_if(
            kinds, [node](const auto& each) { return each.first.first == node || each.first.second == node; });
    }
};

/// Searches for an isomorphism between two graphs by backtracking. Nodes keep their numbers where they can.
class CounterpartSearch {
public:
    CounterpartSearch(const Membership& membership, const FaultGraph& own, const FaultGraph& other)
        : m_membership(membership), m_own(own), m_other(other), m_nodes(membership.allMembers().nodes()) {
        // The most constrained nodes go first, so that a dead end shows early.
        std::ranges::stable_sort(m_nodes, std::greater(),
                                 [&own](NodeId node) { return std::pair(node == own.leader, own.degreeOf(node)); });
    }

    /// Returns an empty map if it finds none.
    Counterparts run() {
        pairRemaining(m_membership.allMembers());
        return m_pairs;
    }

private:
    bool pairRemaining(NodeSet unused) {
        if (unused.empty()) return true;
        if (--m_remainingSteps < 0) return false;

        const NodeId node = m_nodes[m_pairs.size()];
        std::vector<NodeId> candidates = unused.nodes();
        std::ranges::stable_sort(candidates, {},
                                 [&](NodeId each) { return std::pair(each != node, !m_pairs.contains(each)); });

        for (const NodeId candidate : candidates) {
            if (!corresponds(node, candidate)) continue;
            m_pairs[node] = candidate;
            if (pairRemaining(unused.without(NodeSet::of(candidate)))) return true;
            m_pairs.erase(node);
        }
        return false;
    }

    bool corresponds(NodeId node, NodeId candidate) const {
        if (node == m_own.leader && candidate != m_other.leader) return false;
        if (m_membership.voters.contains(node) != m_membership.voters.contains(candidate)) return false;
        if (m_own.at(node) != m_other.at(candidate)) return false;
        if (m_own.degreeOf(node) != m_other.degreeOf(candidate)) return false;

        return std::ranges::all_of(m_pairs, [&](const auto& pair) {
            return m_own.at(node, pair.first) == m_other.at(candidate, pair.second) &&
                   m_own.at(pair.first, node) == m_other.at(pair.second, candidate);
        });
    }

    const Membership& m_membership;
    const FaultGraph& m_own;
    const FaultGraph& m_other;
    std::vector<NodeId> m_nodes;
    Counterparts m_pairs;
    int m_remainingSteps = 2000;  ///< A failing search could otherwise try every permutation.
};

/// Returns the selectors of the command that are node numbers. Unless `leader` is null, it first replaces the selector
/// "leader".
std::vector<NodeId*> nodeNumbersIn(command::Command& command, NodeId leader) {
    std::vector<NodeId*> out;
    const auto add = [&out, leader](command::NodeSelection& selection) {
        for (auto* selectors : {&selection.set, &selection.excluded}) {
            for (command::NodeSelector& each : *selectors) {
                if (leader && each == command::NodeSelector::leader()) each = command::NodeSelector::of(leader);
                if (each.kind == command::NodeSelector::Kind::Node) out.push_back(&each.node);
            }
        }
    };
    const auto addAll = [&add](auto& each) {
        if constexpr (requires { each.nodes; }) add(each.nodes);
        if constexpr (requires { each.from; }) add(each.from);
        if constexpr (requires { each.to; }) add(each.to);
        if constexpr (requires { each.swapTarget; }) add(each.swapTarget);
    };
    std::visit(addAll, static_cast<command::CommandVariant&>(command));
    return out;
}

}  // namespace

void FaultPattern::apply(const trace::Record& record, const trace::Tables& tables) {
    m_faults.apply(record, tables);
    m_faults.advance(record.at);

    const bool isKilled = trace::as<trace::NodeKilled>(record) != nullptr;
    if (isKilled) m_alive.erase(record.node);
    if (trace::as<trace::NodeStarted>(record)) m_alive.insert(record.node);

    const auto* changed = trace::as<trace::RoleChanged>(record);
    const bool stopsLeading = isKilled || (changed && changed->role != trace::Role::Leading);
    if (stopsLeading && record.node == m_leader) m_leader = {};
    if (trace::establishesLeader(record)) m_leader = record.node;
}

command::Command FaultPattern::equivalentIn(const simulator::Simulator& other, command::Command command,
                                            trace::CommandSource source) const {
    const Membership& membership = other.membership();
    const bool areVotersEqual = membership.weights.empty() && membership.groups.empty();
    if (source != trace::CommandSource::User || !areVotersEqual) return command;

    // The other run may still be electing its leader, or may have none.
    const std::vector<NodeId*> numbers = nodeNumbersIn(command, other.leader() ? NodeId() : m_leader);
    if (numbers.empty()) return command;

    FaultGraph ownGraph{m_leader};
    FaultGraph otherGraph{other.leader()};
    for (const Fault& fault : m_faults.all())
        ownGraph.add(fault);
    for (const Fault& fault : other.faults())
        otherGraph.add(fault);
    for (const NodeId node : membership.allMembers().nodes()) {
        if (!m_alive.contains(node)) ownGraph.add({.kind = FaultKind::Dead, .from = node});
        if (!other.isAlive(node)) otherGraph.add({.kind = FaultKind::Dead, .from = node});
        if (other.isFrozen(node)) otherGraph.add({.kind = FaultKind::Frozen, .from = node});
    }

    Counterparts counterparts = CounterpartSearch(membership, ownGraph, otherGraph).run();
    if (counterparts.empty()) {
        // The leaders have different places among the faults, or the other run has no leader.
        ownGraph.leader = {};
        counterparts = CounterpartSearch(membership, ownGraph, otherGraph).run();
    }

    for (NodeId* number : numbers)
        if (counterparts.contains(*number)) *number = counterparts.at(*number);
    return command;
}

}  // namespace qs::backend
