// Opens the ensemble specified on the command line and shows it live in a window.
#pragma once

#include "app/cli/arguments.h"

namespace qs::window {

/// Runs the event loop until the window is closed. Returns 0, or an exit code if the file or cluster cannot be opened.
/// Requires: a QApplication exists and its event loop is not running yet.
int runGuiApplication(const cli::Invocation& invocation);

}  // namespace qs::window
