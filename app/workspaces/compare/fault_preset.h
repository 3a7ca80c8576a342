// The faults that a comparison offers by name. Each acts on the same nodes in all systems.
#pragma once

#include <utility>
#include <vector>

#include "app/workspaces/compare/comparison_state.h"

namespace qs::app {

enum class FaultPreset {
    // Cuts of the five servers that a comparison begins with.
    LeaderWithThree,
    LeaderWithTwo,
    LeaderIsolated,
    NoMajority,
    FlappingLink,  ///< the link between the leader and another node goes away and comes back, three times
    TwoDistantNodes,
    IncreasingDistance,  ///< all nodes move away from each other, in steps
};

/// The leader of the first system that has one; where nobody leads, the server with the highest number.
NodeId leaderIn(const ComparisonState& state);
/// Returns each preset with the text of its menu item, in menu order.
std::vector<std::pair<FaultPreset, QString>> presetMenu();
/// The commands that make the fault, and heal the one before it; none if the servers are cut like that already. Their
/// times count from the present.
std::vector<compare::TimedCommand> commandsOf(FaultPreset preset, const ComparisonState& state);

}  // namespace qs::app
