#include "app/gui/tabs/compare/fault_preset.h"

#include <QCoreApplication>
#include <algorithm>

namespace qs::tabs {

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

/// The groups of nodes that the presets refer to.
struct NodeGroups {
    NodeSet leader;
    NodeSet others;
    NodeSet firstTwoOthers;  ///< The first two nodes of `others`.
};

NodeGroups nodeGroupsOf(const ComparisonState& state) {
    NodeGroups out;
    out.leader.insert(leaderFaultTarget(state));
    for (const views::NodeItem& node : state.systems.front().scene.nodes)
        if (!out.leader.contains(node.id)) out.others.insert(node.id);

    for (const NodeId node : out.others.nodes())
        if (out.firstTwoOthers.size() < 2) out.firstTwoOthers.insert(node);
    return out;
}

/// Returns the sides of the partition, or an empty list if the preset is not a partition.
std::vector<NodeSet> sidesOf(FaultPreset preset, const NodeGroups& groups) {
    NodeSet withLeader = groups.leader;
    withLeader.insert(groups.others.nodes().back());
    switch (preset) {
        case FaultPreset::LeaderInMajority:
            return {groups.firstTwoOthers, groups.others.without(groups.firstTwoOthers).unite(groups.leader)};
        case FaultPreset::LeaderInMinority:
            return {withLeader, groups.others.without(withLeader)};
        case FaultPreset::LeaderIsolated:
            return {groups.leader, groups.others};
        case FaultPreset::NoMajority:
            return {groups.firstTwoOthers, groups.others.without(groups.firstTwoOthers), groups.leader};
        case FaultPreset::FlappingLink:
            break;
    }
    return {};
}

std::vector<compare::TimedCommand> partitionCommands(const std::vector<NodeSet>& sides) {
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

/// Returns the commands that repeatedly cut and restore a link to the leader. Each outage lasts long enough for the
/// leader to time out the follower.
std::vector<compare::TimedCommand> flappingCommands(const NodeGroups& groups) {
    constexpr VirtualTime Downtime = VirtualTime::ofMs(3000);
    constexpr int FlapCount = 3;
    const std::string link = selectionOf(groups.leader) + "<->" + toString(groups.others.nodes().front());

    std::vector<compare::TimedCommand> out;
    VirtualTime next;
    for (int flap = 0; flap < FlapCount; ++flap) {
        out.push_back({next, "cut " + link});
        out.push_back({next + Downtime, "heal " + link});
        next = next + Downtime + Downtime;
    }
    return out;
}

}  // namespace

NodeId leaderFaultTarget(const ComparisonState& state) {
    for (const SystemState& system : state.systems)
        for (const views::NodeItem& node : system.scene.nodes)
            if (node.alive && node.role == trace::Role::Leading) return node.id;
    return state.systems.front().scene.nodes.back().id;
}

std::vector<std::pair<FaultPreset, QString>> presetMenuItems() {
    return {{FaultPreset::LeaderInMajority, PresetText::tr("3 | 2, leader on the majori&ty side")},
            {FaultPreset::LeaderInMinority, PresetText::tr("3 | 2, leader on the m&inority side")},
            {FaultPreset::LeaderIsolated, PresetText::tr("4 | 1, leader isol&ated")},
            {FaultPreset::NoMajority, PresetText::tr("2 | 2 | 1, &no majority")},
            {FaultPreset::FlappingLink, PresetText::tr("&Flapping link")}};
}

std::vector<compare::TimedCommand> faultPresetCommands(FaultPreset preset, const ComparisonState& state) {
    const NodeGroups groups = nodeGroupsOf(state);
    const std::vector<NodeSet> sides = sidesOf(preset, groups);
    const compare::PartitionPeriod* cut = state.activePartition();
    if (cut && std::ranges::is_permutation(sides, cut->sides)) return {};

    std::vector<compare::TimedCommand> out = partitionCommands(sides);
    if (preset == FaultPreset::FlappingLink) out = flappingCommands(groups);
    if (!state.faults.isEmpty()) out.insert(out.begin(), {{}, "heal all"});
    return out;
}

}  // namespace qs::tabs
