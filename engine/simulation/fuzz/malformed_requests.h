// Bytes of a broken or hostile client: requests, most of them altered, cut off or with wrong lengths. A replica may
// carry out a request that is still valid, answer with an error code, or close the connection. Any other effect is a
// defect.
#pragma once

#include <string>
#include <vector>

#include "engine/base/rng.h"

namespace qs::campaign {

/// Draws pieces to send one after another on one connection of an outside client.
std::vector<std::string> drawMalformedRequests(Rng& rng);

}  // namespace qs::campaign
