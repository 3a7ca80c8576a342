// The ensemble or file that the user chose to open in place of the present run.
#pragma once

#include <variant>

#include "app/backend/local/local_ensemble.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/backend/world.h"
#include "app/common/challenge.h"
#include "app/workspaces/start/new_ensemble.h"

namespace qs::app {

struct PlayedFile {
    scenario::Scenario scenario;
    bool repeat = false;   ///< the file is a saved run: play it up to the moment where it was saved
    std::size_t page = 1;  ///< page with which a lesson begins
};

/// A try of a challenge, to be played up to an earlier move.
struct ReplayedTry {
    Challenge challenge;
    scenario::Scenario scenario;  ///< the moves up to there, as of CommandLog::text()
};

using Opening = std::variant<NewEnsemble, LocalEnsembleOptions, PlayedFile, Challenge, ReplayedTry>;

/// Sets keepRunning if another process keeps these servers running already: they are then taken over, not started
/// again.
LocalEnsembleOptions takenUp(LocalEnsembleOptions servers);
/// The options of the ensemble to open for `what`. `last`: those of the last Lab, which supply what `what` does not
/// name: the speed, the address for clients and, for a scenario, their port. A new Lab replaces them.
World worldOf(const Opening& what, SimulatorBackendOptions& last);

}  // namespace qs::app
