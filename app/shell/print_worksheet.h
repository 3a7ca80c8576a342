// Writes the worksheet of a lesson to a PDF file.
#pragma once

#include "app/cli/options.h"

namespace qs::app {

/// Returns the exit status: 0 for success, 1 if the file cannot be written, 2 if the scenario cannot be used or asks no
/// questions. One line on standard error gives the reason. Requires: a QApplication on the offscreen platform.
int printWorksheet(const Options& options);

}  // namespace qs::app
