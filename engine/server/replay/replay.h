// Feeds a replica's recorded inputs to a new replica and compares the effects with the recording.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/base/virtual_time.h"

namespace qs::replay {

struct ReplayResult {
    std::uint64_t matchedStepCount = 0;  ///< number of inputs whose effects matched
    VirtualTime endTime;                 ///< time of the last matching input, since process start
    NodeId serverId;                     ///< ID of the server whose inputs were recorded
    /// Describes the first point (startup or an input) at which the effects differed from the recording, including the
    /// new effects. nullopt if all effects matched.
    std::optional<std::string> divergence;
};

/// Replays an input log (input_log.h). The log may end with an incomplete frame if the server was killed. Returns an
/// error with the byte offset if the log is corrupt.
Result<ReplayResult> replay(std::string_view log);

}  // namespace qs::replay
