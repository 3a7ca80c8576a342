// `quorumscope fault-test`: learn, plan, inject, judge, confirm and report.
#pragma once

#include "app/testing/fault_test/fault_test_options.h"
#include "app/testing/test_run/junit_file.h"

namespace qs::testing {

/// Returns the exit code. Requires: a QCoreApplication exists, and this process has only one thread.
int runFaultTest(const FaultTestOptions& options, JunitFile& junit);

}  // namespace qs::testing
