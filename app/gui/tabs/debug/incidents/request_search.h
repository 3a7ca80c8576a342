// Finds requests in a history of any length, with bounded memory.
#pragma once

#include "engine/analysis/history/request_scanner.h"

namespace qs::tabs {

/// Returns the last `count` requests that arrived up to `time`, oldest first. Includes those that are still pending.
Result<std::vector<analysis::TracedRequest>> findLastRequests(trace::Recording& recording, VirtualTime time,
                                                              std::size_t count);
/// Returns the request whose ClientCall record is `callSeq`, or nullopt if the recording does not have it.
Result<std::optional<analysis::TracedRequest>> findRequest(trace::Recording& recording, std::uint64_t callSeq);

}  // namespace qs::tabs
