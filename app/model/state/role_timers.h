// Returns whether this kind of timer runs in the replica's current role. The trace does not record timer cancellation,
// so NodeState::timers also contains stale timers.
#pragma once

#include "app/model/state/cluster_state.h"

namespace qs::model {

bool isTimerActiveInRole(trace::TimerKind kind, const NodeState& node);

}  // namespace qs::model
