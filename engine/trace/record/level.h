// The level of detail of a trace. Pings of clients are in no trace.
#pragma once

#include <cstdint>

namespace qs::trace {

enum class Level : std::uint8_t {
    Off,
    Protocol,  ///< everything but client reads that set no watch
    Full,
};

}  // namespace qs::trace
