// `quorumscope fault-test`: learn, plan, inject, judge, confirm and report. The decisions are made in app/fault_test.
#pragma once

#include "app/cli/junit_file.h"
#include "app/fault_test/fault_test_options.h"

namespace qs::app {

/// Returns the exit code. Requires: a QCoreApplication exists, and this process has only one thread.
int runFaultTest(const FaultTestOptions& options, JunitFile& junit);

}  // namespace qs::app
