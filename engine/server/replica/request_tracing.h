// Decides which client requests appear in a trace, and how.
#pragma once

#include <string>

#include "engine/trace/record/level.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::replica {

/// Whether the request and its response are traced. `forwarded` is true for a request that goes to the leader.
bool shouldTrace(trace::TraceLevel level, const codec::Request& request, bool forwarded);
/// Returns the text for trace::ClientCall::path.
std::string tracedPathOf(const codec::Request& request);

}  // namespace qs::replica
