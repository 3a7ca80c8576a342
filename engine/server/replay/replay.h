// Replay: feeds the recorded inputs of a replica to a new replica, and compares its effects with those recorded.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/base/virtual_time.h"

namespace qs::replay {

struct Outcome {
    std::uint64_t steps = 0;  ///< inputs that had the recorded effects
    VirtualTime end;          ///< time of the last input with the recorded effects, since the process started
    NodeId self;              ///< the recorded replica
    /// Description of the first input whose effects differ from the recorded ones, with its new effects; the replay
    /// ends there. The start of the replica can be described, too. nullopt: all effects are as recorded.
    std::optional<std::string> difference;
};

/// `log`: an input log (input_log.h), which may end in an incomplete frame if its process was killed. Errors: damage,
/// with its byte offset.
Result<Outcome> replay(std::string_view log);

}  // namespace qs::replay
