// Inserts a caption into the history of a run. It replays the run to translate a Cursor into a position among the run's
// commands.
#pragma once

#include "app/common/history_extent.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::backend {

/// Returns the run with a caption at `moment`. Its trace is the same. An event or a command is never split, so the
/// caption may follow a few records later. Fails if the current thread is interrupted.
/// Requires: a CommandLog has written `run`.
Result<scenario::Scenario> withCaption(const scenario::Scenario& run, const Cursor& moment, const std::string& caption);

}  // namespace qs::backend
