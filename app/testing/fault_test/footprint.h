// What a working service holds on the servers: its sessions, its ephemeral znodes and its watches. After a fault, it
// must hold the same again. More is as wrong as less, because it is a leak or a second registration.
#pragma once

#include "app/testing/fault_test/baseline.h"
#include "app/testing/fault_test/fault_test_options.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::testing {

/// Returns the watches of `exists` that the service may not need. A program that waits for a znode to appear or to
/// disappear leaves such a watch behind if that has already happened.
std::set<WatchTarget> findDoubtfulWatches(const Baseline& baseline);
/// Returns true if the service has answered the event for `path` by setting its watch again, by sending a request that
/// it does not send otherwise, or by exiting.
bool reactsToEvent(const ProgramHistory& run, const std::string& path, const Baseline& baseline);

/// Returns the steps, without timeouts, that hold at the end of each of the baseline's runs. A number that was still
/// growing at the end has no upper limit. `handover` is a run in which each instance has led in turn, if there is one.
std::vector<scenario::ExpectProgram> footprintOf(const Baseline& baseline,
                                                 const std::optional<ProgramHistory>& handover,
                                                 const std::set<WatchTarget>& doubtfulWatches,
                                                 const FaultTestOptions& options);

}  // namespace qs::testing
