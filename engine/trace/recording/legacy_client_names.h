// Up to version 6, a recording does not say which built-in client has opened a connection.
#pragma once

#include "engine/trace/recording/segment.h"

namespace qs::trace {

/// Sets ClientConnected::peer for the built-in clients of a whole segment, from the commands that have made them send
/// requests. A session remains unnamed if no such command is in the segment or its checkpoint.
void addLegacyClientNames(Segment& segment);

}  // namespace qs::trace
