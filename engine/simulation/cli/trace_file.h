// Reads a trace file again: prints its records, or lets the checks judge them.
#pragma once

#include <optional>
#include <ostream>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/trace/record/batch.h"

namespace qs::campaign {

/// Prints one line for each record, as text ("17  1.250 s  node 3  leads epoch 2") or as a JSON object. Stops at damage
/// in the stream and returns it as an error.
std::optional<Error> printTrace(std::string_view stream, bool json, std::ostream& out);

struct TraceCheckResult {
    std::uint64_t records = 0;
    VirtualTime end;
    std::vector<trace::CheckerStatus> checks;
    std::vector<trace::Violation> violations;  ///< violations, in the order of their records
    bool partial = false;  ///< the trace began later than its ensemble, so the checks could not judge it
};
/// Runs all checks on the whole stream. Errors: those of trace::StreamReader.
Result<TraceCheckResult> checkTrace(std::string_view stream);

}  // namespace qs::campaign
