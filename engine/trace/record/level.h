// The level of detail of a trace. Client pings are never traced.
#pragma once

#include <cstdint>

namespace qs::trace {

enum class TraceLevel : std::uint8_t {
    Off,
    Protocol,  ///< Everything except client reads that do not set a watch.
    Full,
};

}  // namespace qs::trace
