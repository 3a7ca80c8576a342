// The defaults that release 1.0.0 used for a given state of ZAB or Raft. Its saved runs and links hold only the typed
// fields, and their commands fit only the state that these defaults yield. Never change them.
#pragma once

#include "engine/simulation/simulator/simulator.h"

namespace qs::simulator {

/// Returns the state with those defaults written out, or unchanged if it omits nothing or a field is malformed.
GivenState withLegacyDefaults(const SimulatorConfig& config);

}  // namespace qs::simulator
