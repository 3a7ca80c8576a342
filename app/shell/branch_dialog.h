// The question which future of a scenario with branches is played. All of them begin alike.
#pragma once

#include <functional>

#include "app/backend/simulator/scenario_file.h"

class QWidget;

namespace qs::app {

/// Calls `play` with the future that the user chooses, which has no branches; never, if the user cancels. A scenario
/// without branches is played at once. `window` becomes the parent of the dialog.
void chooseBranch(const scenario::Scenario& scenario, QWidget& window,
                  const std::function<void(const scenario::Scenario& branch)>& play);

}  // namespace qs::app
