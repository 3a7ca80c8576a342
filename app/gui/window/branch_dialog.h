// Asks the user which branch of a scenario to play. All branches share the same beginning.
#pragma once

#include <functional>

#include "app/backend/simulator/scenario_file.h"

class QWidget;

namespace qs::window {

/// Calls `play` with the index of the selected branch, unless the user cancels. `window` is the parent of the dialog.
void promptForBranch(const scenario::Scenario& scenario, QWidget& window,
                     const std::function<void(std::size_t branch)>& play);

}  // namespace qs::window
