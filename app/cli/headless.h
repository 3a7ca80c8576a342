// Implements `quorumscope run`, which plays a scenario or the statements on standard input without a GUI.
#pragma once

#include <QTemporaryDir>
#include <memory>

#include "app/backend/simulator/simulator_backend.h"
#include "app/cli/junit_file.h"
#include "app/cli/options.h"

namespace qs::app {

/// Returns the options of the simulator, without a scenario. `clientPort` is the client port of node 1.
SimulatorBackendOptions simulatorOptions(const CommandLineOptions& options, quint16 clientPort);

/// Plays each branch of the scenario in order, writes a report to `junit`, and returns the worst exit code. If SIGINT
/// or SIGTERM interrupts a scenario file, returns 128 plus the signal number and writes no report.
///
/// Requires a QCoreApplication whose event loop is not running, and exclusive use of standard input and output.
int runHeadless(const CommandLineOptions& options, JunitFile& junit);

/// Overrides TMPDIR, so that a fault test can delete the clusters of its runs even if it has to kill them.
inline constexpr const char* TemporaryRootEnvVar = "QUORUMSCOPE_TMPDIR";
/// Creates a directory for temporary clusters. The test of a program prefers memory, because its data need not
/// survive a reboot, and a busy disk takes most of the start-up time.
Result<std::unique_ptr<QTemporaryDir>> createTemporaryDirectory(const CommandLineOptions& options);

}  // namespace qs::app
