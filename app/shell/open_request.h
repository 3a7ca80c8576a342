// Describes the ensemble or file that the user wants to open in place of the current run.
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
    bool shouldReplay = false;  ///< Whether to replay the file up to the point at which it was saved.
    std::size_t startPage = 1;  ///< The page on which a lesson starts.
};

/// A challenge attempt to replay up to an earlier move.
struct ReplayedAttempt {
    Challenge challenge;
    scenario::Scenario scenario;  ///< The moves to replay, from CommandLog::text().
};

using OpenRequest = std::variant<EnsembleOptions, LocalBackendOptions, ScenarioFile, Challenge, ReplayedAttempt>;

/// Enables background mode if a daemon is already running these servers, so that they are reattached instead of
/// restarted.
LocalBackendOptions reattachIfRunning(LocalBackendOptions servers);
/// Returns the backend options for `request`. Unspecified settings come from `lastOptions`, the options of the previous
/// simulator: the speed, the listen address and, for a scenario, the client port. Opening a simulator updates
/// `lastOptions`.
BackendKind backendOptionsFor(const OpenRequest& request, SimulatorBackendOptions& lastOptions);

}  // namespace qs::app
