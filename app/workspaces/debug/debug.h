// The workspace Debug: one's own program against the ensemble, and faults between them.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/debug/debug_page.h"

namespace qs::app {

Workspace debugWorkspace(const Context& context, const DebugHooks& hooks);
/// The same place for an ensemble of another protocol: it says what is missing, and offers another ensemble. `begin`:
/// begins one with ZooKeeper's protocol.
Workspace debugPlaceholderWorkspace(const std::function<void()>& startZab);

}  // namespace qs::app
