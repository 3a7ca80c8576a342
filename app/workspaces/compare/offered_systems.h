// The systems that the workspace offers for a comparison.
#pragma once

#include <vector>

#include "engine/simulation/compare/plan.h"

namespace qs::app {

/// All of them, with as many servers as `like`, and with its seed, disks and links.
std::vector<compare::SystemPlan> offeredSystems(const compare::SystemPlan& like);

}  // namespace qs::app
