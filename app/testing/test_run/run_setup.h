// Checks that a scenario fits the ensemble that the options of a run select, and prepares that ensemble.
#pragma once

#include "app/cluster/backend_factory/any_backend_options.h"
#include "app/testing/test_run/run_options.h"

namespace qs::testing {

/// Returns the processes whose sessions a run with these options calls `program`.
ProgramUnderTest programUnderTest(const RunOptions& options);

/// Fails if the branches of the scenario file cannot be played with these options.
Result<void> checkBranches(const RunOptions& options, const std::vector<scenario::Scenario>& branches);

/// Returns the options of the backend. For a temporary cluster, creates its files in `directory`.
Result<cluster::AnyBackendOptions> prepareBackend(const RunOptions& options,
                                                  const std::optional<scenario::Scenario>& play,
                                                  const QString& directory);

}  // namespace qs::testing
