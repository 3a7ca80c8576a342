// Prints the records of a recording, or checks them against the invariants. These are `quorumscope history trace` and
// `quorumscope history check`.
#pragma once

#include <ostream>

#include "engine/base/result.h"
#include "engine/trace/recording/recording.h"

namespace qs::cli {

// Both functions return the exit code, or an error if the recording is corrupt.

/// Prints one line per record, as text (sequence number, time, node and event) or as a JSON object.
Result<int> printTrace(trace::Recording& recording, bool asJson, std::ostream& out);
/// Runs all checkers, and prints their results. If the recording lacks the beginning of its run, prints the results
/// that were found while recording.
Result<int> checkTrace(trace::Recording& recording, bool asJson, std::ostream& out);

/// Opens a recording in memory.
Result<trace::Recording> parseRecording(std::string bytes);

}  // namespace qs::cli
