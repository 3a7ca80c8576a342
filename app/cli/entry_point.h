// The part of main() that quorumscope and quorumscope-gui share. They differ only in the commands that draw.
#pragma once

#include "app/cli/arguments.h"

namespace qs::cli {

/// Runs a command that needs the GUI libraries, and returns its exit code.
using DrawingCommand = int (*)(int argc, char** argv, const Invocation& invocation);

/// Parses the command line, runs the command, and returns the exit code. Requires: no QCoreApplication exists.
int runCommandLine(int argc, char** argv, DrawingCommand draw);

}  // namespace qs::cli
