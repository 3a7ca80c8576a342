// Describes the ensemble or file that the user wants to open in place of the current run.
#pragma once

#include <variant>

#include "app/backend/simulator/scenario_file.h"
#include "app/cluster/backend_factory/any_backend_options.h"
#include "app/gui/tabs/start/ensemble_options.h"

namespace qs::window {

struct ScenarioFile {
    scenario::Scenario scenario;
    bool shouldReplay = false;  ///< Whether to replay the file up to the point at which it was saved.
    std::size_t startPage = 1;  ///< The page on which a lesson starts.
    std::size_t branch = 0;     ///< The index of the branch to play.
    AttemptStart attempt = {};
    std::optional<SpeedSettings> speed = {};  ///< The speed of the attempt that this one replaces.
};

/// A named cluster to show.
struct ClusterRequest {
    cluster::AnyBackendOptions backend;
    QString tab;  ///< The tab to open.
};

using OpenRequest = std::variant<tabs::EnsembleOptions, ClusterRequest, ScenarioFile, backend::FileBackendOptions>;

/// Returns `options` with the scenario of `file`.
backend::SimulatorBackendOptions withScenario(backend::SimulatorBackendOptions options, const ScenarioFile& file);
/// Returns the backend options for `request`. The speed and listen address default to those of the previous simulator,
/// which are in `lastOptions`. A scenario also inherits the client port. If `request` opens a simulator, `lastOptions`
/// is updated.
cluster::AnyBackendOptions backendOptionsFor(const OpenRequest& request, backend::SimulatorBackendOptions& lastOptions);

}  // namespace qs::window
