#include "app/workspaces/compare/preset.h"

#include <QCoreApplication>
#include <algorithm>

namespace qs::app {

namespace {

class PresetText {
    Q_DECLARE_TR_FUNCTIONS(PresetText)
};

std::string selectionOf(const NodeSet& nodes) {
    std::string out;
    for (const NodeId node : nodes.nodes())
        out += (out.empty() ? "" : ",") + toString(node);
    return out;
}

/// The nodes of an ensemble, as the presets name them.
struct NodeGroups {
    NodeSet leader;
    NodeSet others;
    NodeSet two;  ///< the first two of the others
};

NodeGroups nodeGroupsOf(const ComparisonState& state) {
    NodeGroups out;
    out.leader.insert(leaderIn(state));
    for (const NodeItem& node : state.systems.front().scene.nodes)
        if (!out.leader.contains(node.id)) out.others.insert(node.id);
    for (const NodeId node : out.others.nodes())
        if (out.two.size() < 2) out.two.insert(node);
    return out;
}

/// The sides of a cut; empty: the preset is none.
std::vector<NodeSet> sidesOf(Preset preset, const NodeGroups& at) {
    NodeSet withLeader = at.leader;
    withLeader.insert(at.others.nodes().back());
    switch (preset) {
        case Preset::LeaderWithThree:
            return {at.two, at.others.without(at.two).unite(at.leader)};
        case Preset::LeaderWithTwo:
            return {withLeader, at.others.without(withLeader)};
        case Preset::LeaderAlone:
            return {at.leader, at.others};
        case Preset::NoMajority:
            return {at.two, at.others.without(at.two), at.leader};
        case Preset::FlappingLink:
        case Preset::TwoFar:
        case Preset::Apart:
            break;
    }
    return {};
}

std::vector<compare::TimedCommand> cutInto(const std::vector<NodeSet>& sides) {
    std::vector<compare::TimedCommand> out;
    NodeSet rest;
    for (const NodeSet& side : sides)
        rest = rest.unite(side);
    for (std::size_t i = 0; i + 1 < sides.size(); ++i) {
        rest = rest.without(sides[i]);
        out.push_back({{}, "cut " + selectionOf(sides[i]) + "<->" + selectionOf(rest)});
    }
    return out;
}

/// The link is away for longer than the leader waits for a follower.
std::vector<compare::TimedCommand> flapping(const NodeGroups& at) {
    constexpr VirtualTime Away = VirtualTime::ofMs(3000);
    const std::string link = selectionOf(at.leader) + "<->" + toString(at.others.nodes().front());
    std::vector<compare::TimedCommand> out;
    VirtualTime next;
    for (int time = 0; time < 3; ++time) {
        out.push_back({next, "cut " + link});
        out.push_back({next + Away, "heal " + link});
        next = next + Away + Away;
    }
    return out;
}

std::string delay(const std::string& link, int oneWayMs) {
    return "delay " + link + " " + std::to_string(oneWayMs) + "ms";
}

/// Steps long enough for some requests at each node.
std::vector<compare::TimedCommand> movingApart() {
    constexpr VirtualTime Step = VirtualTime::ofMs(5000);
    std::vector<compare::TimedCommand> out;
    for (const int oneWayMs : {20, 50, 100, 150})
        out.push_back({VirtualTime{Step.us * std::ssize(out)}, delay("all<->all", oneWayMs)});
    return out;
}

}  // namespace

NodeId leaderIn(const ComparisonState& state) {
    for (const ComparedSystem& system : state.systems)
        for (const NodeItem& node : system.scene.nodes)
            if (node.alive && node.role == trace::Role::Leading) return node.id;
    return state.systems.front().scene.nodes.back().id;
}

std::vector<std::pair<Preset, QString>> presetMenu() {
    return {{Preset::LeaderWithThree, PresetText::tr("3 | 2, leader on the majori&ty side")},
            {Preset::LeaderWithTwo, PresetText::tr("3 | 2, leader on the m&inority side")},
            {Preset::LeaderAlone, PresetText::tr("4 | 1, leader isol&ated")},
            {Preset::NoMajority, PresetText::tr("2 | 2 | 1, &no majority")},
            {Preset::FlappingLink, PresetText::tr("&Flapping link")},
            {Preset::TwoFar, PresetText::tr("No partition: t&wo distant nodes")},
            {Preset::Apart, PresetText::tr("No partition: nodes &move apart")}};
}

std::vector<compare::TimedCommand> ordersOf(Preset preset, const ComparisonState& state) {
    const NodeGroups groups = nodeGroupsOf(state);
    const std::vector<NodeSet> sides = sidesOf(preset, groups);
    const compare::Partition* cut = state.cut();
    if (cut && std::ranges::is_permutation(sides, cut->sides)) return {};
    std::vector<compare::TimedCommand> out = cutInto(sides);
    if (preset == Preset::FlappingLink) out = flapping(groups);
    if (preset == Preset::TwoFar)
        out = {{{},
                delay(selectionOf(groups.two) + "<->" + selectionOf(groups.others.without(groups.two)) + "," +
                          selectionOf(groups.leader),
                      100)}};
    if (preset == Preset::Apart) out = movingApart();
    if (!state.faults.isEmpty()) out.insert(out.begin(), {{}, "heal all"});
    return out;
}

}  // namespace qs::app
