// Implements `quorumscope run`, which plays a scenario or the statements on standard input without a GUI.
#pragma once

#include <QTemporaryDir>
#include <memory>

#include "app/testing/test_run/junit_file.h"
#include "app/testing/test_run/run_options.h"

namespace qs::testing {

/// Plays each branch of the scenario in order, writes a report to `junit`, and returns the worst exit code. If SIGINT
/// or SIGTERM interrupts a scenario file, returns 128 plus the signal number and writes no report.
///
/// Requires a QCoreApplication whose event loop is not running, and exclusive use of standard input and output.
int runHeadless(const RunOptions& options, JunitFile& junit);

/// Overrides TMPDIR, so that a fault test can delete the clusters of its runs even if it has to kill them.
inline constexpr const char* TemporaryRootEnvVar = "QUORUMSCOPE_TMPDIR";
/// The test of a program prefers memory, because its data need not survive a reboot, and a busy disk takes most of the
/// start-up time.
enum class DirectoryPlacement { Default, PreferMemory };
/// Creates a directory for temporary clusters.
Result<std::unique_ptr<QTemporaryDir>> createTemporaryDirectory(DirectoryPlacement placement);

}  // namespace qs::testing
