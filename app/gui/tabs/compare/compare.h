// The Compare tab. One page runs two systems with the same clients and faults, and shows what each gives up during a
// partition. The other page measures two placements of servers in data centers.
#pragma once

#include "app/gui/tabs/compare/shared_comparison.h"
#include "app/gui/ui/frame/tab.h"
#include "app/model/run/live_status.h"

namespace qs::tabs {

/// Creates the Compare tab. `live` provides the appearance settings and receives notifications. It and `comparison`
/// must outlive the tab. `explore` is called to open one of the compared runs on the Explore tab.
ui::Tab compareTab(model::LiveStatus& live, SharedComparison& comparison,
                   std::function<void(const scenario::Scenario&)> explore);

}  // namespace qs::tabs
