// Feeds a replica's recorded inputs to a new replica and compares the effects with the recording.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/base/virtual_time.h"

namespace qs::replay {

struct Outcome {
    std::uint64_t steps = 0;  ///< number of inputs whose effects matched
    VirtualTime end;          ///< time of the last matching input, since process start
    NodeId self;              ///< the recorded replica
    /// Describes where the replay first diverged (at startup or at an input) and the new effects. nullopt if all
    /// effects matched.
    std::optional<std::string> difference;
};

/// Replays an input log (input_log.h). The log may end with an incomplete frame if its process was killed. Returns an
/// error with the byte offset if it is corrupt.
Result<Outcome> replay(std::string_view log);

}  // namespace qs::replay
