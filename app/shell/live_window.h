// Opens the ensemble that the command line describes and shows it live in a window.
#pragma once

#include "app/cli/options.h"

namespace qs::app {

/// Runs the event loop until the window is closed. Returns the exit status: 0, or 2 if the scenario or the zoo.cfg
/// files cannot be used. Requires: a QApplication whose event loop does not run yet.
int runWindow(const Options& options);

/// The same for a window into the ensemble at `options.connect`, which others run. Requires: the address is valid.
int runAttached(const Options& options);

}  // namespace qs::app
