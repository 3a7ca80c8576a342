// The ensemble or file that the user chose to open in place of the present run.
#pragma once

#include <variant>

#include "app/backend/backend_kind.h"
#include "app/backend/local/local_backend.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/challenge.h"
#include "app/workspaces/start/ensemble_options.h"

namespace qs::app {

struct ScenarioFile {
    scenario::Scenario scenario;
    bool replay = false;   ///< the file is a saved run: play it up to the moment where it was saved
    std::size_t page = 1;  ///< page with which a lesson begins
};

/// A try of a challenge, to be played up to an earlier move.
struct ReplayedTry {
    Challenge challenge;
    scenario::Scenario scenario;  ///< the moves up to there, as of CommandLog::text()
};

using OpenRequest = std::variant<EnsembleOptions, LocalBackendOptions, ScenarioFile, Challenge, ReplayedTry>;

/// Sets keepRunning if another process keeps these servers running already: they are then taken over, not started
/// again.
LocalBackendOptions reattachIfRunning(LocalBackendOptions servers);
/// The options of the ensemble to open for `what`. `last`: those of the last Lab, which supply what `what` does not
/// name: the speed, the address for clients and, for a scenario, their port. A new Lab replaces them.
BackendKind backendOptionsFor(const OpenRequest& what, SimulatorBackendOptions& last);

}  // namespace qs::app
