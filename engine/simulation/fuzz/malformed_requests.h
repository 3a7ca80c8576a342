// Generates traffic from a buggy or malicious client. Most requests are mutated, truncated or have the wrong length. A
// replica may execute a request that is still valid, return an error code, or close the connection. Any other effect is
// a bug.
#pragma once

#include <string>
#include <vector>

#include "engine/base/rng.h"

namespace qs::fuzz {

/// Returns byte strings to send, in order, on one external client connection.
std::vector<std::string> drawMalformedRequests(Rng& rng);

}  // namespace qs::fuzz
