// An ensemble of any world without a window: commands on standard input, one line of answer each on standard output,
// logs on standard error.
#pragma once

#include <QString>
#include <vector>

#include "app/backend/backend_kind.h"
#include "app/cli/junit_file.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::app {

/// Runs an ensemble until `quit` or `end`, end of input, SIGINT or SIGTERM. `traceFile`: the file for its trace; empty:
/// none. `keep`: the end of input does not end the run, and windows may connect to the ensemble and end it
/// (daemon_server.h); for server processes only. Returns the exit status: 0; 1 when the ensemble ended by itself,
/// or a command to servers that another process keeps was refused; 2 when
/// a port is busy, the data directory cannot be used, the trace file or a standard stream fails, or windows cannot
/// connect (one line on standard error says which). Requires: a QCoreApplication whose event loop does not run;
/// standard input and output belong to this run.
int runHeadless(const BackendKind& kind, const QString& traceFile, bool asDaemon);

/// One future of a scenario (scenario::futures), and the world that plays it.
struct HeadlessScenario {
    BackendKind kind;
    scenario::Scenario scenario;  ///< a Lab has it in its options, too
};
/// Plays the futures one after the other, and writes a report to `junit`. Returns
/// the worst exit status of `quorumscope-sim run`: 1 when a step failed, 3 when a check found a violation; or that of
/// runHeadless(). If SIGINT or SIGTERM interrupts the scenario, returns 128 plus the signal number and writes no
/// report. Requires: as runHeadless(); a trace is of one future alone.
int playHeadless(const std::vector<HeadlessScenario>& branches, const QString& traceFile, JunitFile& junit);

}  // namespace qs::app
