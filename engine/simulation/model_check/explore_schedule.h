// Connects scenarios with the explorer. A scenario says where exploring begins and how far it may go; a counterexample
// becomes a scenario by which the Lab repeats it event by event.
//
// The explorer uses these parts of a scenario:
//   ensemble zab replicas=1..5            other settings are for the Lab only; observers are refused
//   param crashes=N | resets=N | transactions=N | timeouts=N | resends=N
//                                         limits on events after the last step; default 0
//   deliver KIND A->B, fire TIMER N, disk N sync, kill N, restart N, reset A<->B, client NAME at N
//                                         exactly that event, which must be possible at this point
//   expect leader [as NAME]               messages, syncs, finalizeWait and redial, in that order of preference, until
//                                         a leader serves
//   expect converged                      the same, until no such event is possible
// It ignores what only the Lab needs: hold, disk N hold, wait, at, by, say, verify.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/simulation/model_check/explore_model.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::explorer {

struct ExplorePlan {
    int voters = 3;
    ExploreBounds bounds;
    std::vector<ExploreEvent> events;  ///< events between the start of all processes and the explored part
};

/// Finds the events for the steps of a scenario by carrying out the steps on a model. Errors: the place is "file:line",
/// or the file if no step is at fault.
Result<ExplorePlan> planOf(const scenario::Scenario& scenario);
/// The configuration of every explored replica. Its times have no effect.
zab::Config exploredConfig();
/// The state after all processes have started and then these events have happened.
ZabModel::State replayed(ZabModel& model, const std::vector<ExploreEvent>& events);

/// A scenario that makes the Lab do the same events in the same order. Holds, tiny latencies and a very long tick
/// keep the Lab from doing anything else. The last step is `verify`.
scenario::Scenario scheduleOf(ZabModel& model, const std::vector<ExploreEvent>& events, const std::string& name);

}  // namespace qs::explorer
