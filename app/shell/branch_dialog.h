// Asks the user which branch of a scenario to play. All branches share the same beginning.
#pragma once

#include <functional>

#include "app/backend/simulator/scenario_file.h"

class QWidget;

namespace qs::app {

/// Calls `play` with the selected branch as a standalone scenario, unless the user cancels. A scenario without branches
/// is played immediately. `window` is the parent of the dialog.
void promptForBranch(const scenario::Scenario& scenario, QWidget& window,
                     const std::function<void(const scenario::Scenario& branch)>& play);

}  // namespace qs::app
