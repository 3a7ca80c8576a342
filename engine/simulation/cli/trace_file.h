// Reads a recording to print its records or check them against the invariants.
#pragma once

#include <ostream>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/trace/record/batch.h"

namespace qs::cli {

/// Prints one line per record, as text (sequence number, time, node and event) or as a JSON object. Stops and returns
/// an error if the file is corrupt.
Result<void> printTrace(std::string_view bytes, bool json, std::ostream& out);

struct TraceCheckResult {
    std::uint64_t recordCount = 0;
    VirtualTime endTime;
    std::vector<trace::CheckerStatus> checkerStatuses;
    std::vector<trace::Violation> violations;  ///< In record order.
    /// The file lacks the beginning of the trace, so the results are those that were found while recording.
    bool isFromRecording = false;
    bool isUnfinished = false;  ///< See trace::Recording::isUnfinished().
};
/// Runs all checkers on the whole trace. Fails if the file is corrupt.
Result<TraceCheckResult> checkTrace(std::string_view bytes);

}  // namespace qs::cli
