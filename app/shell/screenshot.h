// Renders the main window at one virtual time of a scenario into a PNG file. No display, clock or thread takes part, so
// the same scenario and time give the same picture.
#pragma once

#include "app/cli/options.h"

namespace qs::app {

/// Returns the exit status: 0 for success, 1 if the file cannot be written, 2 for a bad scenario. One line on
/// standard error gives the reason. Requires: a QApplication on the offscreen platform.
int renderScreenshot(const Options& options);

}  // namespace qs::app
