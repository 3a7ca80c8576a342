// The faults that a comparison offers by name. Each acts on the same nodes in all systems.
#pragma once

#include <array>
#include <vector>

#include "app/workspaces/compare/compared_moment.h"

namespace qs::app {

enum class Preset {
    // Cuts of the five servers that a comparison begins with.
    LeaderWithThree,
    LeaderWithTwo,
    LeaderAlone,
    NoMajority,
    FlappingLink,  ///< the link between the leader and another node goes away and comes back, three times
    TwoFar,
    Apart,  ///< all nodes move away from each other, in steps
};
inline constexpr std::array Presets{
    Preset::LeaderWithThree, Preset::LeaderWithTwo, Preset::LeaderAlone, Preset::NoMajority,
    Preset::FlappingLink,    Preset::TwoFar,        Preset::Apart};

/// The leader of the first system that has one; where nobody leads, the server with the highest number.
NodeId leaderIn(const ComparedMoment& moment);
/// Name in a menu, with its shortcut.
QString presetName(Preset preset);
/// The commands that make the fault, and heal the one before it; none if the servers are cut like that already. Their
/// times count from the present.
std::vector<compare::Order> ordersOf(Preset preset, const ComparedMoment& moment);

}  // namespace qs::app
