// Removes protected values from a run before a fault test describes it. protected_data.h decides what is protected.
#pragma once

#include "app/testing/fault_test/judgment.h"

namespace qs::testing {

/// Returns what a report may quote of a line of output. That is at most the type of an exception, unless `secrets` is
/// empty.
QString shareableLine(const QString& line, const ProtectedData& secrets);

DataDifference shareableDifference(DataDifference difference, const ProtectedData& secrets);
Differences shareableDifferences(Differences differences, const ProtectedData& secrets);

/// Returns a run for explain(). Judging it would give another result.
RunResult shareableRun(RunResult run, const Baseline& baseline, const ProtectedData& secrets);
/// Returns options for explain(). A command can have a password or an expected value, so its option stands in for it.
FaultTestOptions shareableOptions(FaultTestOptions options, const ProtectedData& secrets);

/// Returns true if the program's arguments may be shown. The name of a file is no secret.
bool hasShareableArguments(const FaultTestOptions& options, const ProtectedData& secrets);

}  // namespace qs::testing
