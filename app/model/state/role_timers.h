// Decides which of a node's timers are running. The trace does not record timer cancellation, so NodeState::timers also
// contains stale timers.
#pragma once

#include "app/model/state/cluster_state.h"

namespace qs::model {

/// Returns whether this kind of timer runs in the node's current role.
bool isTimerActiveInRole(trace::TimerKind kind, const NodeState& node);

}  // namespace qs::model
