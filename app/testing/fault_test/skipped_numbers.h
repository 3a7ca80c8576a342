// ZooKeeper promises that sequence numbers increase, but not that they have no gaps. A correct program that creates a
// sequential znode again after a fault therefore gets other numbers than without faults.
#pragma once

#include "app/testing/fault_test/baseline.h"

namespace qs::testing {

/// Returns true if the request has created a persistent sequential znode with data, as the producer of a queue does.
bool isEnqueue(const ProgramEvent& request);

/// Compares the run without the sequence numbers that it has used, and without a znode whose only purpose was to
/// draw a number. Returns nullopt if the run has skipped no number, or if it may have queued an item twice.
std::optional<Differences> compareWithSkippedNumbers(const ProgramHistory& run, const Baseline& baseline);

}  // namespace qs::testing
