// The Debug tab. Lets users connect their own program to the ensemble and inject faults into its connections.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/debug/debug_page.h"

namespace qs::app {

Workspace debugWorkspace(const ViewContext& context, const DebugHooks& hooks);
/// Creates a placeholder Debug tab for ensembles that do not use ZAB. It explains why the tab is unavailable and offers
/// a button that calls `startZab` to start a ZAB ensemble.
Workspace debugPlaceholderWorkspace(const std::function<void()>& startZab);

}  // namespace qs::app
