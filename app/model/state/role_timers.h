// Tells whether a timer of a replica runs in the replica's present role. The trace does not record that a timer is
// cancelled, so NodeState::timers also holds timers that no longer run.
#pragma once

#include "app/model/state/cluster_state.h"

namespace qs::app {

bool isTimerActiveInRole(trace::TimerKind kind, const NodeState& node);

}  // namespace qs::app
