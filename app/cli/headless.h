// Runs any backend headless. Reads commands from standard input, writes one response line per command to standard
// output, and logs to standard error.
#pragma once

#include <QString>
#include <vector>

#include "app/backend/any_backend_options.h"
#include "app/cli/junit_file.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::app {

/// Runs an ensemble until `quit`, `end`, end of input, SIGINT or SIGTERM. Writes the trace to `traceFile` unless it is
/// empty. With `asDaemon` (local clusters only), the run continues after end of input, and GUIs can attach to the
/// cluster and stop it (see DaemonServer).
///
/// Returns the exit status:
/// - 0 on success.
/// - 1 if the ensemble stopped unexpectedly, or if a command to a reattached cluster was rejected.
/// - 2 if a port is in use, the data directory is unusable, the trace file or a standard stream fails, or the daemon
///   socket cannot be opened. A line on standard error gives the cause.
///
/// Requires a QCoreApplication whose event loop is not running, and exclusive use of standard input and output.
int runHeadless(const AnyBackendOptions& kind, const QString& traceFile, bool asDaemon);

/// One branch of a scenario and the backend that plays it.
struct HeadlessScenario {
    AnyBackendOptions backend;
    scenario::Scenario scenario;  ///< the simulator's options must contain the same scenario
};
/// Plays the branches in order and writes a report to `junit`. Returns the worst exit status, using the codes of
/// runHeadless() and `quorumscope-sim run` (1 for a failed step, 3 for an invariant violation). If SIGINT or SIGTERM
/// interrupts the scenario, returns 128 plus the signal number and writes no report. The requirements of runHeadless()
/// apply, and a trace can be written only for a single branch.
int playHeadless(const std::vector<HeadlessScenario>& branches, const QString& traceFile, JunitFile& junit);

}  // namespace qs::app
