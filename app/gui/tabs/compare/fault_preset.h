// Predefined faults for a comparison. Each one affects the same nodes in all systems.
#pragma once

#include <utility>
#include <vector>

#include "app/gui/tabs/compare/comparison_state.h"

namespace qs::tabs {

enum class FaultPreset {
    // The first four presets partition the default five-server cluster.
    LeaderInMajority,
    LeaderInMinority,
    LeaderIsolated,
    NoMajority,
    FlappingLink,  ///< The link between the leader and another node fails and recovers three times.
};

/// Returns the node that leader faults target: the leader of the first system that has one, or the highest-numbered
/// server if no system has a leader.
NodeId leaderFaultTarget(const ComparisonState& state);
/// Returns each preset with the text of its menu item, in menu order.
std::vector<std::pair<FaultPreset, QString>> presetMenuItems();
/// Returns the commands that clear the current faults and inject the preset, with times relative to now. Returns an
/// empty list if the preset is a partition that is already active.
std::vector<compare::TimedCommand> faultPresetCommands(FaultPreset preset, const ComparisonState& state);

}  // namespace qs::tabs
