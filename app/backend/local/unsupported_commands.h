// Tells which commands an ensemble of server processes cannot execute.
#pragma once

#include "engine/trace/command/command.h"

namespace qs::app {

/// The reason for which an ensemble of server processes never executes this command; empty: it may execute it.
Text localUnsupportedReason(const command::Command& command);

}  // namespace qs::app
