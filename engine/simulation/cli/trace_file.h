// Reads a trace file to print its records or check them against the invariants.
#pragma once

#include <optional>
#include <ostream>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/trace/record/batch.h"

namespace qs::campaign {

/// Prints one line per record, as text (sequence number, time, node and event) or as a JSON object. Stops and returns
/// an error if the stream is corrupt.
std::optional<Error> printTrace(std::string_view stream, bool json, std::ostream& out);

struct TraceCheckResult {
    std::uint64_t recordCount = 0;
    VirtualTime endTime;
    std::vector<trace::CheckerStatus> checkerStatuses;
    std::vector<trace::Violation> violations;  ///< In record order.
    bool isPartial = false;  ///< Recording began after the ensemble started, so the trace could not be checked.
};
/// Runs all checkers on the whole stream. Returns any error from trace::StreamReader.
Result<TraceCheckResult> checkTrace(std::string_view stream);

}  // namespace qs::campaign
