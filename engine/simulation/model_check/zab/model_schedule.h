// Converts between scenarios and the model checker. A scenario defines the initial state and the bounds of the search.
// A counterexample becomes a scenario that the simulator replays event by event.
//
// The model checker uses these parts of a scenario:
//   ensemble zab replicas=1..5            other settings apply only to the simulator; observers are not supported
//   param crashes=N | resets=N | transactions=N | timeouts=N | resends=N
//                                         limits on events after the last step; the default is 0
//   deliver KIND A->B, fire TIMER N, disk N sync, kill N, restart N, reset A<->B, client NAME at N
//                                         exactly that event, which must be possible at this point
//   expect leader [as NAME]               runs messages, fsyncs, finalizeWait and redial, in that order of priority,
//                                         until a leader is serving
//   expect converged                      the same, until no such event is possible
// It ignores the steps that only the simulator needs: hold, disk N hold, wait, at, by, say and verify.

#pragma once

#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/simulation/model_check/zab/zab_model.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::model_check {

struct ModelCheckPlan {
    int voterCount = 3;
    ModelBounds bounds;
    std::vector<ModelEvent> setupEvents;  ///< The events that lead to the initial state of the search.
};

/// Translates a scenario's steps to events by running them on a model. Error locations have the form "file:line", or
/// "file" if no single step is responsible.
Result<ModelCheckPlan> planModelCheck(const scenario::Scenario& scenario);
/// Returns the state after starting all processes and applying `events`.
ZabModel::State replayEvents(ZabModel& model, const std::vector<ModelEvent>& events);

/// Builds a scenario that replays the events in the simulator and ends with `verify`. To prevent any other event, the
/// scenario holds all messages and uses minimal latencies and a very long tick.
scenario::Scenario buildReplayScenario(ZabModel& model, const std::vector<ModelEvent>& events, const std::string& name);

}  // namespace qs::model_check
