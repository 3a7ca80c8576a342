#include "app/gui/views/faults/network_shapes.h"

#include <QCoreApplication>

namespace qs::views {

namespace {

class Shapes {
    Q_DECLARE_TR_FUNCTIONS(NetworkShapes)
};

using command::NodeSelector;

command::SetFault cutBetween(const command::NodeSelection& a, const command::NodeSelection& b) {
    return command::inject(FaultKind::Cut, a, b, true);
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

std::size_t minNodeCountOf(NetworkShape shape) {
    if (shape == NetworkShape::Ring) return 4;
    if (shape == NetworkShape::Bridge || shape == NetworkShape::Chain) return 3;
    return 2;
}

}  // namespace

command::NodeSelection toNodeSelection(const std::vector<NodeId>& nodes) {
    command::NodeSelection out;
    for (const NodeId node : nodes)
        out.set.push_back(NodeSelector::of(node));
    return out;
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
    const std::vector<NodeId> nodes = nodesOf(state);
    const std::size_t minNodes = minNodeCountOf(shape);
    if (nodes.size() < minNodes)
        return {{}, Shapes::tr("Requires at least %n node(s).", nullptr, static_cast<int>(minNodes))};
    if (shape == NetworkShape::IsolatedLeader && !state.leader()) return {{}, Shapes::tr("There is no leader.")};

    const std::vector<NodeId> running = state.runningVoters().nodes();
    NetworkShapePlan out;
    const command::NodeSelection all{NodeSelector::all()};
    if (!state.cutLinks().empty()) out.commands.emplace_back(command::clear(FaultKind::Cut, all, all, true));

    const auto add = [&](std::vector<command::Command> cuts) {
        out.commands.insert(out.commands.end(), cuts.begin(), cuts.end());
    };
    switch (shape) {
        case NetworkShape::IsolatedLeader:
            add({cutBetween({NodeSelector::leader()}, all)});
            break;
        case NetworkShape::Partition:
            if (state.membership().voters.size() < 3) return {{}, Shapes::tr("Requires at least three voters.")};
            if (running.size() < 2) return {{}, Shapes::tr("Requires at least two running voters.")};
            add({cutBetween({NodeSelector{NodeSelector::Kind::Minority, {}}},
                            {NodeSelector{NodeSelector::Kind::Majority, {}}})});
            break;
        case NetworkShape::Bridge:
            if (running.size() < 3) return {{}, Shapes::tr("Requires at least three running voters.")};
            add(bridge(nodes, running));
            break;
        case NetworkShape::Ring:
        case NetworkShape::Chain:
            add(ringOrChain(shape, nodes));
            break;
    }

    const QString refusal = sink.disabledReason(out.commands.front());
    return refusal.isEmpty() ? out : NetworkShapePlan{{}, refusal};
}

std::optional<DetectedNetworkShape> detectRingOrChain(const model::TraceIndex& index) {
    const std::vector<NodeId> nodes = nodesOf(index.shownState());
    const std::size_t n = nodes.size();
    const auto find = [&](NetworkShape shape) -> std::optional<DetectedNetworkShape> {
        DetectedNetworkShape out{shape, 0};
        for (std::size_t i = 0; i < n; ++i)
            for (std::size_t j = i + 1; j < n; ++j) {
                const int cuts = index.isLinkCut(nodes[i], nodes[j]) + index.isLinkCut(nodes[j], nodes[i]);
                if (areNeighbors(shape, i, j, n)) {
                    if (cuts > 0) ++out.additionalCutLinkCount;
                } else if (cuts < 2) {
                    return {};
                }
            }
        return out;
    };

    // Test for a chain first, because a chain is a ring with one more cut. A ring of three nodes has no cut links.
    if (const auto chain = find(NetworkShape::Chain)) return chain;
    return n > 3 ? find(NetworkShape::Ring) : std::nullopt;
}

}  // namespace qs::views
