// Identifies the commands that a local cluster does not support.
#pragma once

#include "engine/trace/command/command.h"
#include "engine/trace/record/coverage.h"

namespace qs::backend {

/// Returns which faults a local cluster supports, given the coverage of its trace.
FaultSupport localFaultSupport(const trace::Coverage& coverage);

/// Returns why a local cluster cannot execute this command, or an empty text if the command is supported.
Text localUnsupportedReason(const command::Command& command, const trace::Coverage& coverage);

}  // namespace qs::backend
