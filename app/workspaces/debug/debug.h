// The Debug tab. Runs your own program against the ensemble and injects faults between the two.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/debug/debug_page.h"

namespace qs::app {

Workspace debugWorkspace(const Context& context, const DebugHooks& hooks);
/// A placeholder for ensembles that use another protocol. It explains why the tab is unavailable and offers a button
/// that calls `startZab` to start a ZAB ensemble.
Workspace debugPlaceholderWorkspace(const std::function<void()>& startZab);

}  // namespace qs::app
