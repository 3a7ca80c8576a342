// The workspace Compare: two systems under one clock, with the same clients and the same faults, and what each of them
// gives up.
#pragma once

#include "app/model/run/live_status.h"
#include "app/ui/frame/workspace.h"
#include "app/workspaces/compare/shared_comparison.h"

namespace qs::app {

/// `live`: has the looks of the window, and takes its notices. `explore`: goes on with the run of one system in the
/// workspace Explore. Requires: `live` outlives the workspace.
Workspace compareWorkspace(LiveStatus& live, std::shared_ptr<SharedComparison> comparison,
                           std::function<void(const scenario::Scenario&)> explore);

}  // namespace qs::app
