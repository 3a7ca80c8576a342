#include "app/gui/views/faults/network_shapes.h"

#include <QCoreApplication>

namespace qs::views {

namespace {

class Shapes {
    Q_DECLARE_TR_FUNCTIONS(NetworkShapes)
};

using command::NodeSelector;

command::SetFault cutBetween(const command::NodeSelection& a, const command::NodeSelection& b) {
    return command::inject(FaultKind::Cut, a, b, BothWays);
}

std::vector<NodeId> nodesOf(const model::ClusterState& state) {
    std::vector<NodeId> out;
    for (const auto& [id, node] : state.nodes())
        out.push_back(id);
    return out;
}

/// Returns true if the nodes at indices i < j are neighbors in a ring or chain of `n` nodes.
bool areNeighbors(NetworkShape shape, std::size_t i, std::size_t j, std::size_t n) {
    return j == i + 1 || (shape == NetworkShape::Ring && i == 0 && j + 1 == n);
}

/// Returns the commands that cut every link between non-adjacent nodes.
std::vector<command::Command> ringOrChain(NetworkShape shape, const std::vector<NodeId>& nodes) {
    std::vector<command::Command> out;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        std::vector<NodeId> far;
        for (std::size_t j = i + 1; j < nodes.size(); ++j)
            if (!areNeighbors(shape, i, j, nodes.size())) far.push_back(nodes[j]);
        if (!far.empty()) out.emplace_back(cutBetween(toNodeSelection({nodes[i]}), toNodeSelection(far)));
    }
    return out;
}

/// The bridge is the middle one of the running voters.
std::vector<command::Command> bridge(const std::vector<NodeId>& nodes, const std::vector<NodeId>& running) {
    const auto middle = std::ranges::find(nodes, running[running.size() / 2]);
    return {cutBetween(toNodeSelection({nodes.begin(), middle}), toNodeSelection({middle + 1, nodes.end()}))};
}

/// Observers stay with the majority. In Paxos, the first proposer takes the place of the leader, and the learners reach
/// both sides.
command::Command partition(const model::ClusterState& state) {
    using Kind = NodeSelector::Kind;
    command::NodeSelection minority{NodeSelector{Kind::Minority, {}}};
    if (state.membership().observers.empty()) return cutBetween(minority, {NodeSelector{Kind::Majority, {}}});

    const PaxosRules& paxos = state.paxos().rules();
    if (!paxos.proposers.empty()) minority.set.push_back({Kind::Proposer, NodeId{1}});
    command::NodeSelection others{NodeSelector::all()};
    others.excluded = minority.set;
    if (!paxos.learners.empty()) others.excluded.push_back({Kind::Learner, {}});
    return cutBetween(minority, others);
}

std::size_t minNodeCountOf(NetworkShape shape) {
    if (shape == NetworkShape::Ring) return 4;
    if (shape == NetworkShape::Bridge || shape == NetworkShape::Chain) return 3;
    return 2;
}

/// Returns why the ensemble cannot take the shape now, or an empty string.
QString unmetRequirement(NetworkShape shape, const model::ClusterState& state) {
    const std::size_t minNodes = minNodeCountOf(shape);
    if (state.nodes().size() < minNodes)
        return Shapes::tr("Requires at least %n node(s).", nullptr, static_cast<int>(minNodes));

    const int runningCount = state.runningVoters().size();
    if (shape == NetworkShape::IsolatedLeader && !state.leader()) return Shapes::tr("There is no leader.");
    if (shape == NetworkShape::Bridge && runningCount < 3) return Shapes::tr("Requires at least three running voters.");
    if (shape == NetworkShape::Partition) {
        if (state.membership().voters.size() < 3) return Shapes::tr("Requires at least three voters.");
        if (runningCount < 2) return Shapes::tr("Requires at least two running voters.");
    }
    return {};
}

/// Requires: unmetRequirement() is empty.
std::vector<command::Command> cutsFor(NetworkShape shape, const model::ClusterState& state) {
    switch (shape) {
        case NetworkShape::IsolatedLeader:
            return {cutBetween({NodeSelector::leader()}, {NodeSelector::all()})};
        case NetworkShape::Partition:
            return {partition(state)};
        case NetworkShape::Bridge:
            return bridge(nodesOf(state), state.runningVoters().nodes());
        case NetworkShape::Ring:
        case NetworkShape::Chain:
            return ringOrChain(shape, nodesOf(state));
    }
    return {};
}

NetworkShapePlan disabledPlan(const QString& reason) {
    return {.commands = {}, .disabledReason = reason};
}

}  // namespace

command::NodeSelection toNodeSelection(const std::vector<NodeId>& nodes) {
    command::NodeSelection out;
    for (const NodeId node : nodes)
        out.set.push_back(NodeSelector::of(node));
    return out;
}

command::SetFault healEveryCut() {
    const command::NodeSelection all{NodeSelector::all()};
    return command::clear(FaultKind::Cut, all, all, BothWays);
}

NetworkShapeText networkShapeText(NetworkShape shape) {
    switch (shape) {
        case NetworkShape::IsolatedLeader:
            return {Shapes::tr("Isolate leader"), Shapes::tr("The leader is isolated from all other nodes.")};
        case NetworkShape::Partition:
            return {Shapes::tr("Partition"),
                    Shapes::tr(
                        "A minority is partitioned from the majority. The leader, if any, is on the minority side.")};
        case NetworkShape::Bridge:
            return {Shapes::tr("Bridge"),
                    Shapes::tr("The two halves cannot reach each other, but a bridge node can reach both.")};
        case NetworkShape::Ring:
            return {Shapes::tr("Ring"), Shapes::tr("Each node can reach only its two neighbors.")};
        case NetworkShape::Chain:
            return {Shapes::tr("Chain"),
                    Shapes::tr("The nodes form a line, and each can reach only the adjacent nodes.")};
    }
    return {};
}

NetworkShapePlan planNetworkShape(NetworkShape shape, const model::ClusterState& state,
                                  const model::CommandSink& sink) {
    if (const QString reason = unmetRequirement(shape, state); !reason.isEmpty()) return disabledPlan(reason);

    NetworkShapePlan out;
    out.commands = cutsFor(shape, state);
    if (!state.cutLinks().empty()) out.commands.insert(out.commands.begin(), healEveryCut());

    // All the commands are about cuts, so the first one stands for the others.
    const QString refusal = sink.disabledReason(out.commands.front());
    return refusal.isEmpty() ? out : disabledPlan(refusal);
}

std::optional<DetectedNetworkShape> detectRingOrChain(const model::TraceIndex& index) {
    const std::vector<NodeId> nodes = nodesOf(index.shownState());
    const std::size_t n = nodes.size();
    const auto find = [&](NetworkShape shape) -> std::optional<DetectedNetworkShape> {
        DetectedNetworkShape out{shape, 0};
        for (std::size_t i = 0; i < n; ++i)
            for (std::size_t j = i + 1; j < n; ++j) {
                const int cutDirections = index.isLinkCut(nodes[i], nodes[j]) + index.isLinkCut(nodes[j], nodes[i]);
                const bool isPartOfShape = areNeighbors(shape, i, j, n);
                if (isPartOfShape && cutDirections > 0) ++out.additionalCutLinkCount;
                if (!isPartOfShape && cutDirections < 2) return {};
            }
        return out;
    };

    // Test for a chain first, because a chain is a ring with one more cut. A ring of three nodes has no cut links.
    if (const auto chain = find(NetworkShape::Chain)) return chain;
    return n > 3 ? find(NetworkShape::Ring) : std::nullopt;
}

}  // namespace qs::views
