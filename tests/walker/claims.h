// Checks what the caption, the titles of the sides, the cards and the tally claim against the simulator.
#pragma once

#include <QString>
#include <optional>

#include "app/backend/simulator/simulator_run.h"
#include "tests/support/windows.h"

namespace qs::walker {

struct Finding {
    QString kind;  ///< The same for every walk that finds this fault. Shrinking preserves it.
    QString details;
};

/// Returns the first false claim. Requires: the views have caught up with `run`, and are in English.
std::optional<Finding> findFalseClaim(test::LiveWindow& app, backend::SimulatorRun& run);

}  // namespace qs::walker
